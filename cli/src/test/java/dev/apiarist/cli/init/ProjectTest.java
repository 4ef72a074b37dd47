package dev.apiarist.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.preflight.MonthlyCost;
import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.ec2.InstanceTypes;
import dev.apiarist.local.ec2.Machines;
import dev.apiarist.program.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Lets the programs that read the files judge them, for every pair of answers. */
@Tag("slow")
class ProjectTest {
  /** Without quotes, YAML would not read some of these as text. */
  private static final Map<Question, List<String>> VALUES =
      new EnumMap<>(
          Map.ofEntries(
              Map.entry(Question.NAME, List.of("my-shop", "null")),
              Map.entry(Question.SIZE, List.of("production", "small")),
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
              Map.entry(Question.WORKER, List.of("", "yes"))));

  private static final String CHECK =
      """
      cd "$0"
      IMAGE=a DATA_ZONE=b QUEUE_URL=c AWS_REGION=d docker stack config --compose-file stack.yml
      shellcheck --external-sources deploy/*.sh >&2
      python3 -m py_compile hello.py
      """;

  /** The numbers of two questions differ in one of four bits, and agree in the fifth. */
  static Stream<Project> everyPair() {
    return IntStream.range(0, 10)
        .mapToObj(
            row -> {
              Map<Question, String> answers = new EnumMap<>(Question.class);
              VALUES.forEach(
                  (question, values) ->
                      answers.put(question, values.get(((answers.size() >> (row / 2)) + row) % 2)));
              return new Project(answers, false);
            });
  }

  @ParameterizedTest
  @MethodSource("everyPair")
  void writesValidFiles(Project project, @TempDir Path folder) {
    assertThat(project.answers()).containsOnlyKeys(Question.values());
    new NewFiles(folder).write(project.files());

    Command.run(Duration.ofMinutes(1), Map.of(), List.of("sh", "-ec", CHECK, folder.toString()))
        .required("the files");

    assertThat(project.cluster().cluster().value()).isEqualTo(project.get(Question.NAME));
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
                yaml(folder, "deploy/aws.yml"),
                "Resources",
                "Images",
                "Properties",
                "RepositoryName"))
        .isEqualTo(project.get(Question.NAME));
  }

  /** Otherwise load would never make a task pending, or tasks would wait at the group's maximum. */
  @ParameterizedTest
  @MethodSource("everyPair")
  void needsEveryNodeOfItsGroupAtScaleMax(Project project, @TempDir Path folder) {
    new NewFiles(folder).write(project.files());
    Object cluster = yaml(folder, "apiarist.yaml");
    double cpus = NextSteps.CPUS * (double) Json.longAt(cluster, 0, "groups", "web", "max");
    Object stack = yaml(folder, "stack.yml");

    String shared = Json.textAt(stack, "", "x-deploy", "resources", "reservations", "cpus");
    double reserved = 0;
    for (Object service : Json.objectAt(stack, "services").values()) {
      Object deploy = Json.at(service, "deploy");
      reserved +=
          Double.parseDouble(Json.textAt(deploy, "0", "labels", "apiarist.scaleMax"))
              * Double.parseDouble(
                  Json.textAt(deploy, shared, "resources", "reservations", "cpus"));
    }

    double release = 0.5;
    assertThat(reserved).isGreaterThan(cpus - NextSteps.CPUS).isLessThanOrEqualTo(cpus - release);
  }

  private static Object yaml(Path folder, String name) {
    return new Load(LoadSettings.builder().build())
        .loadFromString(Checkout.read(folder.resolve(name)));
  }
}
