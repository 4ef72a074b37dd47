package dev.apiarist.infra.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that errors in {@code apiarist.yaml} are reported with file, line, key and rule. */
class RefusalTest {
  private static final String HEAD = "cluster: hive\ngroups: {web: {max: 2, tags: {t: x}}}\n";

  private static final String CERTIFICATE =
      "'arn:aws:acm:eu-west-1:123456789012:certificate/0a1b2c3d'";

  static Stream<Arguments> errors() {
    return Stream.of(
        error(
            "managers: {cuont: 3}",
            "managers.cuont: 3: is not a known key; did you mean \"count\"?"),
        error("manager: {count: 3}", "manager: is not a known key; did you mean \"managers\"?"),
        error(
            "zzz: 1",
            "zzz: 1: is not a known key (known here: cluster, defaultGroup, registryMirror"),
        error("timeouts: {downgrace: 1m}", "did you mean \"downGrace\"?"),
        error("cluster: other", "cluster: is set twice"),
        error("managers: 3", "managers: is not a section with keys"),
        error("managers: {count: 2}", "managers.count: 2: a swarm has 1, 3, 5 or 7 managers"),
        error("managers: {count: 4}", "an even number tolerates no more failures"),
        error("managers: {count: 0}", "count: 0: a swarm has 1, 3, 5 or 7"),
        error("managers: {count: 9}", "count: 9: a swarm has 1, 3, 5 or 7"),
        error("managers: {count: three}", "managers.count: three: is not a whole number"),
        error("managers: {count: }", "managers.count: has no value"),
        error(
            "managers: {availability: pause}",
            "managers.availability: pause: is not active or drain"),
        error(
            "managers: {instanceType: big}", "managers.instanceType: big: is not an instance type"),
        error("managers: {diskSize: 30}", "managers.diskSize: 30: is not a size with its unit"),
        error("managers: {diskSize: 30GB}", "managers.diskSize: 30GB: is not a size"),
        error("managers: {diskSize: 1GiB}", "managers.diskSize: 1GiB: is not within 8GiB to 16TiB"),
        error(
            "managers: {targetGroups: [shop]}",
            "managers: targetGroups: shop: is not the ARN of a target group"),
        error("managers: {metadataHops: 3}", "managers.metadataHops: 3: is not within 1 to 2"),
        error(
            "managers: {tags: [docker.role=web]}",
            "managers.tags: is not a section with keys, but a list: write key: value"),
        error("managers: {tags: {'a b': x}}", "tag key \"a b\""),
        error("managers: {tags: {'apiarist:role': x}}", "\"apiarist:role\" is reserved"),
        error("managers: {tags: {a: [x]}}", "managers.tags.a: has no value or is not a plain text"),
        error("roles: {Orders: {}}", "roles.Orders: is not a name"),
        error("roles: {orders: {arn: orders}}", "orders: is not the ARN of an IAM role"),
        error("roles: {orders: {groups: [wbe]}}", "wbe: there is no such group"),
        error(
            "managers: {metadataHops: 2}\nroles: {orders: {groups: [managers]}}",
            "every container of managers could assume it"),
        error("defaultGroup: wbe", "defaultGroup: wbe: there is no such group"),
        error("registryMirror: http://a/b", "registryMirror: http://a/b: is not a URL such as"),
        error("image: {docker: latest}", "image.docker: latest: is not a version such as 28.5"),
        error("registryMirror: 'http://a:70000'", "registryMirror: http://a:70000: is not a URL"),
        error("registries: {'a:99999': insecure}", "a:99999: is not a registry such as"),
        error("registries: {-a: insecure}", "-a: is not a registry such as"),
        error("registries: {a..b: insecure}", "a..b: is not a registry such as"),
        error("registries: {a/b: insecure}", "registries: a/b: is not a registry such as"),
        error(
            "registries: {'a:5000': '-----BEGIN PRIVATE KEY-----'}",
            "registries: a:5000: is neither the word \"insecure\" nor the certificate"),
        error(
            "admins: ['arn:aws:sts::123456789012:assumed-role/admin/me']",
            "admins: [arn:aws:sts::123456789012:assumed-role/admin/me]: at most 50 roles and users"
                + " such as arn:aws:iam::123456789012:role/admin"),
        error("network: {cidr: 10.0.0.0/16}", "cidr: 10.0.0.0/16: overlaps 10.0.0.0/16"),
        error("network: {cidr: 8.8.0.0/16}", "cidr: 8.8.0.0/16: is not a private block"),
        error(
            "network: {cidr: 172.30.0.0/24}",
            "cidr: 172.30.0.0/24: is not a private block of /16 to /22"),
        error(
            "network: {cidr: 172.30.1.0/16}",
            "network.cidr: 172.30.1.0/16: has bits set after its prefix"),
        error("network: {cidr: 172.30.0.0}", "network.cidr: 172.30.0.0: is not an IPv4 block"),
        error("network: {zones: 4}", "network.zones: 4: is not within 1 to 3"),
        error("network: {zones: 1, natGateways: 2}", "natGateways: 2: there are only 1 zones"),
        error(
            "network: {zones: [us-east-1a], natGateways: 2}",
            "natGateways: 2: there are only 1 zones"),
        error("network: {zones: []}", "network: zones: []: is not 1 to 6 different zones of one"),
        error(
            "network: {zones: [us-east-1a, eu-west-1a]}",
            "zones: [us-east-1a, eu-west-1a]: is not 1 to 6 different zones of one region, such as"
                + " [us-east-1a, us-east-1b]"),
        error("network: {zones: [us-east-1a, us-east-1a]}", "is not 1 to 6 different zones"),
        error("network: {zones: [use1-az1]}", "zones: [use1-az1]: is not 1 to 6 different zones"),
        error(
            "network: {flowLogs: maybe}",
            "network.flowLogs: maybe: is not true, false or rejected"),
        error("network: {vpcId: vpc-12345678}", "network.subnets: is required"),
        error(
            "network: {vpcId: mine, subnets: [subnet-12345678]}", "vpcId: mine: is not a VPC's ID"),
        error("network: {vpcId: vpc-12345678, subnets: [a]}", "subnets: [a]: vpcId requires"),
        error(
            "network: {vpcId: vpc-12345678, subnets: [subnet-12345678], zones: [us-east-1a,"
                + " us-east-1b]}",
            "zones: [us-east-1a, us-east-1b]: name the zone of each of subnets"),
        error("network: {vpcId: vpc-12345678, zones: 2}", "zones: applies only to a new VPC"),
        error(
            "network: {publicSubnets: [subnet-12345678]}",
            "network.vpcId: is required: `vpc-` and hexadecimal digits"),
        error(
            "network: {vpcId: vpc-12345678, subnets: [subnet-12345678], publicSubnets: [a]}",
            "publicSubnets: [a]: name one public subnet in the zone of each of subnets"),
        error(
            "network: {vpcId: vpc-12345678, subnets: [subnet-12345678, subnet-12345679],"
                + " publicSubnets: [subnet-12345670]}",
            "each of subnets, which are 2"),
        error(
            "image: {from: amazon-linux-2023-ecs}\nmanagers: {diskSize: 8GiB}",
            "managers.diskSize: 8GiB: the image amazon-linux-2023-ecs needs at least 30GiB"),
        error("image: {from: windows}", "image: from: windows: is not one of amazon-linux-2023"),
        error(
            "image: {from: ami-12345678}",
            "rootDevice: is required with the image \"ami-12345678\""),
        error(
            "image: {from: /my/image, rootDevice: /dev/xvda, pipeline: build}",
            "image: pipeline: Image Builder can read only parameters below /imagebuilder/"),
        error("image: {rootDevice: xvda}", "rootDevice: xvda: is not a device"),
        error("labels: {prefixes: docker.}", "labels.prefixes: docker.: is not a list"),
        error(
            "labels: {prefixes: [a b]}", "labels: prefixes: [a b]: at most 20 prefixes of at most"),
        error(
            "managers: {tags: {docker.x@y: z}}",
            "managers.tags: tag 'docker.x@y' cannot become a label: a label key has 1 to 128"),
        error(
            "managers: {tags: {docker._role: x}}\nlabels: {stripPrefix: true}",
            "managers.tags: tag 'docker._role' cannot become a label"),
        error(
            "managers: {tags: {docker.: x}}\nlabels: {stripPrefix: true}",
            "tag 'docker.' cannot become a label: nothing is left of its key; rename the tag, or"),
        error(
            "managers: {tags: {docker.a: x, swarm.a: x}}\n"
                + "labels: {prefixes: [docker., swarm.], stripPrefix: true}",
            "tags 'docker.a' and 'swarm.a' both become the label 'a'"),
        error("labels: {stripPrefix: 2}", "labels.stripPrefix: 2: is not true or false"),
        error(
            "environment: {db: {name: 1DB, default: x}}",
            "environment.db.name: 1DB: is not a variable name"),
        error("environment: {db: {default: x}}", "environment.db.name: is required"),
        error(
            "environment: {t: T}",
            "environment.t: nodes of managers would never join: the tag 't' is missing, which the"
                + " variable T requires: add the tag there, or a valid default"),
        error(
            "environment: {a: {name: DB, default: x}, b: {name: DB, default: y}}",
            "environment.b: DB: the tag a sets this variable too: name another one"),
        error(
            "environment: {a: {name: DB, default: \"a\\nb\"}}",
            "environment.a: nodes of managers would never join: the value of the tag 'a' has a line"
                + " break"),
        error("timeouts: {join: 600}", "timeouts.join: 600: is not a duration with its units"),
        error("timeouts: {join: 1m}", "timeouts.join: 1m: is not within 2m to 2h"),
        error("timeouts: {drain: 9h}", "timeouts.drain: 9h: is not within 1m to 8h"),
        error(
            "functions: {architecture: mips}",
            "functions.architecture: mips: is not arm64 or x86_64"),
        error(
            "functions: {memory: 128MiB}",
            "functions.memory: 128MiB: is not within 512MiB to 10GiB"),
        error(
            "webhook: {requestsPerMinute: 0}",
            "webhook.requestsPerMinute: 0: is not within 1 to 60000"),
        error("webhook: {concurrency: -1}", "webhook.concurrency: -1: is not within 0 to 100"),
        error("webhook: {pathPrefix: /a b}", "webhook: pathPrefix: /a b: is not a path"),
        error("services: {min: 6, max: 4}", "max: 4: is below min, which is 6"),
        error("services: {min: 6}", "max: 5: is below min, which is 6"),
        error("services: {upBy: 0}", "services.upBy: 0: is not within 1 to 10000"),
        error("services: {minLabel: a b}", "services.minLabel: a b: is not a label's key"),
        error(
            "services: {MIN_SCALE_LABEL: a b}", "services.MIN_SCALE_LABEL: a b: is not a label's"),
        error(
            "services: {min: 1, DEFAULT_MIN_REPLICAS: 1}",
            "services.DEFAULT_MIN_REPLICAS: 1: is an alias of min, which is also set"),
        error(
            "webhook: {DEFAULT_MIN_REPLICAS: 1}",
            "webhook.DEFAULT_MIN_REPLICAS: 1: is not a known key"),
        error("webhook: {snsTopics: [alarms]}", "webhook: snsTopics: [alarms]: at most 10 topics"),
        error("webhook: {coolDown: 2d}", "webhook.coolDown: 2d: is not within 0s to 1d"),
        error("webhook: {alarmRepeat: 2h}", "webhook.alarmRepeat: 2h: is not within 0s to 1h"),
        error("rotate: {webhookToken: 0}", "rotate.webhookToken: 0: is not within 1 to 1000000"),
        error("rotate: {webhookToken: yes}", "rotate.webhookToken: yes: is not a whole number"),
        error("rotate: {keepPreviousToken: 3}", "rotate.keepPreviousToken: 3: is not true"),
        error("rotate: {caKey: 2}", "rotate.caKey: 2: is not a known key"),
        error("metrics: {services: 501}", "metrics.services: 501: is not within 0 to 500"),
        error("notify: {results: [failed]}", "notify: has no target: add alertmanager, slack"),
        error("notify: {slakc: /a}", "notify.slakc: /a: is not a known key; did you mean"),
        error(
            "notify: {alertmanager: 'alertmanager:9093'}",
            "alertmanager: alertmanager:9093: is not an address such as http://"),
        error(
            "notify: {alertmanager: 'http://am:9093/api/v2/alerts'}",
            "remove /api and the rest of the path, which are added automatically"),
        error(
            "notify: {alertmanager: 'http://u:p@am'}",
            "alertmanager: must not contain a user or password"),
        error(
            "webhook: {snsTopics: ['arn:aws:sns:eu-west-1:123456789012:a']}\n"
                + "notify: {topic: 'arn:aws:sns:eu-west-1:123456789012:a'}",
            "notify.topic: arn:aws:sns:eu-west-1:123456789012:a: the webhook listens to it"),
        error(
            "notify: {topic: 'arn:aws:sns:eu-west-1:123456789012:apiarist-hive-alarms'}",
            "apiarist-hive-alarms: the webhook listens to it"),
        error("notify: {topic: ops}", "topic: ops: is not the ARN of a topic"),
        error(
            "notify: {topic: 'arn:aws:sns:eu-west-1:123456789012:ops.fifo'}",
            "is a FIFO topic: use a standard topic"),
        error("notify: {eventBus: a b}", "eventBus: a b: is not the name of an event bus"),
        error("notify: {email: ops}", "email: ops: is not an address such as ops@example.com"),
        error("notify: {email: “ops@example.com”}", "“ops@example.com”: is not an address"),
        error("notify: {email: 'mailto:ops@example.com'}", "mailto:ops@example.com: is not an"),
        error(
            "notify: {eventBus: b, results: [everything]}",
            "results: [everything]: name at least one of changed, failed"),
        error("notify: {eventBus: b, results: []}", "results: []: name at least one of"),
        error("notify: {eventBus: b, kinds: [Scale]}", "kinds: Scale: is not a kind of"),
        error(
            "notify: {eventBus: b, kinds: [scale-node]}",
            "kinds: scale-node: is not a kind of decisions; did you mean \"scale-nodes\"?"),
        error(
            "notify: {alertmanager: 'http://am:99999'}",
            "alertmanager: http://am:99999: is not an address such as"),
        error(
            "notify: {eventBus: b, alertDuration: 0s}",
            "notify.alertDuration: 0s: is not within 1s to 1d"),
        error("capacity: {scaleUp: advise}", "capacity.scaleUp: advise: is not off or on"),
        error("capacity: {scaleDown: yep}", "capacity.scaleDown: yep: is not off, advise or on"),
        error("capacity: {scaledown: on}", "did you mean \"scaleDown\"?"),
        error(
            "capacity: {consolidateAfter: 10}", "capacity.consolidateAfter: 10: is not a duration"),
        error(
            "capacity: {consolidateAfter: 8d}",
            "capacity.consolidateAfter: 8d: is not within 0s to"),
        error(
            "capacity: {maxUnavailable: 0}", "capacity.maxUnavailable: 0: is not within 1 to 500"),
        error(
            "capacity: {releaseStuckTasks: maybe}",
            "capacity.releaseStuckTasks: maybe: is not off or on"),
        error("capacity: {stuckAfter: 2h}", "capacity.stuckAfter: 2h: is not within 0s to 1h"),
        error("capacity: {priority: 1}", "capacity.priority: 1: is not a known key"),
        error("logs: {retention: 2d}", "logs.retention: 2d: CloudWatch keeps logs for 1d, 3d"));
  }

  static Stream<Arguments> groupErrors() {
    return Stream.of(
        error("{}", "groups: 0: a cluster has 1 to 30 worker groups"),
        error("{Web: {max: 1}}", "groups.Web: is not a name: 1 to 24 lower-case letters"),
        error("{managers: {max: 1}}", "\"managers\" is reserved for the managers"),
        error("{web: {min: 1}}", "groups.web.max: is required"),
        error(
            "{web: {maxSize: 2}}",
            "groups.web.maxSize: 2: is not a known key; did you mean \"max\"?"),
        error("{web: }", "groups.web.max: is required"),
        error("{web: {min: 3, max: 2}}", "groups.web: max: 2: is below min, which is 3"),
        error("{web: {max: 501}}", "groups.web.max: 501: is not within 1 to 500"),
        error(
            "{web: {max: 1, tags: {docker.com.docker.x: y}}}\n"
                + "labels: {prefixes: [docker.], stripPrefix: true}",
            "groups.web.tags: tag 'docker.com.docker.x' cannot become a label: the label"
                + " namespace 'com.docker.' is reserved; rename the tag, or see labels.prefixes"),
        error(
            "{web: {max: 1, zone: us-east-1a}}",
            "groups.web.zone: us-east-1a: is not in network.zones, which names none"),
        error(
            "{web: {max: 1, zone: us-east-1c}}\nnetwork: {zones: [us-east-1a, us-east-1b]}",
            "groups.web.zone: us-east-1c: is not in network.zones, which names [us-east-1a,"),
        error(
            "{web: {max: 1, zone: 3}}\nnetwork: {zones: 2}",
            "groups.web.zone: 3: is not in network.zones, which names none: use the number of its"
                + " subnet, 1 to 2"),
        error("{web: {max: 0}}", "groups.web.max: 0: is not within 1 to 500"),
        error("{web: {max: 1, spot: 0.5}}", "groups.web.spot: 0.5: is not a share in percent"),
        error("{web: {max: 1, spot: 101%}}", "groups.web.spot: 101%: a share is 0% to 100%"),
        error(
            "{web: {max: 1, warm: 1, spot: 10%}}",
            "groups.web: warm: 1: AWS keeps only On-Demand instances in warm pools: remove spot"),
        error(
            "{web: {max: 1, targetGroups: [shop]}}",
            "groups.web: targetGroups: shop: is not the ARN of a target group"),
        error(
            "{web: {max: 1, targetGroups:"
                + " ['arn:aws:elasticloadbalancing:us-east-1:123456789012:targetgroup/web/0a ']}}",
            "is not the ARN of a target group"),
        error(
            "{web: {max: 1, securityGroups: [web]}}",
            "groups.web: securityGroups: web: is not the ID of a security group"),
        error(
            "{web: {max: 1, securityGroups: [sg-0123456789abcdef0, sg-0123456789abcdef0]}}",
            "groups.web: securityGroups: sg-0123456789abcdef0: is listed twice"),
        error(
            "{web: {max: 1, policies: ['arn:aws:iam::aws:policy/A', 'arn:aws:iam::aws:policy/A']}}",
            "groups.web: policies: arn:aws:iam::aws:policy/A: is listed twice"),
        error(
            "{web: {max: 1, policies: ['arn:aws:iam::123456789012:role/x']}}",
            "groups.web: policies: arn:aws:iam::123456789012:role/x: is not the ARN of an IAM"
                + " policy"),
        error("{web: {max: 1, instanceTypes: []}}", "instanceTypes: a group has 1 to 40"),
        error(
            "{web: {max: 1, scaling: {pendingTasks: 0}}}",
            "groups.web.scaling.pendingTasks: 0: is not within 1 to 10000"),
        error(
            "{web: {max: 1, scaling: {reservedAbove: 80}}}",
            "groups.web.scaling.reservedAbove: 80: is not a share in percent"),
        error(
            "{web: {max: 1, scaling: {reservedAbove: 100%}}}",
            "groups.web.scaling.reservedAbove: 100%: is not within 1% to 99%"),
        error(
            "{web: {max: 1, scaling: {reservedBelow: 60%}}}",
            "groups.web.scaling.reservedBelow: 60%: is not within 1% to 50%"),
        error(
            "{web: {max: 1, scaling: {reservedAbove: 80%, reservedBelow: 41%}}}",
            "groups.web.scaling: reservedBelow: 41%: is more than half of reservedAbove, which"
                + " allows at most 40%: removing one of two nodes doubles the percentage"),
        error(
            "{web: {max: 1, scaling: {upAfter: 90s}}}",
            "groups.web.scaling: upAfter: must be in whole minutes"),
        error(
            "{web: {max: 1, scaling: {downAfter: 4m}}}",
            "groups.web.scaling.downAfter: 4m: is not within 5m to 3h"),
        error(
            "{web: {max: 1, scaling: {cpu: 80%}}}", "groups.web.scaling.cpu: 80%: is not a known"),
        error(
            "{web: {max: 1, scaling: {pendingTasks: 1}, capacity: {scaleUp: on}}}",
            "groups.web: capacity.scaleUp: on: cannot be combined with scaling.pendingTasks: both"
                + " add nodes for pending tasks"),
        error(
            "{web: {max: 1, capacity: {priority: high}}}",
            "groups.web.capacity.priority: high: is not a whole number"),
        error(
            "{web: {max: 1, capacity: {releaseStuckTasks: on}}}",
            "groups.web.capacity.releaseStuckTasks: on: is not a known key"),
        error(
            "{web: {max: 1, capacity: {headroom: {cpus: 1}}}}",
            "groups.web.capacity.headroom.tasks: is required: 1 to 1000"),
        error(
            "{web: {max: 1, capacity: {headroom: {tasks: 1, cpus: 50%}}}}",
            "groups.web.capacity.headroom.cpus: 50%: is not a number of CPUs, as in 2 or" + " 0.5"),
        error(
            "{web: {max: 1, capacity: {headroom: {tasks: 1, memory: 512}}}}",
            "groups.web.capacity.headroom.memory: 512: is not a size with its unit"),
        error(
            "{web: {max: 1, capacity: {headroom: {tasks: 1, constraints: ['disk=ssd']}}}}",
            "groups.web.capacity.headroom: constraints: disk=ssd: is not a placement constraint"),
        error(
            "{web: {max: 1, capacity: {headroom: {tasks: 1, constraints: ['disk==ssd']}}}}",
            "constraints: disk==ssd: is not a placement constraint, as in node.labels.disk==ssd"),
        error(
            "{web: {max: 1, sizes: some}}",
            "groups.web.sizes: some: is neither any nor a list of instance types, such as"
                + " [m7g.large, r7g.xlarge]"),
        error("{web: {max: 1, sizes: m7g.large}}", "sizes: m7g.large: is neither any nor a list"),
        error(
            "{web: {max: 1, sizes: [4x16]}}",
            "groups.web: sizes: 4x16: is not an instance type, such as m7g.large"),
        error("{web: {max: 1, sizes: [m7g.lrage]}}", "m7g.lrage: is not an instance type"),
        error("{web: {max: 1, sizes: [any]}}", "To let Apiarist choose, write sizes: any"),
        error(
            "{web: {max: 1, sizes: []}}",
            "groups.web: sizes: []: is neither any nor 1 to 20 different types"),
        error(
            "{web: {max: 1, sizes: [m7g.large, m7g.large]}}",
            "sizes: [m7g.large, m7g.large]: is neither any nor 1 to 20 different types"),
        error(
            "{web: {max: 1, sizes: [m7g.large, m7i.large]}}",
            "groups.web: sizes: m7i.large: is for x86_64, but the group's instanceType,"
                + " t4g.medium,"),
        error(
            "{web: {max: 1, sizes: any, instanceTypes: [m7g.large, m6g.large]}}",
            "groups.web: instanceTypes: cannot be combined with sizes: set instanceType to"),
        error(
            "{web: {max: 1, sizes: any, spot: 50%}}",
            "groups.web: spot: 50%: with sizes all nodes are Spot instances or none: set 0% or"),
        error(
            "{web: {max: 1, sizes: any, warm: 2}}",
            "groups.web: warm: 2: cannot be combined with sizes, because prepared nodes have one"),
        error(
            "{web: {max: 1, sizes: any, scaling: {reservedAbove: 80%}}}",
            "groups.web: scaling: cannot be combined with sizes, because its alarms do not"),
        error(
            IntStream.range(0, 11)
                .mapToObj("g%d: {max: 1, sizes: any}"::formatted)
                .collect(Collectors.joining(", ", "{", "}")),
            "groups: 11: a cluster has 1 to 30 worker groups, of which one with sizes counts as"
                + " three"),
        error(
            "{web: {max: 1, instanceTypes: [m7g.large, m7i.large]}}",
            "arm64 and x86_64 do not mix"),
        error(
            "{web: {max: 1, instanceType: m7g.large, instanceTypes: [m7g.large]}}",
            "groups.web: instanceTypes: set either instanceType or instanceTypes, not both"));
  }

  static Stream<Arguments> ingressErrors() {
    return Stream.of(
        error("ports: [80]", "ingress.group: is required: the name of a group"),
        error("group: fornt", "ingress.group: fornt: there is no such group: name one of [web, "),
        error("group: spare", "ingress.group: spare: may have no nodes, so nothing would answer"),
        error("group: web, ports: [http]", "ports: http: is not a port such as 80, 5432/tcp"),
        error("group: web, ports: [65536]", "ports: 65536: is not a port"),
        error("group: web, ports: [80/sctp]", "ports: 80/sctp: is not a port"),
        error("group: web, ports: [80, 22]", "ports: 22: SSH, Docker and Swarm use it"),
        error("group: web, ports: [2375/udp]", "ports: 2375: SSH, Docker and Swarm use it"),
        error(
            "group: web, ports: [53/tcp, 53/udp]",
            "ports: 53: is listed twice; for both protocols write 53/tcp+udp"),
        error("group: web, ports: []", "ports: 0: a load balancer has 1 to 50"),
        error(
            "group: web, ports: " + IntStream.rangeClosed(101, 151).boxed().toList(),
            "ports: 51: a load balancer has 1 to 50 ports; tcp+udp counts twice"),
        error(
            "group: web, publish: 8080", "ingress.publish: 8080: is not a range of ports such as"),
        error("group: web, publish: 8999-8000", "8999-8000: is not a range of ports such as 8000-"),
        error("group: web, publish: 2000-2999", "2000-2999: includes 2375, which SSH, Docker or"),
        error("group: web, publish: 9000-9999", "includes 9090, which tools without a login use"),
        error("group: web, publish: 400-500", "publish: 400-500: includes 443, which is in ports"),
        error(
            "group: web, publish: 8000-8999, ports: "
                + IntStream.rangeClosed(101, 149).boxed().toList(),
            "publish: 8000-8999: leaves no room: a load balancer has at most 50 ports"),
        error(
            "group: web, domain: shop.example.com",
            "ingress: domain: shop.example.com: add the ID of its Route 53 zone as zone, or"),
        error("group: web, domain: 'https://shop.example.com'", "is not a domain such as shop."),
        error("group: web, zone: Z0123", "ingress: zone: Z0123: add the name that its records"),
        error("group: web, zone: example.com", "zone: example.com: is not the ID of a Route 53"),
        error("group: web, http2: true", "http2: browsers use it only with HTTPS"),
        error("group: web, certificate: mine", "certificate: mine: is not the ARN of a"),
        error(
            "group: web, ports: [80], certificate: " + CERTIFICATE,
            "certificate: is for port 443: add 443 to ports"),
        error(
            "group: web, certificate: " + CERTIFICATE + "}\nnetwork: {zones: [us-east-1a]",
            "ingress.certificate: is in eu-west-1, but network.zones in another region"),
        error(
            "group: web}\nnetwork: {vpcId: vpc-12345678, subnets: [subnet-12345678]",
            "network.publicSubnets: the load balancer of ingress needs a public subnet"));
  }

  private static Arguments error(String yaml, String message) {
    return Arguments.of(yaml, message);
  }

  @Test
  void refusesAWorkersDiskThatIsSmallerThanItsImage() {
    String yaml =
        "{cluster: bees, image: {from: amazon-linux-2023-ecs}, groups: {web: {max: 1, diskSize: %s}}}";

    assertThat(ConfigReader.parse("test.yaml", yaml.formatted("30GiB")).groups()).hasSize(1);
    assertThatThrownBy(() -> ConfigReader.parse("test.yaml", yaml.formatted("29GiB")))
        .hasMessageContaining("groups.web.diskSize: 29GiB: the image");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("errors")
  void reportsInvalidValuesWithTheirPosition(String yaml, String message) {
    assertThatThrownBy(() -> ConfigReader.parse("test.yaml", HEAD + yaml + "\n"))
        .isInstanceOf(ConfigException.class)
        .hasMessageMatching("(?s)test\\.yaml:[134]: .*")
        .hasMessageContaining(message);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("groupErrors")
  void reportsInvalidGroupsWithTheirPosition(String groups, String message) {
    assertThatThrownBy(() -> ConfigReader.parse("test.yaml", "cluster: hive\ngroups: " + groups))
        .isInstanceOf(ConfigException.class)
        .hasMessageMatching("(?s)test\\.yaml:[12]: .*")
        .hasMessageContaining(message);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("ingressErrors")
  void reportsAnInvalidIngressWithItsPosition(String ingress, String message) {
    String groups = "groups: {web: {min: 1, max: 2}, spare: {max: 1}}";
    String yaml = "cluster: hive\n" + groups + "\ningress: {" + ingress + "}\n";

    assertThatThrownBy(() -> ConfigReader.parse("test.yaml", yaml))
        .isInstanceOf(ConfigException.class)
        .hasMessageMatching("(?s)test\\.yaml:[134]: .*")
        .hasMessageContaining(message);
  }

  @Test
  void refusesASlackWebhookUrlWithoutRepeatingIt() {
    String url = "https://hooks.slack.com/services/T0/B0/secret";

    assertThatThrownBy(
            () -> ConfigReader.parse("test.yaml", HEAD + "notify: {slack: '" + url + "'}\n"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("notify: slack: is not the name of a parameter")
        .hasMessageContaining("put-parameter --type SecureString")
        .hasMessageNotContaining("T0/B0");
  }

  @Test
  void refusesOneAmiForTwoArchitectures() {
    String yaml =
        "{cluster: hive, image: {from: ami-12345678, rootDevice: /dev/xvda},"
            + " groups: {web: {max: 1, instanceType: m7i.large}}}";
    assertThatThrownBy(() -> ConfigReader.parse("test.yaml", yaml))
        .hasMessageContaining("one AMI has one architecture");
  }

  /** Each text has one wrong value, in the line with the comment. */
  static Stream<Arguments> errorsWithTheirLine() {
    return Stream.of(
        error(
            "groups:\n  web:\n    min: 3\n    DEFAULT_MAX_WORKER_NODES: 2 #",
            "groups.web: DEFAULT_MAX_WORKER_NODES: 2: is below min"),
        error("groups: {web: {max: 1}}\nlogs:\n  retention: 31d #", "logs.retention: 31d: Cloud"),
        error("groups: {web: {max: 1}}\nregistryMirror: http://a/ #\nadmins: []", "registryMirror"),
        error("groups:\n  web:\n    max: lots #\n    min: 1", "groups.web.max: lots: is not a"),
        error("groups:\n  web:\n    min: 3\n    max: 2 #\n    warm: 1", "groups.web: max: 2: is"),
        error(
            "groups:\n  web:\n    max: 2\n    instanceTypes:\n      - t3.large\n      - T3.large #",
            "groups.web: instanceTypes: T3.large: is not an instance type"),
        error(
            "groups:\n  web:\n    max: 2\n    capacity:\n      priority: 1\n      scaleUp: on #\n"
                + "    scaling: {pendingTasks: 1}",
            "groups.web: capacity.scaleUp: on: cannot be combined"),
        error(
            "groups: {web: {max: 1}}\nenvironment:\n  a.b: {name: A, default: x}\n  a.b.c: {name: C, default: x}\n"
                + "  a.b.c.d: {name: C, default: x} #",
            "environment.a.b.c.d: C: the tag a.b.c sets this variable too"),
        error(
            "groups: {web: {max: 1}}\nenvironment:\n  a: {name: A, default: x}\n  b: 1B #",
            "environment.b: 1B: is"),
        error("groups: {web: {max: 1}}\nimage:\n  pipeline: off\n  from: me #", "image: from: me:"),
        error(
            "groups:\n  web: &web\n    max: 1 #\n  batch:\n    <<: *web\n    min: 2",
            "groups.batch: max: 1: is below min"),
        error("groups:\n  web: {max: 1}\n  batch:\n    <<: 3 #", "groups.batch.<<: is not another"),
        error("groups:\n  web: &web\n    <<: *web #", "groups.web.<<: is not another section"),
        error("groups:\n  web:\n    max: 4\u00a0#", "groups.web.max: 4\\u00a0#: is not a whole"),
        error(
            "groups:\n  web:\n    max: 1\n    tags:\n      a: '${AWS::Region}' #",
            "groups.web.tags.a: ${AWS::Region}: CloudFormation's ${AWS::...} is not replaced"
                + " here"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("errorsWithTheirLine")
  void reportsTheLineOfTheValue(String yaml, String message) {
    String text = "cluster: hive\n" + yaml;
    long line = text.substring(0, text.indexOf('#')).lines().count();

    assertThatThrownBy(() -> ConfigReader.parse("test.yaml", text))
        .hasMessageStartingWith("test.yaml:" + line + ": " + message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"'a b': x", "docker.x@y: z", "swarm.role: other", "long: [x]"})
  void reportsTheLineOfAnInvalidTag(String tag) {
    String yaml =
        "cluster: hive\nlabels: {prefixes: [docker., swarm.], stripPrefix: true}\ngroups:\n  web:\n"
            + "    max: 1\n    tags:\n      team: bees\n      docker.role: web\n      "
            + tag
            + "\n      z: x\n";

    assertThatThrownBy(() -> ConfigReader.parse("test.yaml", yaml))
        .hasMessageMatching("test\\.yaml:9: groups\\.web\\.tags.*");
  }
}
