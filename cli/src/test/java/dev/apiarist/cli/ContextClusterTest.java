package dev.apiarist.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CommandShell.Outcome;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpCall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that only read with a Docker context from {@code connect}. */
@Tag("slow")
class ContextClusterTest {
  /** A manager of a swarm without services. */
  private static final String DOCKER =
      """
      #!/bin/bash
      [[ $1 == context ]] && exec cat "$HOME/context"
      echo swarm >>"$HOME/called"
      while read -r method path _; do
        [[ $method == GET ]] || continue
        case $path in */nodes*) body=$(<"$HOME/nodes") ;; */swarm*) body='{}' ;; *) body='[]' ;; esac
        printf 'HTTP/1.1 200 OK\\r\\nApi-Version: 1.47\\r\\nContent-Length: %d\\r\\n\\r\\n%s' ${#body} "$body"
      done
      """;

  private static final String STATUS =
      """
      {"cluster":"shop","summary":{"level":"problem","text":"1 problem"},\
      "problems":[{"subject":"controller","problem":"does not run"}]}\
      """;

  /** Names no cluster, so that only the CLI can put the name into the remedy. */
  private static final HttpAnswer WITH_REMEDY =
      HttpAnswer.text(
          200,
          "application/json",
          """
          {"problems":[{"subject":"swarm","problem":"is lost","action":"./apiarist restore CLUSTER"}]}\
          """);

  private final Set<String> regions = ConcurrentHashMap.newKeySet();
  private volatile String account = "123456789012";
  private volatile int awsStatus = 200;
  private volatile HttpAnswer webhook = HttpAnswer.text(200, "application/json", STATUS);
  private volatile int planStatus = 200;

  @TempDir private Path folder;
  private CommandShell shell;

  @BeforeEach
  void open() throws IOException {
    shell = new CommandShell(folder);
    shell.answer(this::answer);
    Files.writeString(folder.resolve("docker"), DOCKER);
    Files.writeString(
        folder.resolve("nodes"),
        Stream.of(1, 2, 3).map(ContextClusterTest::manager).toList().toString());
    useContext("ssh://shop.eu-north-1.123456789012.apiarist", "");
  }

  @AfterEach
  void close() {
    shell.close();
  }

  @Test
  void findsTheClusterInTheRegionOfTheContext() throws IOException {
    for (String command : List.of("status", "doctor", "plan", "snapshot", "status shop_web")) {
      Outcome outcome = shell.run(command);
      assertThat(outcome.errors()).as(command).contains("using the cluster shop of your Docker");
      assertThat(outcome.called()).as(command).containsExactlyInAnyOrder("aws", "webhook");
    }
    assertThat(regions).containsExactly("eu-north-1");
    assertThat(shell.run("doctor").output()).contains("controller: does not run");
    assertThat(shell.run("status --json").output()).isEqualTo(STATUS + "\n");

    Outcome doctor = shell.run("doctor --json");

    assertThat(Json.parseObject(doctor.output())).containsOnlyKeys("summary", "problems");
    assertThat(doctor.status()).isOne();
    assertThat(shell.run("status --region eu-west-1").errors()).contains("is in eu-north-1, not");
    assertThat(shell.run("status --json --watch").status()).isEqualTo(2);
  }

  @Test
  void leavesTheClusterAloneWhereTheContextMeansOnlyASwarm() throws IOException {
    assertThat(shell.run("doctor --stats-from ssh://{address}").called()).containsExactly("swarm");
    for (String command : List.of("pause", "backup", "router", "volumes")) {
      Outcome outcome = shell.run(command);
      assertThat(outcome.status()).as(command).isEqualTo(2);
      assertThat(outcome.called()).as(command).isEmpty();
    }

    useContext("ssh://admin@manager", "");
    Outcome foreign = shell.run("doctor");

    assertThat(foreign.output()).contains("no problems found");
    assertThat(foreign.called()).containsExactly("swarm");
  }

  @Test
  void countsFailingFunctionsAsAProblem() throws IOException {
    webhook = HttpAnswer.text(502, "text/plain", "Internal Server Error");

    Outcome doctor = shell.run("doctor");

    assertThat(doctor.output()).contains("cluster shop: its functions fail", "crashed");
    assertThat(doctor.status()).isOne();
    assertThat(shell.run("doctor --production").status()).isOne();
    assertThat(Json.at(Json.parse(shell.run("status --json").output()), "summary", "level"))
        .isEqualTo("problem");
  }

  @Test
  void countsAnErrorThatIsNoDenialAsAProblem() throws IOException {
    awsStatus = 500;

    assertThat(shell.run("doctor --json").status()).isOne();
  }

  @Test
  void readsTheSwarmAfterADenialOrInAnotherAccount() throws IOException {
    awsStatus = 403;
    assertReadsOnlyTheSwarm("HTTP 403");

    awsStatus = 200;
    account = "999999999999";
    assertReadsOnlyTheSwarm("your credentials are for 999999999999");
  }

  @Test
  void readsTheSwarmAfterADenialByTheWebhookOrAProxy() throws IOException {
    for (int status : List.of(401, 403, 407)) {
      webhook = HttpAnswer.text(status, "text/plain", "denied");

      Outcome doctor = shell.run("doctor");

      assertThat(doctor.output())
          .contains("Could not check the cluster shop")
          .doesNotContain("functions fail", "no problems");
      assertThat(doctor.status()).as("after %d", status).isZero();
    }
  }

  @Test
  void readsTheSwarmIfTheSnapshotIsTooLargeForTheWebhook() throws IOException {
    planStatus = 413;
    for (String command : List.of("snapshot", "plan --json")) {
      Outcome outcome = shell.run(command);
      assertThat(outcome.status()).as(outcome.errors()).isZero();
      assertThat(outcome.errors()).contains("too large for the webhook");
      assertThat(outcome.called()).contains("swarm");
      assertThat(Json.parseObject(outcome.output())).isNotEmpty();
    }

    // The Docker context may lead to another cluster than the named one.
    assertFailsWithoutTheSwarm("snapshot other");
    planStatus = 500;
    assertFailsWithoutTheSwarm("snapshot");
  }

  private void assertFailsWithoutTheSwarm(String command) throws IOException {
    Outcome outcome = shell.run(command);
    assertThat(outcome.errors()).contains("no snapshot");
    assertThat(outcome.status()).isOne();
    assertThat(outcome.called()).doesNotContain("swarm");
  }

  @Test
  void namesTheClusterThatWasChosenLastInRemedies() throws IOException {
    webhook = WITH_REMEDY;
    shell.startLocalCloud("demo");

    Outcome status = shell.run("status shop");

    assertThat(status.errors()).containsSubsequence("demo in the local cloud", "shop on AWS");
    assertThat(status.output()).contains("./apiarist restore shop\n");
    assertThat(shell.run("doctor").output()).contains("./apiarist restore demo\n");
  }

  @Test
  void addsTheRegionOfTheContextToRemediesIfTheShellHasAnother() throws IOException {
    webhook = WITH_REMEDY;
    assertThat(shell.run("doctor").output()).contains("restore shop --region eu-north-1\n");
    assertThat(shell.run("doctor shop").output()).contains("restore shop\n");

    useContext("ssh://shop.eu-west-1.123456789012.apiarist", "");

    assertThat(shell.run("doctor").output()).contains("restore shop\n");
  }

  @Test
  void repeatsTheProfileAndTheRegionInRemedies() throws IOException {
    webhook = WITH_REMEDY;
    Path keys =
        Files.writeString(
            folder.resolve("keys"), "[me]\naws_access_key_id=id\naws_secret_access_key=secret\n");
    shell.unset("AWS_ACCESS_KEY_ID");
    shell.export(Map.of("AWS_PROFILE", "me", "AWS_SHARED_CREDENTIALS_FILE", keys.toString()));

    assertThat(shell.run("doctor shop --profile me --region eu-west-1").output())
        .contains("./apiarist restore shop --region eu-west-1 --profile me\n");
    assertThat(shell.run("doctor --profile me").output())
        .contains("./apiarist restore shop --region eu-north-1 --profile me\n");
  }

  @Test
  void adaptsRemediesToAnInstalledCommandButLeavesLogsAndData() throws IOException {
    shell.export(Map.of("APIARIST_ON_PATH", "true"));
    webhook =
        HttpAnswer.text(
            200,
            "application/json",
            """
            {"problems":[{"subject":"dump","problem":"has failed","action":"./apiarist restore CLUSTER"}],
             "services":[{"service":"dump","failedRun":{"at":"2027-01-01T03:00:00Z","state":"failed"}}],
             "lines":["+ ./apiarist backup now"]}
            """);

    assertThat(shell.run("status shop dump").output())
        .contains("-> apiarist restore shop\n", "| + ./apiarist backup now\n");
    for (String command : List.of("status shop", "doctor shop")) {
      assertThat(shell.run(command).output()).as(command).contains("-> apiarist restore shop\n");
    }
    assertThat(shell.run("doctor shop --json").output()).contains("./apiarist restore CLUSTER");
    assertThat(shell.run("stack deploy --help").output()).contains("Usage: apiarist stack deploy");
    assertThat(shell.run("exec web").errors()).contains(" apiarist exec").doesNotContain("./api");
  }

  @Test
  void readsTheSwarmWithoutCredentials() throws IOException {
    shell.unset("AWS_ACCESS_KEY_ID");

    assertReadsOnlyTheSwarm("found no AWS credentials");
  }

  @Test
  void readsTheSwarmOfAnotherLocalCloud() throws IOException {
    useContext("tcp://127.0.0.1:2376", "Apiarist cluster shop");

    assertReadsOnlyTheSwarm("a local cloud");
  }

  @Test
  void saysWhyAWordWasNotTakenForACluster() throws IOException {
    useContext("ssh://admin@manager", "");
    shell.export(Map.of("AWS_PROFILE", "typo"));
    shell.unset("AWS_ACCESS_KEY_ID");

    Outcome status = shell.run("status m1");

    assertThat(status.status()).as(status.errors()).isZero();
    assertThat(status.errors()).contains("only a part", "there is no AWS profile typo");
  }

  private void useContext(String host, String description) throws IOException {
    Files.writeString(
        folder.resolve("context"),
        """
        {"Metadata": {"Description": "%s"}, "Endpoints": {"docker": {"Host": "%s"}}}
        """
            .formatted(description, host));
  }

  private void assertReadsOnlyTheSwarm(String reason) throws IOException {
    Outcome doctor = shell.run("doctor");
    assertThat(doctor.output())
        .contains("Could not check the cluster shop", reason)
        .doesNotContainIgnoringCase("no problems");
    assertThat(doctor.status()).isZero();
    assertThat(doctor.called()).contains("swarm").doesNotContain("webhook");
    for (String command : List.of("status", "doctor", "doctor --production")) {
      Object answer = Json.parse(shell.run(command + " --json").output());
      assertThat(Json.textAt(answer, "", "unchecked")).as(command).contains(reason);
    }
    Outcome plan = shell.run("plan --json");
    assertThat(Json.parseObject(plan.output())).isNotEmpty();
    assertThat(plan.errors()).contains(reason);
  }

  private HttpAnswer answer(HttpCall call) {
    if (call.path().startsWith("/v1/plan") && planStatus != 200) {
      return HttpAnswer.text(planStatus, "application/json", "{\"message\":\"no snapshot\"}");
    }
    if (call.path().startsWith("/v1/")) {
      return webhook;
    }
    regions.add(call.header("authorization").orElseThrow().split("/", -1)[2]);
    if (call.text().contains("GetCallerIdentity")) {
      return result("GetCallerIdentity", "<Arn>arn:aws:iam::" + account + ":user/me</Arn>");
    }
    if (awsStatus != 200) {
      return HttpAnswer.empty(awsStatus);
    }
    if (call.text().contains("DescribeStacks")) {
      return result(
          "DescribeStacks",
          "<Stacks><member><Outputs><member><OutputKey>WebhookUrl</OutputKey><OutputValue>%s</OutputValue></member></Outputs></member></Stacks>"
              .formatted(shell.otherWebhook()));
    }
    return HttpAnswer.text(200, "application/json", "{}");
  }

  private static String manager(int number) {
    return """
      {"ID":"m%1$d","Version":{"Index":1},"CreatedAt":"2026-01-01T00:00:00Z","UpdatedAt":"2026-01-01T00:00:00Z",
       "Spec":{"Role":"manager","Availability":"active"},"Status":{"State":"ready","Addr":"10.0.0.%1$d"},
       "Description":{"Hostname":"m%1$d","Resources":{"NanoCPUs":2000000000,"MemoryBytes":4000000000}},
       "ManagerStatus":{"Leader":%2$b,"Reachability":"reachable","Addr":"10.0.0.%1$d:2377"}}
      """
        .formatted(number, number == 1);
  }

  private static HttpAnswer result(String action, String content) {
    return HttpAnswer.text(
        200,
        "text/xml",
        "<%1$sResponse><%1$sResult>%2$s</%1$sResult></%1$sResponse>".formatted(action, content));
  }
}
