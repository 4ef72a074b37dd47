package dev.apiarist.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CommandShell.Outcome;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which swarm and which service the commands reach in a project's folder. */
@Tag("slow")
class DestinationCommandsTest {
  private static final String LOGS = "service logs --timestamps ";
  private static final Map<String, ?> JAVA =
      Map.of(
          "Image", FakeCloud.REGISTRY + "/shop:1",
          "Command", List.of("sh", "/start.sh", "java", "-jar", "app.jar"),
          "Configs",
              List.of(
                  Map.of("ConfigID", "c", "ConfigName", "c", "File", Map.of("Name", "/start.sh"))));

  @AutoClose private static ProjectShell shell;

  @BeforeAll
  static void open(@TempDir Path folder) throws IOException {
    shell = new ProjectShell(folder);
  }

  @BeforeEach
  void reset() throws IOException {
    shell.reset();
  }

  @Test
  void logsReachesTheDestinationsServiceInEitherCloud() throws IOException {
    for (FakeCloud cloud : List.of(shell.onAws, shell.local)) {
      cloud.start("shop", "web:1", Map.of());
      cloud.start("shop-staging", "web:1", Map.of());
    }

    assertThat(shell.succeed("logs production web").called()).contains("aws: " + LOGS + "shop_web");
    assertThat(shell.succeed("logs staging web").called())
        .contains("aws: " + LOGS + "shop-staging_web");
    assertThat(shell.succeed("logs local web").called()).contains("local: " + LOGS + "shop_web");
    assertThat(shell.succeed("logs staging --local web").called())
        .contains("local: " + LOGS + "shop-staging_web")
        .doesNotContain("manager of aws");
    assertThat(shell.fail("logs staging wep")).contains("has no service wep", "choose from web\n");
  }

  @Test
  void oneWordIsAServiceOfTheDockerContext() throws IOException {
    shell.useContext(shell.context.dockerHost());
    shell.context.start("shop", "web:1", Map.of());

    assertThat(shell.succeed("logs shop_web").called())
        .containsExactlyInAnyOrder("manager of context", "context: " + LOGS + "shop_web");
    assertThat(shell.fail("logs staging"))
        .contains("no service is called staging", "name the service too");
    assertThat(shell.fail("logs --context other staging web"))
        .contains("either a destination or --context");
    assertThat(shell.fail("logs --local shop_web")).contains("name a destination and one service");
  }

  @Test
  void saysHowToReachTheLocalCloudThatRunsAlready() throws IOException {
    try (HttpEndpoint engine =
        HttpEndpoint.open(
            "engine",
            "127.0.0.1",
            0,
            _ -> HttpAnswer.text(503, "text/plain", "not a swarm manager"))) {
      shell.useContext("tcp://127.0.0.1:" + engine.port());

      assertThat(shell.fail("logs shop_web"))
          .contains("The local cloud is running", "logs local web", "/env\n")
          .doesNotContain("apiarist up");
    }
  }

  @Test
  void execReachesATaskOnTheDestinationsManager() throws IOException {
    shell.local.start("shop", "web:1 on=a", Map.of());

    assertThat(shell.run("exec local web.1 -- true").called())
        .anyMatch(it -> it.startsWith("local: container inspect"))
        .noneMatch(it -> it.contains("context"));
  }

  @Test
  void remediesNameTheDestination() throws IOException {
    shell.local.start("shop-staging", "web:1 on=nowhere", Map.of());
    shell.onAws.start("shop", "web:1 on=nowhere", Map.of());

    assertThat(shell.fail("exec staging --local web -- sh"))
        .contains("./apiarist run -i staging --local web -- COMMAND", "/env' && docker service ps");
    assertThat(shell.fail("exec production web -- sh"))
        .contains(
            "./apiarist run -i production web -- COMMAND", "why: docker --context main service ps");
  }

  @Test
  void runStartsTheCommandWithTheSecretsAndWithoutTheServer() throws IOException {
    shell.onAws.start("shop", "web:1", JAVA);

    assertThat(program(shell.onAws, "run production web -- env"))
        .containsExactly("sh", "/start.sh", "env");
    assertThat(
            new String(
                Base64.getUrlDecoder().decode(shell.onAws.creations.getLast().login()), UTF_8))
        .contains("fresh");
    assertThat(program(shell.onAws, "run --with-entrypoint production web -- migrate"))
        .containsExactly("sh", "/start.sh", "java", "-jar", "app.jar", "migrate");
  }

  @Test
  void runWithAFullNamePassesTheCommandToTheEntrypoint() throws IOException {
    shell.useContext(shell.context.dockerHost());
    shell.context.start("shop", "web:1", JAVA);

    assertThat(program(shell.context, "run shop_web -- migrate")).endsWith("app.jar", "migrate");
    assertThat(program(shell.context, "run --no-entrypoint shop_web -- env"))
        .containsExactly("sh", "/start.sh", "env");
  }

  @Test
  void runRefusesAnEntrypointThatMayProvideTheSecrets() throws IOException {
    shell.local.start("shop", "web:1 secret=key", Map.of("Command", List.of("/with-secrets")));

    assertThat(shell.fail("run local web -- env")).contains("--with-entrypoint", "--no-entrypoint");
    assertThat(shell.local.creations).isEmpty();
  }

  private static List<String> program(FakeCloud cloud, String line) throws IOException {
    assertThat(shell.fail(line)).contains("refused");
    Object container =
        Json.at(Json.parse(cloud.creations.getLast().body()), "TaskTemplate", "ContainerSpec");
    return Stream.of("Command", "Args")
        .flatMap(it -> Json.textsAt(container, it).stream())
        .toList();
  }

  @Test
  void listsAndRollsBackTheReleasesOfADestination() throws IOException {
    shell.onAws.stack().deploy("web:1");
    shell.onAws.stack().deploy("web:2");

    assertThat(shell.succeed("stack releases production").output()).contains("web:1", "web:2");
    assertThat(shell.succeed("stack rollback production --dry-run").output()).contains("release 1");
    assertThat(shell.fail("stack rollback production --to 7"))
        .contains("See ./apiarist stack releases production\n");
    assertThat(shell.fail("stack releases local")).contains("./apiarist release local saves them");
  }

  @Test
  void aRollbackDoesNotGuessBetweenADestinationAndAStack() throws IOException {
    shell.useContext(shell.context.dockerHost());
    shell.onAws.stack().deploy("web:1");
    shell.succeed("stack releases production");
    shell.context.start("production", "web:1", Map.of());

    Outcome both = shell.run("stack rollback production");

    assertThat(both.errors()).contains("also a stack", "-c stack.yml", "--context default");
    assertThat(both.called()).containsExactly("manager of context");
    assertThat(shell.succeed("stack releases production -c stack.yml").called())
        .doesNotContain("manager of context");
    assertThat(shell.run("stack releases production --context default").called())
        .containsExactly("manager of context");

    // The stand-in for ssh fails.
    shell.useContext("ssh://unreachable");
    assertThat(shell.fail("stack rollback production")).contains("does not answer");
  }

  @Test
  void statusExplainsADestinationOrOneOfItsServices() throws IOException {
    Outcome stack = shell.succeed("status production");

    assertThat(stack.errors())
        .startsWith("apiarist: production is the stack shop in the cluster main");
    assertThat(stack.output()).containsPattern("STACK +shop");
    // The cluster also has a group web.
    assertThat(shell.succeed("status production web").output())
        .containsPattern("SERVICE +shop_web");
    assertThat(shell.succeed("status local web").called()).containsExactly("local");
    assertThat(shell.fail("status staging --local")).contains("./apiarist release staging --local");
  }

  @Test
  void statusPrefersAClusterOrAPartOfThatName() throws IOException {
    shell.onAws.clusters.add("staging");
    shell.write("stack.yml", ProjectShell.STACK_FILE.replace("production:", "jobs:"));

    assertThat(shell.succeed("status staging").errors())
        .contains("also a destination", "using the cluster staging on AWS");
    assertThat(shell.succeed("status jobs").output()).containsPattern("GROUP +jobs");
    assertThat(shell.succeed("status jobs -c stack.yml").output()).containsPattern("STACK +shop");
  }

  @Test
  void aRehearsalHasTheDestinationsStackAndVariablesAndNeverCallsAws() throws IOException {
    shell.local.parameters.put("/shop/maps", "maps");

    assertThat(shell.fail("release staging --local --create-only"))
        .contains(
            "lacks /shop-staging/test", "    ./apiarist secrets set staging --local API_KEY\n");
    shell.succeed("secrets set staging --local API_KEY <<< key");
    shell.succeed("release staging --local --create-only");

    assertThat(shell.local.parameters).containsKeys("/shop-staging/test", "/shop-staging/db-app");
    // The destination local has the same stack as production.
    shell.local.parameters.put("/shop/live", "key");
    shell.succeed("release production --local --create-only");
    assertThat(shell.onAws.aws.calls()).isEmpty();
  }
}
