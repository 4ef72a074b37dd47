package dev.apiarist.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.apiarist.cli.preflight.MonthlyCost;
import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.ec2.InstanceTypes;
import dev.apiarist.local.ec2.Machines;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import dev.apiarist.settings.ServiceRole;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Lets the programs that read the files judge them, for every pair of answers. */
@Tag("slow")
class ProjectTest {
  /** Without quotes, YAML would not read some of these as text. */
  private static final Map<Question, List<String>> VALUES =
      new EnumMap<>(
          Map.ofEntries(
              Map.entry(Question.NAME, List.of("a-name-of-the-most-chars", "null")),
              Map.entry(Question.SAMPLE, List.of("yes", "")),
              Map.entry(Question.CLUSTER, List.of("", "true")),
              Map.entry(Question.MIGRATE, List.of("", "rake db:migrate")),
              Map.entry(Question.WORKER_COMMAND, List.of("", "work $QUEUE_URL")),
              Map.entry(Question.SECRETS, List.of("", "A,B_2")),
              Map.entry(Question.CHECK, List.of("/a?b=c&d", "")),
              Map.entry(Question.SIZE, List.of("production", "small")),
              Map.entry(Question.NEW_ACCOUNT, List.of("", "yes")),
              Map.entry(Question.REGION, List.of("eu-central-1", "us-east-1")),
              Map.entry(Question.ARCHITECTURE, List.of("amd64", "arm64")),
              Map.entry(Question.PORT, List.of("8080", "80")),
              Map.entry(Question.DOMAIN, List.of("", "shop.example.com")),
              Map.entry(
                  Question.ZONE, List.of("Z1", "arn:aws:acm:us-east-1:123456789012:certificate/1")),
              Map.entry(Question.MAIL, List.of("", "*o'ps#{a}@example.com")),
              Map.entry(Question.GITHUB, List.of("", "a/b")),
              Map.entry(Question.BRANCH, List.of("main", "1.10")),
              Map.entry(Question.POSTGRES, List.of("yes", "")),
              Map.entry(Question.MARIADB, List.of("", "yes")),
              Map.entry(Question.UPLOADS, List.of("", "/app/uploads")),
              Map.entry(Question.HEALTH, List.of("/a?b=c&d", "")),
              Map.entry(Question.WORKER, List.of("", "yes"))));

  private static final String CHECK =
      """
      cd "$0"
      export FILE_SYSTEM_ROOT=: FILE_SYSTEM_OPTIONS=o
      IMAGE=a STACK=s SQS_URL=q DATA_ZONE=b WEB_ZONE=b AWS_REGION=d docker stack config --compose-file stack.yml
      shellcheck deploy/*.sh >&2
      [ ! -e hello.py ] || python3 -m py_compile hello.py
      """;

  /** The numbers of two questions differ in one of five bits, and agree in the sixth. */
  static Stream<Project> everyPair() {
    return IntStream.range(0, 12)
        .mapToObj(
            row -> {
              Map<Question, String> answers = new EnumMap<>(Question.class);
              VALUES.forEach(
                  (question, values) ->
                      answers.put(question, values.get(((answers.size() >> (row / 2)) + row) % 2)));
              Application.Framework[] frameworks = Application.Framework.values();
              Project project =
                  new Project(
                      answers,
                      new Application(
                          frameworks[row % frameworks.length], Optional.empty(), false, false));
              if (project.has(Question.MARIADB)) {
                answers.put(Question.POSTGRES, "");
              }
              if (!project.hasDatabase()) {
                answers.put(Question.MIGRATE, "");
              }
              return project;
            });
  }

  @ParameterizedTest
  @MethodSource("everyPair")
  void writesValidFiles(Project project, @TempDir Path folder) {
    assertThat(project.answers()).containsOnlyKeys(Question.values());

    Object stack = stackOfDocker(project, folder);

    assertThat(project.cluster().cluster().value()).isEqualTo(project.get(Question.NAME));
    assertThat(Json.objectAt(stack, "secrets").keySet())
        .containsExactlyInAnyOrderElementsOf(
            Json.textsAt(yaml(folder, "stack.yml"), "x-apiarist", "generated"));
    assertThat(project.cluster().notifications().email().orElse(""))
        .isEqualTo(project.get(Question.MAIL));
    assertThat(project.cluster().groups())
        .flatMap(it -> it.instanceTypes())
        .allMatch(
            it ->
                InstanceTypes.size(it.value(), new Machines.Size(999, 0, "")).cpus()
                    == NextSteps.CPUS);
    assertThat(MonthlyCost.estimate(project.cluster()).unpriced()).isEmpty();
    assertThat(Json.at(yaml(folder, ".github/workflows/apiarist.yml"), "on", "push", "branches"))
        .isEqualTo(List.of(project.get(Question.BRANCH)));
    assertThat(
            Json.at(
                yaml(folder, "stack.yml"), "x-apiarist", "destinations", "production", "cluster"))
        .isEqualTo(project.clusterName());
  }

  @ParameterizedTest
  @MethodSource("commands")
  void givesACommandToTheContainerAsTyped(String typed, List<String> words, @TempDir Path folder) {
    Project project = with(Map.of(Question.MIGRATE, typed, Question.WORKER_COMMAND, typed));

    Object stack = stackOfDocker(project, folder);

    assertThat(List.of("migrate", "worker"))
        .allSatisfy(
            it -> assertThat(Json.textsAt(stack, "services", it, "command")).isEqualTo(words));
  }

  static Stream<Arguments> commands() {
    String script = "migrate -database \"$DATABASE_URL\" up && echo 'a: #b'";
    return Stream.of(
        arguments("bin/rails db:prepare", List.of("bin/rails", "db:prepare")),
        arguments("-migrate", List.of("-migrate")),
        arguments(
            "sh -c 'echo \"a: ${B}\" #c' \"it's\"",
            List.of("sh", "-c", "echo \"a: ${B}\" #c", "it's")),
        arguments("A=1 work", List.of("sh", "-c", "A=1 work")),
        arguments(script, List.of("sh", "-c", script)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop", "a-name-of-the-most-chars"})
  void itsClusterHasTheRolesAndQueuesOfProductionAndStaging(String name) {
    Map<String, String> files = with(Map.of(Question.NAME, name)).files();
    Object stack =
        parse(Objects.requireNonNull(files.get("stack.yml")).replace("# staging:", "staging:"));
    Object cluster = parse(files.get("apiarist.yaml"));
    String role = Json.textAt(stack, "", "x-app", "environment", ServiceRole.VARIABLE);
    String queue =
        Json.textAt(stack, "", "services", "worker", "deploy", "labels", "apiarist.queue");

    for (String destination : List.of("production", "staging")) {
      String value = Json.textAt(stack, "", "x-apiarist", "destinations", destination, "stack");
      String path = role.replace("${STACK}", value);
      assertThat(ServiceRole.problemOfPath(path)).isEmpty();
      assertThat(Json.objectAt(cluster, "roles")).containsKey(path.substring(1));
      assertThat(Json.textsAt(cluster, "services", "queues"))
          .contains(queue.replace("${STACK}", value));
    }
  }

  @Test
  void keepsTheVariablesOfEveryFolderOutOfTheImage() {
    DockerIgnore ignore = with(Map.of()).dockerIgnore();

    assertThat(Stream.of(".env", "backend/.env").map(Path::of)).allMatch(ignore::excludes);
  }

  @Test
  void letsOnlyStagingSleep() {
    String file = Objects.requireNonNull(with(Map.of()).files().get("stack.yml"));
    Object withStaging = parse(file.replace("# staging:", "staging:"));

    assertThat(Json.objectAt(parse(file), "services", "web", "deploy", "labels"))
        .containsEntry("apiarist.sleepAfter", "${SLEEP_AFTER:-}");
    assertThat(Json.objectAt(parse(file), "x-apiarist").toString()).doesNotContain("SLEEP_AFTER");
    assertThat(Json.objectAt(withStaging, "x-apiarist", "destinations", "staging", "variables"))
        .containsEntry("SLEEP_AFTER", "30m");
  }

  /** A new account cannot launch a second node. The router reserves nothing. */
  @Test
  void releasesOnTheOneNodeOfASmallCluster() {
    Map<String, String> files = with(Map.of(Question.SIZE, "small")).files();
    Object stack = parse(files.get("stack.yml"));
    double cpus = 0;
    long mebibytes = 0;
    for (String task : List.of("web", "web", "web", "worker", "migrate", "db")) {
      Object reserved = reservations(stack, Json.at(stack, "services", task));
      cpus += Double.parseDouble(Json.textAt(reserved, "", "cpus"));
      mebibytes +=
          Long.parseLong(
              Json.textAt(reserved, "", "memory").replace("1G", "1024M").replace("M", ""));
    }

    long besidesTheMemoryReserve = 3200;
    assertThat(cpus).isLessThanOrEqualTo(NextSteps.CPUS);
    assertThat(mebibytes).isLessThan(besidesTheMemoryReserve);
    assertThat(files.get("stack.yml")).contains("ebs-${WEB_ZONE:?}").doesNotContain("== data");
    assertThat(Json.objectAt(parse(files.get("apiarist.yaml")), "groups")).containsOnlyKeys("web");
    assertThat(Json.objectAt(parse(files.get("apiarist.yaml")), "groups", "web"))
        .containsEntry("zone", 1)
        .containsKey("capacity");
  }

  /** Otherwise load would never make a task pending, or tasks would wait at the group's maximum. */
  @ParameterizedTest
  @MethodSource("everyPair")
  void needsEveryNodeOfItsGroupAtScaleMax(Project project) {
    double cpus =
        NextSteps.CPUS
            * (double)
                project.cluster().groups().stream()
                    .filter(it -> it.name().value().equals("web"))
                    .mapToInt(it -> it.max())
                    .sum();
    Object stack = parse(project.files().get("stack.yml"));

    double reserved = project.hasDatabase() && !project.isForProduction() ? 0.25 : 0;
    for (Object service : Json.objectAt(stack, "services").values()) {
      reserved +=
          Double.parseDouble(Json.textAt(service, "0", "deploy", "labels", "apiarist.scaleMax"))
              * Double.parseDouble(Json.textAt(reservations(stack, service), "", "cpus"));
    }

    double release = 0.5;
    assertThat(reserved).isGreaterThan(cpus - NextSteps.CPUS).isLessThanOrEqualTo(cpus - release);
  }

  private static Object reservations(Object stack, @Nullable Object service) {
    Map<String, ?> own = Json.objectAt(service, "deploy", "resources", "reservations");
    return own.isEmpty() ? Json.objectAt(stack, "x-deploy", "resources", "reservations") : own;
  }

  /** The sample with a database and a worker, and some other answers. */
  private static Project with(Map<Question, String> others) {
    Map<Question, String> answers = new EnumMap<>(Question.class);
    VALUES.forEach((question, values) -> answers.put(question, values.getFirst()));
    answers.put(Question.WORKER, "yes");
    answers.putAll(others);
    return new Project(answers, Application.SAMPLE);
  }

  /** Docker prints the variables' values, and each dollar sign once. */
  private static Object stackOfDocker(Project project, Path folder) {
    new NewFiles(folder).write(project.files());
    return parse(
        Command.run(Wait.QUICK.limit(), Map.of(), List.of("sh", "-ec", CHECK, folder.toString()))
            .required("the files"));
  }

  private static Object yaml(Path folder, String name) {
    return parse(Checkout.read(folder.resolve(name)));
  }

  private static Object parse(@Nullable String yaml) {
    return new Load(LoadSettings.builder().build()).loadFromString(Objects.requireNonNull(yaml));
  }
}
