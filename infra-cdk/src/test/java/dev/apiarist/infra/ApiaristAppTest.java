package dev.apiarist.infra;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.stack.Stacks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApiaristAppTest {
  @TempDir private Path directory;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private int run(Map<String, String> environment, String... arguments) {
    return ApiaristApp.run(
        List.of(arguments),
        environment,
        new PrintStream(out, true, StandardCharsets.UTF_8),
        new PrintStream(err, true, StandardCharsets.UTF_8));
  }

  private int synthesise(Path assembly, Path artifact) throws IOException {
    return synthesise(Stacks.GIVEN, assembly, artifact);
  }

  private int synthesise(String yaml, Path assembly, Path artifact) throws IOException {
    return run(
        Map.of(),
        "--config",
        config(yaml).toString(),
        "--out",
        assembly.toString(),
        "--artifact",
        artifact.toString());
  }

  private Path config(String yaml) throws IOException {
    return Files.writeString(directory.resolve("apiarist.yaml"), yaml);
  }

  @Nested
  class WithOptions {
    /** The launcher switches off the CDK's own validation, and sets this variable. */
    @Test
    @Tag("slow")
    void validatesTheTemplateAndNotesThat() throws IOException {
      Path notes = directory.resolve("validated");

      int status =
          run(
              Map.of("APIARIST_VALIDATED", notes.toString()),
              "--config",
              config(Stacks.GIVEN).toString(),
              "--out",
              directory.resolve("cdk.out").toString(),
              "--artifact",
              Stacks.artifact().toString());

      assertThat(status).as(err.toString(StandardCharsets.UTF_8)).isZero();
      assertThat(notes).isNotEmptyDirectory();
    }

    @Test
    void writesTheAssemblyAndPrintsTheTemplatesPath() throws IOException {
      Path assembly = directory.resolve("cdk.out");
      int status = synthesise(assembly, Stacks.artifact());

      Path template = assembly.resolve("Apiarist-guest.template.json");
      assertThat(err.toString(StandardCharsets.UTF_8)).isEmpty();
      assertThat(status).isZero();
      assertThat(out.toString(StandardCharsets.UTF_8).strip()).isEqualTo(template.toString());
      assertThat(template).content().isEqualTo(Stacks.given().text());
      assertThat(assembly.resolve("manifest.json")).exists();
    }

    @Test
    @Tag("slow")
    void warnsOfTrustPoliciesAboveTheDefaultQuota() throws IOException {
      List<String> groups = IntStream.range(0, 24).mapToObj("team-group-%02d"::formatted).toList();
      String yaml =
          """
          cluster: shop-production
          groups: {%s: {max: 2}}
          roles: {all: {}, most: {groups: %s}, own: {arn: "arn:aws:iam::123456789012:role/own"}}
          """
              .formatted(String.join(": {max: 2}, ", groups), groups.subList(0, 23));

      assertThat(synthesise(yaml, directory.resolve("cdk.out"), Stacks.artifact())).isZero();
      assertThat(err.toString(StandardCharsets.UTF_8))
          .hasLineCount(2)
          .contains(
              "Warning: roles.all: its trust policy has about 2081 characters",
              "Warning: roles: the output RoleTrustPolicy has about 2081 characters");
    }

    @Test
    void includesTheFunctionsArtifactAsAnAsset() throws IOException {
      Path assembly = directory.resolve("cdk.out");
      synthesise(assembly, Stacks.artifact());

      String key =
          String.valueOf(Stacks.given().function("apiarist-guest-enroll").at("Code", "S3Key"));
      assertThat(assembly.resolve("asset." + key)).content().isEqualTo("functions");
    }
  }

  @Nested
  class WithTheCdkCli {
    @Test
    void readsTheOutputFromTheEnvironmentAndOptionsFromTheContext() throws IOException {
      Path assembly = directory.resolve("cli.out");
      String context =
          "{\"config\":\"%s\",\"artifact\":\"%s\",\"aws:cdk:enable-path-metadata\":true}"
              .formatted(config(Stacks.GIVEN), Stacks.artifact());

      int status = run(Map.of("CDK_OUTDIR", assembly.toString(), "CDK_CONTEXT_JSON", context));

      assertThat(status).isZero();
      assertThat(assembly.resolve("Apiarist-guest.template.json")).exists();
    }

    @Test
    void isStartedByCdkJsonWithTheCompiledClasses() throws IOException {
      String cdk = Files.readString(Path.of("..", "cdk.json"));
      assertThat(cdk)
          .contains("infra-cdk/target/classes:$(cat infra-cdk/target/classpath)")
          .contains(ApiaristApp.class.getName());
    }
  }

  @Nested
  class WithInvalidInput {
    @Test
    void reportsAnInvalidConfiguration() throws IOException {
      int status = run(Map.of(), "--config", config("cluster: Hive").toString());
      assertThat(status).isEqualTo(1);
      assertThat(err.toString(StandardCharsets.UTF_8))
          .startsWith("apiarist.yaml:1: cluster: Hive: is not a name");
      assertThat(out.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @Test
    void reportsWhichSettingsToShortenWhenTheFunctionsEnvironmentIsTooLarge() throws IOException {
      String topic = "'arn:aws:sns:eu-west-1:123456789012:" + "t".repeat(250) + "'";
      String yaml =
          "{cluster: hive, groups: {web: {max: 1, capacity: {priority: 1}}}, webhook: {snsTopics: ["
              + String.join(", ", Collections.nCopies(10, topic))
              + "]}, labels: {prefixes: ["
              + String.join(", ", Collections.nCopies(20, "p".repeat(40)))
              + "]}}";

      assertThat(synthesise(yaml, directory.resolve("cdk.out"), Stacks.artifact())).isEqualTo(1);
      assertThat(err.toString(StandardCharsets.UTF_8))
          .matches(
              "the environment variables of the function webhook have about \\d{4} bytes, but"
                  + " Lambda allows 4096: shorten webhook.snsTopics or labels.prefixes\\R");
    }

    @Test
    @Tag("slow")
    void reportsAClusterThatIsTooLargeForOneStack() throws IOException {
      String tags =
          IntStream.range(0, 40)
              .mapToObj(tag -> "t%0100d: %s".formatted(tag, "v".repeat(250)))
              .collect(Collectors.joining(", ", "tags: {", "}"));
      String groups =
          IntStream.range(0, 30)
              .mapToObj(
                  group ->
                      "g%d: {max: 1, scaling: {pendingTasks: 1, reservedAbove: 80%%, reservedBelow: 30%%}, %s}"
                          .formatted(group, tags))
              .collect(Collectors.joining(", "));

      assertThat(
              synthesise(
                  "{cluster: hive, groups: {" + groups + "}}",
                  directory.resolve("cdk.out"),
                  Stacks.artifact()))
          .isEqualTo(1);
      assertThat(err.toString(StandardCharsets.UTF_8))
          .matches(
              "the cluster is too large for one CloudFormation stack: its template has"
                  + " 1,\\d{3},\\d{3} bytes and \\d{3} resources, but at most 1,000,000 and 500 are"
                  + " possible\\..*\\R");
    }

    @Test
    void reportsAMissingArtifact() throws IOException {
      int status = synthesise(directory.resolve("cdk.out"), Path.of("no-such.jar"));
      assertThat(status).isEqualTo(1);
      assertThat(err.toString(StandardCharsets.UTF_8))
          .startsWith("no-such.jar: the functions' artifact does not exist: build it");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--wrong", "--config", "config"})
    void listsTheValidOptions(String option) {
      assertThat(run(Map.of(), option)).isEqualTo(1);
      assertThat(err.toString(StandardCharsets.UTF_8))
          .isEqualToIgnoringNewLines(
              option + ": expected [--config file] [--out directory] [--artifact file]");
    }
  }
}
