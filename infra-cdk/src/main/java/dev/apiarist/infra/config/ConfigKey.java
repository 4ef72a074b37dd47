package dev.apiarist.infra.config;

/**
 * The keys that {@code apiarist.yaml} had in version 0.1.
 *
 * @deprecated later keys are missing: see docs/configuration.md
 */
@Deprecated(since = "0.2")
public enum ConfigKey {
  CLUSTER("cluster", "text", "", "(required)", Name.RULE),
  DEFAULT_GROUP("defaultGroup", "text", "", "(the first group)", "the name of a group"),
  REGISTRY_MIRROR("registryMirror", "text", "", "(none)", "a URL without a path"),
  NETWORK_VPC(
      "network.vpcId", "text", "", "(none: a VPC is made)", "`vpc-` and hexadecimal digits"),
  NETWORK_SUBNETS("network.subnets", "list of text", "", "(none)", "1 to 6 `subnet-` IDs"),
  NETWORK_PUBLIC_SUBNETS(
      "network.publicSubnets",
      "list of text",
      "",
      "[]",
      "as many `subnet-` IDs as `network.subnets`"),
  NETWORK_CIDR("network.cidr", "text", "", "172.30.0.0/16", "private IPv4, /16 to /22"),
  NETWORK_ZONES("network.zones", "integer or list of text", "zones", "3", "1 to 3"),
  NETWORK_NAT_GATEWAYS("network.natGateways", "integer", "gateways", "1", "1 to 3"),
  NETWORK_FLOW_LOGS("network.flowLogs", "switch", "", "true", "`true` or `false`"),
  MANAGER_COUNT("managers.count", "integer", "instances", "3", "1, 3, 5 or 7"),
  MANAGER_TYPE("managers.instanceType", "text", "", "t4g.small", "an EC2 instance type"),
  MANAGER_AVAILABILITY("managers.availability", "choice", "", "drain", "`active` or `drain`"),
  MANAGER_DISK("managers.diskSize", "size", "MiB, GiB, TiB", "30GiB", "8GiB to 16TiB"),
  MANAGER_HOPS("managers.metadataHops", "integer", "hops", "1", "1 to 2"),
  MANAGER_TAGS("managers.tags", "map of text", "", "{}", "at most 40 tags"),
  MANAGER_TARGET_GROUPS("managers.targetGroups", "list of text", "", "[]", "ARNs of target groups"),
  MANAGER_SECURITY_GROUPS("managers.securityGroups", "list of text", "", "[]", "`sg-` IDs"),
  MANAGER_POLICIES("managers.policies", "list of text", "", "[]", "ARNs of IAM policies"),
  GROUP_MIN(
      "groups.<name>.min", "integer", "instances", "0", "0 to 500", "DEFAULT_MIN_WORKER_NODES"),
  GROUP_MAX(
      "groups.<name>.max",
      "integer",
      "instances",
      "(required)",
      "1 to 500",
      "DEFAULT_MAX_WORKER_NODES"),
  GROUP_TYPE("groups.<name>.instanceType", "text", "", "t4g.medium", "an EC2 instance type"),
  GROUP_TYPES(
      "groups.<name>.instanceTypes",
      "list of text",
      "",
      "(the one of instanceType)",
      "1 to 40 types of one architecture"),
  GROUP_SPOT("groups.<name>.spot", "share", "%", "0%", "0% to 100%"),
  GROUP_WARM("groups.<name>.warm", "integer", "instances", "0", "0 to 50"),
  GROUP_DISK("groups.<name>.diskSize", "size", "MiB, GiB, TiB", "30GiB", "8GiB to 16TiB"),
  GROUP_HOPS("groups.<name>.metadataHops", "integer", "hops", "1", "1 to 2"),
  GROUP_TAGS("groups.<name>.tags", "map of text", "", "{}", "at most 40 tags"),
  GROUP_TARGET_GROUPS(
      "groups.<name>.targetGroups", "list of text", "", "[]", "ARNs of target groups"),
  GROUP_SECURITY_GROUPS("groups.<name>.securityGroups", "list of text", "", "[]", "`sg-` IDs"),
  GROUP_POLICIES("groups.<name>.policies", "list of text", "", "[]", "ARNs of IAM policies"),
  SCALING_PENDING(
      "groups.<name>.scaling.pendingTasks",
      "integer",
      "tasks",
      "(none: they change nothing)",
      "1 to 10000"),
  SCALING_ABOVE(
      "groups.<name>.scaling.reservedAbove",
      "share",
      "%",
      "(none: it changes nothing)",
      "1% to 99%"),
  SCALING_BELOW(
      "groups.<name>.scaling.reservedBelow",
      "share",
      "%",
      "(none: it changes nothing)",
      "1% to 50%"),
  SCALING_UP_AFTER("groups.<name>.scaling.upAfter", "duration", "h, m", "2m", "1m to 1h"),
  SCALING_DOWN_AFTER("groups.<name>.scaling.downAfter", "duration", "h, m", "15m", "5m to 3h"),
  INGRESS_GROUP("ingress.group", "text", "", "(required)", "the name of a group with `min: 1`"),
  INGRESS_PORTS(
      "ingress.ports",
      "list of text",
      "",
      "[80, 443]",
      "1 to 50 ports, as in `80`, `53/udp` or `53/tcp+udp`"),
  INGRESS_DOMAIN("ingress.domain", "text", "", "(none)", "a name such as `shop.example.com`"),
  INGRESS_ZONE("ingress.zone", "text", "", "(none)", "the ID of a Route 53 zone"),
  INGRESS_CERTIFICATE("ingress.certificate", "text", "", "(none)", "the ARN of a certificate"),
  CAPACITY_SCALE_UP("capacity.scaleUp", "choice", "", "on", "`off` or `on`"),
  CAPACITY_SCALE_DOWN("capacity.scaleDown", "choice", "", "on", "`off`, `advise` or `on`"),
  CAPACITY_CONSOLIDATE_AFTER(
      "capacity.consolidateAfter", "duration", "d, h, m, s", "10m", "0s to 7d"),
  CAPACITY_MAX_UNAVAILABLE("capacity.maxUnavailable", "integer", "instances", "10", "1 to 500"),
  CAPACITY_RELEASE_STUCK_TASKS("capacity.releaseStuckTasks", "choice", "", "on", "`off` or `on`"),
  CAPACITY_STUCK_AFTER("capacity.stuckAfter", "duration", "d, h, m, s", "10s", "0s to 1h"),
  GROUP_SCALE_UP(
      "groups.<name>.capacity.scaleUp",
      "choice",
      "",
      "(that of capacity; off with scaling.pendingTasks)",
      "`off` or `on`"),
  GROUP_SCALE_DOWN(
      "groups.<name>.capacity.scaleDown",
      "choice",
      "",
      "(that of capacity)",
      "`off`, `advise` or `on`"),
  GROUP_CONSOLIDATE_AFTER(
      "groups.<name>.capacity.consolidateAfter",
      "duration",
      "d, h, m, s",
      "(that of capacity)",
      "0s to 7d"),
  GROUP_MAX_UNAVAILABLE(
      "groups.<name>.capacity.maxUnavailable",
      "integer",
      "instances",
      "(that of capacity)",
      "1 to 500"),
  GROUP_PRIORITY("groups.<name>.capacity.priority", "integer", "", "0", "-1000 to 1000"),
  HEADROOM_TASKS(
      "groups.<name>.capacity.headroom.tasks",
      "integer",
      "tasks",
      "(none: no room is kept)",
      "1 to 1000"),
  HEADROOM_PROCESSORS(
      "groups.<name>.capacity.headroom.cpus", "number", "processors", "0", "0 to 1000"),
  HEADROOM_MEMORY(
      "groups.<name>.capacity.headroom.memory", "size", "MiB, GiB, TiB", "0MiB", "0MiB to 24TiB"),
  HEADROOM_CONSTRAINTS(
      "groups.<name>.capacity.headroom.constraints",
      "list of text",
      "",
      "[]",
      "placement constraints"),
  IMAGE_FROM(
      "image.from",
      "text",
      "",
      "amazon-linux-2023",
      "`amazon-linux-2023`, `debian-13`, `ubuntu-24.04`, an AMI ID, an SSM parameter"),
  IMAGE_ROOT_DEVICE(
      "image.rootDevice", "text", "", "(the distribution's own)", "a device such as `/dev/xvda`"),
  IMAGE_PIPELINE("image.pipeline", "choice", "", "off", "`off`, `build` or `use`"),
  LABEL_PREFIXES(
      "labels.prefixes",
      "list of text",
      "",
      "[docker.]",
      "at most 20 prefixes of tag keys, of at most 40 characters"),
  LABEL_STRIP("labels.stripPrefix", "switch", "", "false", "`true` or `false`"),
  ENVIRONMENT_NAME(
      "environment.<tag>.name",
      "text",
      "",
      "(required)",
      "letters, digits and `_`, no digit first"),
  ENVIRONMENT_DEFAULT(
      "environment.<tag>.default", "text", "", "(none: every group needs the tag)", "any text"),
  TIMEOUT_JOIN("timeouts.join", "duration", "d, h, m, s", "10m", "2m to 2h"),
  TIMEOUT_DRAIN("timeouts.drain", "duration", "d, h, m, s", "15m", "1m to 8h"),
  TIMEOUT_DOWN_GRACE("timeouts.downGrace", "duration", "d, h, m, s", "1m", "10s to 1h"),
  FUNCTION_ARCHITECTURE("functions.architecture", "choice", "", "arm64", "`arm64` or `x86_64`"),
  FUNCTION_MEMORY("functions.memory", "size", "MiB, GiB", "1GiB", "512MiB to 10GiB"),
  WEBHOOK_CONCURRENCY("webhook.concurrency", "integer", "calls at once", "5", "0 to 100"),
  WEBHOOK_REQUESTS("webhook.requestsPerMinute", "integer", "requests", "300", "1 to 60000"),
  WEBHOOK_COOL_DOWN("webhook.coolDown", "duration", "d, h, m, s", "0s", "0s to 1d"),
  WEBHOOK_STABILISE_UP("webhook.stabiliseUp", "duration", "d, h, m, s", "0s", "0s to 1d"),
  WEBHOOK_STABILISE_DOWN("webhook.stabiliseDown", "duration", "d, h, m, s", "0s", "0s to 1d"),
  WEBHOOK_ALARM_REPEAT("webhook.alarmRepeat", "duration", "d, h, m, s", "5m", "0s to 1h"),
  WEBHOOK_PATH_PREFIX(
      "webhook.pathPrefix", "text", "", "/", "a path such as `/scaler`", "SERVER_PREFIX"),
  WEBHOOK_SNS_TOPICS(
      "webhook.snsTopics", "list of text", "", "[]", "at most 10 ARNs of SNS topics"),
  WEBHOOK_PROMOTE_HOST_ACCESS(
      "webhook.promoteHostAccess", "switch", "", "false", "`true` or `false`"),
  ROTATE_TOKEN("rotate.webhookToken", "integer", "serial number", "1", "1 to 1000000"),
  ROTATE_KEEP("rotate.keepPreviousToken", "switch", "", "true", "`true` or `false`"),
  ROTATE_CLIENT("rotate.clientCertificate", "integer", "serial number", "1", "1 to 1000000"),
  SERVICE_MIN("services.min", "integer", "replicas", "1", "0 to 10000", "DEFAULT_MIN_REPLICAS"),
  SERVICE_MAX("services.max", "integer", "replicas", "5", "0 to 10000", "DEFAULT_MAX_REPLICAS"),
  SERVICE_UP_BY(
      "services.upBy", "integer", "replicas", "1", "1 to 10000", "DEFAULT_SCALE_SERVICE_UP_BY"),
  SERVICE_DOWN_BY(
      "services.downBy", "integer", "replicas", "1", "1 to 10000", "DEFAULT_SCALE_SERVICE_DOWN_BY"),
  SERVICE_COOL_DOWN("services.coolDown", "duration", "d, h, m, s", "0s", "0s to 1d"),
  SERVICE_STABILISE_UP("services.stabiliseUp", "duration", "d, h, m, s", "0s", "0s to 1d"),
  SERVICE_STABILISE_DOWN("services.stabiliseDown", "duration", "d, h, m, s", "0s", "0s to 1d"),
  SERVICE_MIN_LABEL(
      "services.minLabel", "text", "", "com.df.scaleMin", "a label's key", "MIN_SCALE_LABEL"),
  SERVICE_MAX_LABEL(
      "services.maxLabel", "text", "", "com.df.scaleMax", "a label's key", "MAX_SCALE_LABEL"),
  SERVICE_UP_BY_LABEL(
      "services.upByLabel", "text", "", "com.df.scaleUpBy", "a label's key", "SCALE_UP_BY_LABEL"),
  SERVICE_DOWN_BY_LABEL(
      "services.downByLabel",
      "text",
      "",
      "com.df.scaleDownBy",
      "a label's key",
      "SCALE_DOWN_BY_LABEL"),
  METRIC_SERVICES("metrics.services", "integer", "services", "20", "0 to 500"),
  NOTIFY_ALERTMANAGER(
      "notify.alertmanager", "text", "", "(none)", "an http or https URL", "ALERTMANAGER_ADDRESS"),
  NOTIFY_ALERT_DURATION("notify.alertDuration", "duration", "d, h, m, s", "10s", "1s to 1d"),
  NOTIFY_SLACK(
      "notify.slack", "text", "", "(none)", "the name of an SSM parameter, from its `/` on"),
  NOTIFY_TOPIC("notify.topic", "text", "", "(none)", "the ARN of an SNS topic"),
  NOTIFY_EVENT_BUS("notify.eventBus", "text", "", "(none)", "the name or ARN of an event bus"),
  NOTIFY_RESULTS(
      "notify.results",
      "list of text",
      "",
      "[changed, failed, refused, at-maximum]",
      "some of `changed`, `failed`, `refused`, `at-maximum`, `at-minimum`, `unchanged`, `waiting`"),
  NOTIFY_KINDS(
      "notify.kinds",
      "list of text",
      "",
      "(all but `backup`, `enroll` and `join-token`)",
      "kinds of decisions"),
  STORAGE_EFS("storage.efs", "switch", "", "false", "`true` or `false`"),
  LOG_RETENTION(
      "logs.retention",
      "duration",
      "d",
      "30d",
      "1d, 3d, 5d, 7d, 14d, 30d, 60d, 90d, 120d, 150d, 180d or 365d"),
  LOG_CONTAINERS("logs.containers", "choice", "", "json-file", "`json-file` or `cloudwatch`");

  private final String path;
  private final String type;
  private final String unit;
  private final String fallback;
  private final String range;
  private final String alias;

  ConfigKey(String path, String type, String unit, String fallback, String range) {
    this(path, type, unit, fallback, range, "");
  }

  ConfigKey(String path, String type, String unit, String fallback, String range, String alias) {
    this.path = path;
    this.type = type;
    this.unit = unit;
    this.fallback = fallback;
    this.range = range;
    this.alias = alias;
  }

  /** The full path, as in {@code groups.<name>.min}. */
  public String path() {
    return path;
  }

  /** A description of the value's type. */
  public String type() {
    return type;
  }

  /** The unit of a quantity, or an empty text. */
  public String unit() {
    return unit;
  }

  /**
   * The default value as in the file or, in parentheses, a description of what happens without a
   * value.
   */
  public String fallback() {
    return fallback;
  }

  /** A description of the allowed values. */
  public String range() {
    return range;
  }

  /** Docker Scaler's name for the setting, which is also accepted; empty if there is none. */
  public String alias() {
    return alias;
  }
}
