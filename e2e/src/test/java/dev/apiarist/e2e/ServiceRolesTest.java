package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.json.Json;
import dev.apiarist.settings.ServiceRole;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Services with different roles, and one without, share a node. */
@Tag("integration")
@Tag("daily")
@Order(5)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServiceRolesTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        web: {min: 1, max: 1}
        batch: {min: 0, max: 1}
      roles:
        orders: {groups: [web]}
        billing: {arn: "arn:aws:iam::000000000000:role/team/billing"}
        reports: {groups: [batch]}
      """;

  private static final String ROLE = " --env " + ServiceRole.VARIABLE + "=/";
  private static final String MOUNTS =
      " --mount type=bind,source=/usr,target=/usr,ro --mount type=bind,source=/opt,target=/opt,ro";
  private static final String CURL = "curl -sS -m 60 http://169.254.170.2/";

  @AutoClose private static SmallCloud cloud;
  private static String node;
  private static String image;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    cloud = SmallCloud.start(directory, CONFIGURATION);
    image = cloud.images().publishProgram("sh", "curl", "sleep");
    cloud.await("a worker", () -> cloud.workers().size() == 1);
    node = cloud.workers().getFirst();
    cloud.awaitInService(node);
    // No request may leave the node.
    assertThat(onNode("ip -o address")).contains(" 169.254.170.2/32");
    cloud.run("docker network create --driver overlay back");
    create("orders", "--network back" + ROLE + "orders", CURL + "orders >/tmp/first;");
    create("billing", ROLE + "billing", "");
    create("plain", "--network back", "");
  }

  @AfterEach
  void restoreSts() {
    cloud.cloud().services().identities().serviceSession(Duration.ofHours(1));
  }

  @Test
  void aContainerGetsOnlyItsOwnRoleFromItsFirstInstant() {
    cloud.await(
        "the first answer", () -> !in("orders", "read -r a </tmp/first; echo $a").isEmpty());
    assertThat(in("orders", "read -r a </tmp/first; echo $a"))
        .contains("role/apiarist.small.orders");
    assertThat(in("billing", CURL + "billing")).contains("role/team/billing", "SecretAccessKey");

    assertThat(in("billing", CURL + "orders")).contains("was started with the role 'billing'");
    assertThat(in("plain", CURL + "orders")).contains("was not started with");
    assertThat(onNode(CURL + "orders")).contains("no container with a network of its own");
    assertThat(onNode("cat /var/log/apiarist-roles.log"))
        .contains("refused plain")
        .doesNotContain("ASIA");
  }

  @Test
  void refusesTheRoleOfAnImageAndOfAnotherGroup() {
    String run = "docker run --pull=never --rm ";
    onNode(
        "docker commit --change 'ENV %s=/orders' $(docker create %s) tainted"
            .formatted(ServiceRole.VARIABLE, image));

    assertThat(onNode(run + "tainted -c '" + CURL + "orders'"))
        .contains("remove it from the image");
    assertThat(onNode(run + ROLE + "reports " + image + " -c '" + CURL + "reports'"))
        .contains("group has no role 'reports'");
  }

  @Test
  void learnsOfARoleThatWasAddedAfterItsBoot() {
    restartEndpoint(Map.of());

    cloud.await("credentials", () -> in("orders", CURL + "orders").contains("SecretAccessKey"));
    assertThat(onNode("cat /etc/apiarist/roles.json")).contains("orders", "billing");
  }

  /** The node may still assume the former ARN, for billing. */
  @Test
  void learnsOfAnArnThatWasChangedAfterItsBoot() {
    restartEndpoint(Map.of("orders", "arn:aws:iam::000000000000:role/team/billing"));

    cloud.await(
        "the new ARN", () -> in("orders", CURL + "orders").contains("role/apiarist.small.orders"));
    assertThat(onNode("cat /etc/apiarist/roles.json")).contains("role/apiarist.small.orders");
  }

  private static void restartEndpoint(Map<String, String> knownArns) {
    onNode(
        "echo '%s' >/etc/apiarist/roles.json; kill $(pgrep --oldest --full '^python3 .*roles.py')"
            .formatted(Json.write(knownArns)));
  }

  @Test
  void renewsCredentialsEarlyAndServesThemWhileStsIsDown() {
    cloud.cloud().services().identities().serviceSession(Duration.ofSeconds(90));
    create("brief", ROLE + "orders", "");
    String first = in("brief", CURL + "orders");
    cloud.cloud().services().identities().serviceSession(Duration.ZERO);

    cloud.await(
        "a failed renewal",
        () -> {
          assertThat(in("brief", CURL + "orders")).contains("SecretAccessKey").isEqualTo(first);
          return onNode("cat /var/log/apiarist-roles.log")
              .contains("renew the role orders for brief");
        });

    restoreSts();
    cloud.await(
        "new credentials",
        () -> {
          String next = in("brief", CURL + "orders");
          return next.contains("SecretAccessKey") && !next.equals(first);
        });
  }

  @Test
  void theSdkForJavaGetsCredentialsAndRenewsThem(@TempDir Path folder) throws IOException {
    for (String jar : System.getProperty("java.class.path").split(":", -1)) {
      if (jar.matches(".*/(awssdk|slf4j-api|reactive-streams)/.*")) {
        Files.copy(Path.of(jar), folder.resolve(Path.of(jar).getFileName()));
      }
    }
    Path program = folder.resolve(PrintAccessKey.class.getName().replace('.', '/') + ".class");
    Files.createDirectories(program.getParent());
    try (InputStream bytes = PrintAccessKey.class.getResourceAsStream("PrintAccessKey.class")) {
      Files.copy(Objects.requireNonNull(bytes), program);
    }
    cloud.engine().copy(folder, node, "/opt/app");
    cloud.engine().copy(Path.of(System.getProperty("java.home")), node, "/opt/jdk");
    cloud.cloud().services().identities().serviceSession(Duration.ofSeconds(90));

    create(
        "java",
        "--network back --env AWS_EC2_METADATA_DISABLED=true" + MOUNTS + ROLE + "orders",
        "/opt/jdk/bin/java -cp \"/opt/app:/opt/app/*\" " + PrintAccessKey.class.getName() + ";");

    awaitTwoKeys("java");
  }

  private static void awaitTwoKeys(String service) {
    cloud.await(
        "two keys of " + service,
        () -> {
          String log = onNode("docker logs " + container(service));
          assertThat(log).doesNotContain("none");
          return log.lines().distinct().count() > 1;
        });
    cloud.run("docker service rm " + service);
  }

  @Test
  void answersWhileAnotherContainerHoldsManyConnections() {
    String flood =
        "import socket, subprocess, sys; held = [socket.create_connection(('169.254.170.2', 80)) for _ in range(500)]; subprocess.run(sys.argv[1:])";
    String pid = "$(docker inspect --format '{{.State.Pid}}' " + container("plain") + ")";

    // The server closes idle connections by itself, so a late answer would prove nothing.
    assertThat(
            onNode(
                "nsenter --net --target %s python3 -c \"%s\" docker exec %s %sbilling -m 5"
                    .formatted(pid, flood, container("billing"), CURL)))
        .contains("SecretAccessKey");
  }

  @Test
  void answersAHundredRequestsAtOnce() {
    String answers =
        in("billing", CURL + "billing#[1-100] --parallel --parallel-immediate --parallel-max 100");

    assertThat(Pattern.compile("SecretAccessKey").matcher(answers).results()).hasSize(100);
  }

  @Test
  void aServiceOnPort80NeverSeesTheRequest() {
    cloud.deploy("web", 1, "--publish mode=host,published=80,target=80");
    cloud.awaitReplicas("web", 1);
    assertThat(onNode("iptables -t nat -S DOCKER")).contains("--dport 80 -j DNAT");

    assertThat(in("orders", CURL + "orders")).contains("SecretAccessKey");
    cloud.run("docker service rm web");
  }

  /** The routing mesh needs IPVS. This is the rule that it would put before all others. */
  @Test
  void theRuleOfTheRoutingMeshDoesNotTakeTheRequest() {
    String rule =
        " PREROUTING -m addrtype --dst-type LOCAL -p tcp --dport 80 -j DNAT --to-destination 172.18.0.2:80";
    onNode("iptables -t nat -I" + rule);

    assertThat(in("orders", CURL + "orders")).contains("SecretAccessKey");
    onNode("iptables -t nat -D" + rule);
  }

  @Test
  void aQueueWorkerTakesAMessageWithItsRole() {
    AwsAccess aws = new AwsAccess(SmallCloud.administrator(cloud.cloud()));
    Object created = aws.json("sqs", "1.0", "AmazonSQS.CreateQueue", Map.of("QueueName", "orders"));
    String queue = Json.textAt(created, "", "QueueUrl");
    aws.json("sqs", "1.0", "AmazonSQS.SendMessage", Map.of("QueueUrl", queue, "MessageBody", "1"));

    cloud.run(
        "docker service create --quiet --detach --name worker%sorders %s %s"
            .formatted(ROLE, cloud.images().publishWorker(), queue));

    cloud.await(
        "a finished job", () -> onNode("docker logs " + container("worker")).contains("finished"));
  }

  @Test
  void doctorNamesAServiceThatCanRunWithoutItsRole() {
    assertThat(new WatchedCloud(cloud).problems("orders"))
        .containsExactly("it can run in the group batch, which lacks its role orders");
    assertThat(new WatchedCloud(cloud).problems("billing")).isEmpty();
    assertThat(new WatchedCloud(cloud).problems("roles")).isEmpty();
  }

  @Test
  @Order(Integer.MAX_VALUE - 1)
  void worksAfterARestartOfTheEngine() {
    onNode("service docker restart");
    cloud.await("credentials", () -> in("billing", CURL + "billing").contains("SecretAccessKey"));
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void worksAfterARestartOfTheNode() {
    cloud.cloud().services().ec2().reboot(node);

    // No request may leave the node.
    cloud.await("its address", () -> onNode("ip -o address").contains(" 169.254.170.2/32"));
    cloud.await("credentials", () -> in("billing", CURL + "billing").contains("SecretAccessKey"));
  }

  private static void create(String name, String options, String script) {
    cloud.run(
        "docker service create --quiet --detach --endpoint-mode dnsrr --stop-signal KILL --name %s %s %s -c '%s exec sleep 3600'"
            .formatted(name, options, image, script));
    cloud.awaitReplicas(name, 1);
  }

  private static String container(String service) {
    return "$(docker ps --quiet --filter name=^" + service + ".1)";
  }

  private static String in(String service, String script) {
    return onNode("docker exec %s sh -c '%s'".formatted(container(service), script));
  }

  private static String onNode(String script) {
    return cloud.engine().exec(node, script);
  }
}
