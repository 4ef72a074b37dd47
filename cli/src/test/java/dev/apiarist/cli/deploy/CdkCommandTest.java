package dev.apiarist.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.infra.ApiaristApp;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.cloudformation.CloudAssembly;
import dev.apiarist.node.OutOfDateNodes;
import dev.apiarist.program.Command;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Runs the commands with programs that only record how they were started. */
class CdkCommandTest {
  private static final String BEES = "{cluster: bees, notify: none, groups: {web: {max: 1}}}";

  @TempDir private Path folder;
  @TempDir private Path release;
  private final List<List<String>> started = new ArrayList<>();
  private final List<Redirect> targets = new ArrayList<>();
  private final List<String> synthesised = new ArrayList<>();
  private final StringWriter output = new StringWriter();
  private final StringWriter errors = new StringWriter();
  @AutoClose private final FakeAccount account = new FakeAccount();
  private Path out = Path.of("");
  private String config = "";
  private String template = "{}";
  private Consumer<List<String>> app = arguments -> writeAssembly();
  private IntSupplier cdkCommand = this::succeed;
  private final Map<String, String> variables = new HashMap<>();
  private boolean hasTerminal;

  @BeforeEach
  void createCheckout() throws IOException {
    account.shell.put("HOME", folder.toString());
    Checkout.writePrivately(
        folder.resolve(".aws/credentials"),
        "[me]\naws_access_key_id = mine\naws_secret_access_key = secret\n");
    config = Files.writeString(folder.resolve("my.yaml"), BEES).toString();
    Files.writeString(release.resolve("apiarist.yaml"), BEES.replace("bees", "demo"));
  }

  private final class RecordingPrograms implements Cdk.Programs {
    @Override
    public int run(Map<String, String> environment, List<String> program, Redirect target) {
      targets.add(target);
      started.add(program);
      if (!program.contains(ApiaristApp.class.getName())) {
        variables.putAll(environment);
        return cdkCommand.getAsInt();
      }
      int option = program.indexOf("--out");
      out = folder.resolve(option < 0 ? "cdk.out" : program.get(option + 1));
      synthesised.add(Checkout.read(Path.of(program.get(program.indexOf("--config") + 1))));
      app.accept(program);
      return 0;
    }

    @Override
    public boolean hasTerminal() {
      return hasTerminal;
    }
  }

  private int succeed() {
    if (started.getLast().contains("destroy")) {
      account.deleteStack();
    }
    return 0;
  }

  private int run(String region, String command, String... arguments) throws Exception {
    Cdk cdk = new Cdk(account.aws(region), new RecordingPrograms());
    Callable<Integer> user =
        command.equals("bootstrap")
            ? new BootstrapCommand(cdk)
            : new CdkCommand(command, new Checkout(release), folder, cdk);
    new CommandLine(user)
        .setOut(new PrintWriter(output))
        .setErr(new PrintWriter(errors))
        .parseArgs(arguments);
    return user.call();
  }

  private void writeAssembly() {
    Checkout.writePrivately(out.resolve("bees.json"), template);
    Checkout.writePrivately(
        out.resolve("manifest.json"),
        """
        {"artifacts": {"Apiarist-bees": {"type": "aws:cloudformation:stack",
          "environment": "aws://unknown-account/unknown-region",
          "properties": {"templateFile": "bees.json", "stackName": "Apiarist-bees"}}}}
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"deploy", "diff", "destroy"})
  void keepsTheLogicalIdsOfAClusterThatWasMadeFromTheTemplate(String command) throws Exception {
    account.add(
        "AWS::Lambda::Permission",
        "FunctionsAlarmsFunctionAllowInvokeApiaristAlarmsTopic504DDC3B",
        "p",
        "CREATE_COMPLETE");

    run("eu-west-1", command, "-c", "config=" + config);

    assertThat(started).hasSize(2);
    assertThat(started.getFirst()).endsWith("--id", "Apiarist");
    assertThat(started.getLast()).containsSequence("--no-notices", "Apiarist");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                           | notify: {email: ops@example.com}
          notify: {eventBus: default, kinds: [join]},  | let notify.kinds include alarm
          """)
  void createsNoClusterWhoseAlarmsReachNobody(String notify, String line) throws Exception {
    Files.writeString(Path.of(config), BEES.replace("notify: none,", notify));

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> run("eu-west-1", "deploy", "--config", config, "--skip-preflight"))
        .withMessageContainingAll("alarms would reach nobody", line);
    assertThat(started).isEmpty();
  }

  @Test
  void asksTheCdkForLinesInPlaceOfItsBarUnlessTheUserChooses() throws Exception {
    run("eu-west-1", "deploy", "--config", config);
    assertThat(started.getLast()).contains("--progress=events");

    run("eu-west-1", "deploy", "--config", config, "--progress", "bar");
    assertThat(started.getLast()).endsWith("Apiarist-bees", "--progress", "bar");
  }

  @Test
  void destroysNothingOnAwsWhenTheUserMeansTheLocalCloud() throws Exception {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> run("eu-west-1", "destroy", "--config", config, "--local"))
        .withMessageContaining("./apiarist down");
    assertThat(started).isEmpty();

    account.createStack();
    run("eu-west-1", "destroy", "--config", config, "--aws");

    assertThat(started.getLast()).contains("destroy").doesNotContain("--aws");
  }

  @ParameterizedTest
  @CsvSource({"InvalidInput, false", "AccessDenied, true"})
  void asksForAutoScalingsRoleBeforeItCreatesACluster(String answer, boolean warns)
      throws Exception {
    account.server.fail("CreateServiceLinkedRole", answer, "no");
    cdkCommand =
        () -> {
          assertThat(account.server.calls())
              .anyMatch(it -> it.text().contains("AWSServiceName=autoscaling.amazonaws.com"));
          return 0;
        };

    assertThat(run("eu-west-1", "deploy", "--config", config, "--skip-preflight")).isZero();

    assertThat(errors.toString().contains("service-linked role")).isEqualTo(warns);
  }

  @Test
  void removesNothingWhileARoleHasTheDeployPolicy() throws Exception {
    account.add("AWS::IAM::ManagedPolicy", "DeployPolicy1", "arn:deploy", "CREATE_COMPLETE");
    String roles =
        "<R><ListEntitiesForPolicyResult><PolicyRoles><member><RoleName>github.bees.shop</RoleName></member></PolicyRoles></ListEntitiesForPolicyResult></R>";
    account.server.on("ListEntitiesForPolicy", _ -> HttpAnswer.text(200, "text/xml", roles));

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> run("eu-west-1", "destroy", "--config", config))
        .withMessageContainingAll("github.bees.shop", "DESTINATION --remove");
    assertThat(started).noneMatch(it -> it.contains("destroy"));
  }

  @Test
  void looksForOwnManagersInTheAccountThatItDestroysIn() throws IOException {
    account.createStack();
    Files.writeString(
        Path.of(config),
        """
        cluster: bees
        network: {vpcId: vpc-0123456789abcdef0, zones: [eu-west-1a, eu-west-1b], subnets: [subnet-0aaaaaaaaaaaaaaaa, subnet-0bbbbbbbbbbbbbbbb]}
        swarm: {join: [10.0.1.11]}
        groups: {web: {max: 1}}
        """);

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> run("eu-west-1", "destroy", "--config", config))
        .withMessageContaining("there is no cluster bees in ");
    assertThat(started).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"deploy, --express", "destroy, --express", "destroy, --app"})
  void refusesUnsafeOptionsOfTheCdk(String command, String option) {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> run("eu-west-1", command, "--config", config, option))
        .withMessageStartingWith("remove " + option);
    assertThat(started).isEmpty();
  }

  @Test
  void refusesTwoConfigurations() {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> run("eu-west-1", "deploy", "--config", config, "-c", "config=other.yaml"))
        .withMessageContaining("name different files");
    assertThat(started).isEmpty();
  }

  @Test
  void deploysNothingWhenTheExistingClusterCannotBeRead() {
    account.server.fail("ListStackResources", "ExpiredToken", "the token has expired");

    assertThatExceptionOfType(DependencyException.class)
        .isThrownBy(() -> run("eu-west-1", "deploy", "--config", config))
        .withMessageEndingWith("the token has expired");
    assertThat(started).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"deploy", "diff"})
  void fitsTheStackToANewAccount(String command) throws Exception {
    account.unreservedConcurrency(10);

    run("eu-west-1", command, "--config", config);

    assertThat(started.getFirst()).endsWith("--concurrency", "0");
    assertThat(errors.toString()).contains("The webhook reserves no concurrent Lambda runs");
  }

  @Test
  @Tag("slow")
  void recognisesTheWebhookAndTheSizesOfARealTemplate() throws Exception {
    // The functions are not packaged before the unit tests, and the template needs only a file.
    Checkout.writePrivately(new Checkout(release).functionArtifact(), "");
    app =
        program -> {
          Command.run(Duration.ofMinutes(5), Map.of("CDK_VALIDATION", "false"), program)
              .required("cannot synthesise");
          template = Json.write(CloudAssembly.read(out).template());
        };
    Files.writeString(Path.of(config), BEES.replace("max: 1", "max: 1, sizes: any"));
    account.unreservedConcurrency(10);
    account.offer(List.of("t4g.small", "t4g.medium", "m6g.large", "m7g.large", "c6g.xlarge"));

    run("eu-west-1", "deploy", "--config", config);

    Map<String, @Nullable Object> deployed = Json.parseObject(template);
    assertThat(Json.write(deployed))
        .contains("[{\"InstanceType\":\"m7g.large\"},{\"InstanceType\":\"m6g.large\"}]")
        .contains("[{\"InstanceType\":\"c6g.xlarge\"}]")
        .doesNotContain("ReservedConcurrentExecutions", "apiarist-bees-web.8x64");

    Json.objectAt(deployed, "Resources")
        .forEach(
            (id, resource) -> {
              String function = Json.textAt(resource, id, "Properties", "FunctionName");
              String name = Json.textAt(resource, function, "Properties", "AutoScalingGroupName");
              account.add(Json.textAt(resource, "", "Type"), id, name, "CREATE_COMPLETE");
            });
    account.server.answer(FakeAccount.WEBHOOK_CONCURRENCY, "{\"ReservedConcurrentExecutions\": 5}");
    account.status("CREATE_COMPLETE");
    account.server.answer("POST /", "{\"Parameters\": [], \"Items\": []}");
    account.offer(List.of("m6g.large"));
    app = _ -> writeAssembly();
    started.clear();

    run("eu-west-1", "deploy", "--config", config, "--yes");

    assertThat(started.getFirst()).doesNotContain("--concurrency");
    assertThat(Json.objectAt(Json.parse(started.getFirst().getLast()), "web"))
        .containsOnlyKeys("2x8", "4x8");
  }

  @Test
  void readsTheAccountAndRegionThatTheCdkUses() throws Exception {
    run("eu-west-1", "deploy", "--config", config, "--profile=me", "--region", "eu-north-1");

    assertThat(account.server.signers())
        .contains("mine/eu-north-1/cloudformation", "mine/us-east-1/freetier")
        .allMatch(call -> call.matches("mine/(eu-north-1/.*|.*/(pricing|freetier|iam))"));
  }

  @Test
  void deploysNothingAfterAProblemUnlessThePreflightIsSkipped() throws Exception {
    account.server.answer("DescribeSubnets", "{\"Subnets\": []}");
    account.server.answer("DescribeAvailabilityZones", "{\"AvailabilityZones\": [{}, {}]}");

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> run("us-west-1", "deploy", "--config", config))
        .withMessageEndingWith("add --skip-preflight");
    assertThat(errors.toString()).contains("only 2 zones in us-west-1, but network.zones is 3");
    assertThat(started).isEmpty();

    assertThat(run("us-west-1", "deploy", "--config", config, "--skip-preflight")).isZero();
    assertThat(started.getLast()).contains("deploy").doesNotContain("--skip-preflight");
  }

  @ParameterizedTest
  @ValueSource(strings = {"deploy", "diff"})
  void acceptEverySpellingOfTheConfigurationOption(String command) throws Exception {
    for (List<String> spelling :
        List.of(
            List.of("--config", config),
            List.of("--config=" + config),
            List.of("-c", "config=" + config),
            List.of("--context", "config=" + config),
            List.of("--context=config=" + config))) {
      started.clear();
      List<String> arguments = new ArrayList<>(List.of("--profile", "me"));
      arguments.addAll(spelling);
      arguments.addAll(List.of("-c", "artifact=x", "--require-approval=never"));

      assertThat(run("eu-west-1", command, arguments.toArray(String[]::new))).isZero();

      assertThat(started).hasSize(2);
      assertThat(synthesised).containsOnly(BEES);
      assertThat(started.getFirst()).containsSequence("--out", out.toString());
      assertThat(started.getLast())
          .startsWith("npx", "--yes")
          .containsSequence(command, "--app", out.toString())
          .endsWith("--profile", "me", "--require-approval=never");
    }
  }

  @Test
  void onlySynthPrintsThePathOfTheTemplate() throws Exception {
    run("", "synth", "--config", config);
    run("eu-west-1", "diff", "--config", config);

    assertThat(targets).containsExactly(Redirect.INHERIT, Redirect.DISCARD, Redirect.INHERIT);
  }

  @Test
  void synthPassesItsOptionsToTheApp() throws Exception {
    run("", "synth", "--config", config, "--out", "o", "--artifact", "a.zip");

    assertThat(started).hasSize(1);
    assertThat(started.getFirst()).endsWith("--out", "o", "--artifact", "a.zip");
  }

  @Nested
  class ANewNodeScript {
    private String beforeTheCdk = "";

    private void deployOver(String output, String value, String autoUpgrade) throws Exception {
      account.add("AWS::Logs::LogGroup", "Logs", "logs", "CREATE_COMPLETE");
      account.server.answer(
          "DescribeStacks",
          """
          {"Stacks": [{"Outputs": [{"OutputKey": "%s", "OutputValue": "%s"}]}]}"""
              .formatted(output, value));
      deploy(autoUpgrade);
    }

    private void deploy(String autoUpgrade) throws Exception {
      Files.writeString(
          Path.of(config),
          BEES.replace("groups:", "capacity: {autoUpgrade: %s}, groups:".formatted(autoUpgrade)));
      cdkCommand =
          () -> {
            beforeTheCdk = errors.toString();
            return 0;
          };
      assertThat(run("eu-west-1", "deploy", "--config", config, "--skip-preflight")).isZero();
    }

    @Test
    void isAnnouncedBeforeAnAutomaticUpgradeReplacesEveryNode() throws Exception {
      deployOver("Version", "0.6.0", "on");

      assertThat(beforeTheCdk).contains("will replace every node", "capacity.autoUpgrade: off");
    }

    @Test
    void needsACommandWithoutAutomaticUpgrades() throws Exception {
      deployOver("Version", "0.6.0", "off");

      assertThat(beforeTheCdk).contains("./apiarist upgrade bees").doesNotContain("will replace");
    }

    @Test
    void isAdvisedInTheRegionOfTheDeployment() throws Exception {
      deployOver("Version", "0.6.0", "off");

      run("", "deploy", "--config", config, "--skip-preflight", "--region=us-east-2");

      assertThat(beforeTheCdk).contains("./apiarist upgrade bees --region us-east-2");
    }

    @Test
    void isNotAnnouncedAgain() throws Exception {
      deployOver("NodeScriptVersion", "" + OutOfDateNodes.OLDEST_CURRENT_VERSION, "on");

      assertThat(errors.toString()).doesNotContain("out of date");
    }

    @Test
    void doesNotConcernANewCluster() throws Exception {
      deploy("on");

      assertThat(errors.toString()).doesNotContain("out of date");
    }
  }

  @Nested
  class ChoosingTheFile {
    @ParameterizedTest
    @ValueSource(strings = {"synth", "diff", "deploy", "destroy"})
    void usesThatOfTheCurrentFolderAndPrintsItsPath(String command) throws Exception {
      account.createStack();
      Path file = Files.move(Path.of(config), folder.resolve("apiarist.yaml"));

      run("eu-west-1", command);

      assertThat(synthesised).containsExactly(BEES);
      assertThat(errors.toString())
          .startsWith(
              (command.equals("synth") ? "Using" : "On AWS, using")
                  + " the cluster bees of "
                  + file
                  + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy", "destroy"})
    void neverFallsBackToTheDemoToChangeAnAccount(String command) {
      assertThatExceptionOfType(CommandException.class)
          .isThrownBy(() -> run("eu-west-1", command))
          .withMessageEndingWith("For the demo cluster: --config %s/apiarist.yaml", release);
      assertThat(started).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"synth", "diff"})
    void saysThatItFallsBackToTheDemo(String command) throws Exception {
      assertThat(run("eu-west-1", command)).isZero();
      assertThat(errors.toString()).contains("cluster demo", "the current folder has no");
    }

    @Test
    void deploysTheDemoFromApiaristsOwnFolder() throws Exception {
      folder = release;

      assertThat(run("eu-west-1", "deploy")).isZero();
    }

    @Test
    void deploysTheUsersClusterInApiaristsFileFromAnyFolder() throws Exception {
      Files.writeString(release.resolve("apiarist.yaml"), BEES);

      assertThat(run("eu-west-1", "deploy")).isZero();
      assertThat(errors.toString()).contains("cluster bees of " + release);
    }

    @Test
    void readsAPipeOnce() throws Exception {
      account.createStack();
      String pipe = folder.resolve("pipe").toString();
      assertThat(new ProcessBuilder("mkfifo", pipe).start().waitFor()).isZero();
      Process writer = new ProcessBuilder("cp", config, pipe).start();
      try {
        assertThat(run("eu-west-1", "destroy", "--config", pipe)).isZero();
      } finally {
        writer.destroy();
      }

      assertThat(synthesised).containsExactly(BEES);
    }
  }

  @Test
  void reportsAMissingConfiguration() {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> run("", "destroy", "--config", "no.yaml"))
        .withMessage("there is no configuration no.yaml");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bootstrap", "deploy"})
  void createsNothingInRegionsWithoutFunctionUrls(String command) {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> run("eu-central-2", command, "--config", config, "--skip-preflight"))
        .withMessageContaining("no Lambda Function URLs in eu-central-2");
    assertThat(started).isEmpty();
  }

  @Test
  void namesSuchARegionTogetherWithTheOtherFindings() {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> run("eu-central-2", "deploy", "--config", config));
    assertThat(errors.toString())
        .contains("Problem: AWS offers no Lambda Function URLs", "Not checked");
  }

  @Test
  void bootstrapUsesAnAppWithoutAnAccount() throws Exception {
    run("eu-central-2", "bootstrap", "aws://123456789012/eu-west-1", "--profile", "me");

    List<String> bootstrap = started.getFirst();
    assertThat(bootstrap)
        .contains("bootstrap")
        .endsWith("aws://123456789012/eu-west-1", "--profile", "me");
    Path assembly = Path.of(bootstrap.get(bootstrap.indexOf("--app") + 1));
    assertThat(assembly.resolve("manifest.json")).content().contains("aws://unknown-account");
  }

  @Test
  void bootstrapNeedsARegion() throws Exception {
    // Without a region, the SDK would ask the metadata service.
    System.setProperty("aws.disableEc2Metadata", "true");
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> run("", "bootstrap"))
        .withMessageStartingWith("no AWS region is set");
    assertThat(started).isEmpty();

    assertThat(run("", "bootstrap", "--region", "eu-west-1")).isZero();
    assertThat(run("", "bootstrap", "123456789012/eu-west-1")).isZero();
    assertThat(run("", "bootstrap", "--show-template")).isZero();
  }

  @Test
  void switchesOffTheCdksTelemetryAndVersionCheck() throws Exception {
    run("eu-west-1", "bootstrap");

    assertThat(variables).containsKeys("CDK_DISABLE_CLI_TELEMETRY", "CDK_DISABLE_VERSION_CHECK");
  }

  @ParameterizedTest
  @CsvSource({"deploy, --require-approval=never", "destroy, --force"})
  void saysHowToConfirmWithoutATerminal(String command, String option) throws Exception {
    account.createStack();
    cdkCommand = () -> 1;
    run("eu-west-1", command, "--config", config, option);
    hasTerminal = true;
    run("eu-west-1", command, "--config", config);
    assertThat(errors.toString()).doesNotContain(option);

    hasTerminal = false;
    run("eu-west-1", command, "--config", config);

    assertThat(errors.toString()).endsWith("add " + option + "\n");
  }

  @Test
  void watchesWithTheCdksLookupRole() throws Exception {
    account.identify();
    List<String> roles = new ArrayList<>();
    account.server.answer(
        "AssumeRole",
        request -> {
          roles.add(request.getOrDefault("RoleArn", ""));
          return """
          {"Credentials": {"AccessKeyId": "lookup", "SecretAccessKey": "s", "SessionToken": "t"}}
          """;
        });
    cdkCommand =
        () -> {
          account.server.calls().clear();
          return 1;
        };

    run(
        "eu-west-1",
        "deploy",
        "--config",
        config,
        "--skip-preflight",
        "-c",
        "@aws-cdk/core:bootstrapQualifier=own");

    assertThat(roles)
        .containsExactly(
            "arn:aws:iam::123456789012:role/cdk-own-lookup-role-123456789012-eu-west-1");
    assertThat(account.server.signers()).containsOnly("lookup/eu-west-1/cloudformation");
  }

  @Nested
  class ChoosingTheStack {
    @BeforeEach
    void createCluster() {
      account.identify();
      account.add("AWS::S3::Bucket", "FunctionsBackupsA1", "saved", "CREATE_COMPLETE");
      account.add("AWS::KMS::Key", "FunctionsSecretsKeyB2", "key-1", "CREATE_COMPLETE");
    }

    private int type(String command, String words) throws Exception {
      List<String> arguments = new ArrayList<>(List.of("--config", config));
      arguments.addAll(List.of(words.split(" ", -1)));
      return run("eu-west-1", command, arguments.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          "bees",
          "Apiarist-bees",
          "Apiarist",
          "Apiarist-*",
          "**",
          "--all",
          "--all=true",
          "--all true"
        })
    void namesItToTheCdk(String selection) throws Exception {
      assertThat(type("destroy", "--force " + selection)).isZero();

      assertThat(started.getLast()).endsWith("--no-notices", "Apiarist-bees", "--force");
      assertThat(errors.toString()).contains("Account 123456789012 in eu-west-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy", "diff", "destroy"})
    void bindsTheCdkToTheAccountAndRegionThatItPrints(String command) throws Exception {
      List<String> manifests = new ArrayList<>();
      cdkCommand =
          () -> {
            manifests.add(Checkout.read(out.resolve("manifest.json")));
            return succeed();
          };

      type(command, "--skip-preflight --region eu-north-1");

      assertThat(errors.toString()).contains("Account 123456789012 in eu-north-1");
      assertThat(manifests).singleElement().asString().contains("aws://123456789012/eu-north-1");
    }

    @Test
    void followsTheIdInTheContext() throws Exception {
      type("diff", "Mine -c id=Mine");

      assertThat(started.getLast()).endsWith("--no-notices", "Mine");
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          "--change-set-name bees",
          "--require-approval never",
          "--roleArn x",
          "-O out.json",
          "--rollback false",
          "--tags a=b -t c=d",
          "--concurrency 2"
        })
    void takesNoValueOfAnOptionForAName(String options) throws Exception {
      type("deploy", "--skip-preflight " + options);

      assertThat(started.getLast()).endsWith(options.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({
      "destroy, wasps",
      "destroy, --force wasps",
      "destroy, bees wasps",
      "deploy, --profile=me Apiarist-wasps",
      "diff, *wasps"
    })
    void refusesAnotherName(String command, String words) {
      assertThatExceptionOfType(CommandException.class)
          .isThrownBy(() -> type(command, words))
          .withMessageContainingAll("describes the cluster bees, not ", "wasps");
      assertThat(started).isEmpty();
    }

    @Test
    void givesEachCommandItsOwnAssemblyAndDeletesIt() throws Exception {
      type("diff", "bees");
      Path first = out;
      type("diff", "bees");

      assertThat(out).isNotEqualTo(first).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy", "diff"})
    void leavesTheTemplateInCdkOutButGivesTheCdkItsOwn(String command) throws Exception {
      Path kept = folder.resolve("cdk.out/bees.json");
      Checkout.writePrivately(kept, "stale");

      type(command, "bees");

      assertThat(kept).hasContent(template);
      assertThat(started.getLast()).noneMatch(it -> it.contains("cdk.out"));
    }

    @ParameterizedTest
    @CsvSource({"Apiarist-bees, bees.json", "Apiarist-prod, old.json"})
    void replacesOnlyAManifestOfTheSameStack(String stack, String named) throws Exception {
      Path manifest = folder.resolve("cdk.out/manifest.json");
      Checkout.writePrivately(folder.resolve("cdk.out/old.json"), "{}");
      Checkout.writePrivately(
          manifest,
          """
          {"artifacts": {"%s": {"type": "aws:cloudformation:stack",
            "properties": {"templateFile": "old.json"}}}}
          """
              .formatted(stack));

      type("diff", "bees");

      assertThat(manifest).content().contains(stack, named);
      assertThat(folder.resolve("cdk.out/bees.json")).hasContent(template);
    }

    @ParameterizedTest
    @ValueSource(strings = {"synth", "deploy", "diff"})
    void keepsCdkOutOutOfGit(String command) throws Exception {
      type(command, "bees");

      assertThat(folder.resolve("cdk.out/.gitignore")).hasContent("*");
    }

    @Test
    void deploysEvenIfCdkOutCannotBeWritten() throws Exception {
      Files.writeString(folder.resolve("cdk.out"), "not a folder");

      type("deploy", "bees");

      assertThat(started.getLast()).contains("deploy");
      assertThat(errors.toString()).contains("The template was not saved in");
    }

    @Test
    void destroysNothingInARegionWithoutIt() {
      account.deleteStack();

      assertThatExceptionOfType(CommandException.class)
          .isThrownBy(() -> type("destroy", "--region eu-north-1"))
          .withMessageStartingWith("there is no cluster bees in eu-north-1");
      assertThat(started).isEmpty();
    }

    @Test
    void advisesNoDeletionOfDataWhileItExists() {
      cdkCommand = () -> 0;

      assertThatExceptionOfType(CommandException.class)
          .isThrownBy(() -> type("destroy", "bees"))
          .withMessageEndingWith("still exists in eu-west-1");
      assertThat(output.toString()).isEmpty();
    }

    @Test
    void advisesNoDeletionOfDataWhileItMayExist() {
      cdkCommand =
          () -> {
            account.server.fail("ListStackResources", "ExpiredToken", "");
            return 0;
          };

      assertThatExceptionOfType(CommandException.class)
          .isThrownBy(() -> type("destroy", "bees"))
          .withMessageContainingAll("cannot check", "ExpiredToken");
      assertThat(output.toString()).isEmpty();
    }
  }

  @Nested
  class WhatStays {
    private static final String[] DELETION = {
      "aws s3 rb --force s3://saved",
      "schedule-key-deletion --key-id key-1",
      "FileSystems[?Name=='Apiarist-bees']",
      "Name=tag:apiarist:volumes,Values=bees",
      "aws ec2 delete-volume"
    };

    @BeforeEach
    void useStorage() {
      template =
          """
          {"Resources": {"Files": {"Type": "AWS::EFS::FileSystem"},
                         "Daily": {"Type": "AWS::DLM::LifecyclePolicy"}}}
          """;
    }

    private void addData(String bucket, String key, String files) {
      account.add("AWS::S3::Bucket", "FunctionsBackupsA1", "saved", bucket);
      account.add("AWS::KMS::Key", "FunctionsSecretsKeyB2", "key-1", key);
      account.add("AWS::EFS::FileSystem", "Files", "fs-1", files);
    }

    private String deployAndFail(Runnable cloudFormation) throws Exception {
      cdkCommand =
          () -> {
            cloudFormation.run();
            return 7;
          };
      assertThat(run("eu-west-1", "deploy", "--config", config)).isEqualTo(7);
      return output.toString();
    }

    @Test
    void isExplainedByDestroy() throws Exception {
      addData("CREATE_COMPLETE", "CREATE_COMPLETE", "CREATE_COMPLETE");

      run("eu-west-1", "destroy", "--config", config);

      assertThat(output.toString()).contains(DELETION);
    }

    @Test
    void excludesLocalVolumesOfAnUnknownVersionAsDestroySaysBeforeTheCdkAsks() throws Exception {
      account.createStack();
      cdkCommand =
          () -> {
            assertThat(errors.toString()).contains("all data in their local volumes");
            return succeed();
          };

      assertThat(run("eu-west-1", "destroy", "--config", config)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE_FAILED", "ROLLBACK_FAILED"})
    void isRemovedByCommandsThatFitNoOtherCluster(String status) throws Exception {
      account.status(status);
      addData("CREATE_COMPLETE", "CREATE_COMPLETE", "CREATE_COMPLETE");
      Path file = Files.move(Path.of(config), folder.resolve("my bees.yaml"));
      cdkCommand = () -> 1;

      run(
          "eu-west-1",
          "deploy",
          "--config=" + file,
          "-cid=A",
          "--profile=me",
          "--region=us-east-2");

      assertThat(output.toString()).contains("destroy bees --config '%s' -c id=A ".formatted(file));
      assertThat(output.toString().lines().filter(it -> it.matches("  (aws|./apiarist) .*")))
          .isNotEmpty()
          .allMatch(it -> it.endsWith(" --region us-east-2 --profile me"));
    }

    @Test
    void isListedAfterAFailedFirstDeployment() throws Exception {
      String text =
          deployAndFail(
              () -> {
                account.status("ROLLBACK_FAILED");
                addData("DELETE_FAILED", "CREATE_COMPLETE", "DELETE_SKIPPED");
                account.add("AWS::SQS::Queue", "Events", "gone", "DELETE_COMPLETE");
              });

      assertThat(text)
          .contains(
              "ROLLBACK_FAILED", "AWS::S3::Bucket saved (DELETE_FAILED)", "fs-1", "earlier cluster")
          .contains(DELETION)
          .doesNotContain("gone");
    }

    @Test
    void isCountedWithWhatHasFailedWithoutARollback() throws Exception {
      account.status("CREATE_FAILED");
      addData("CREATE_COMPLETE", "CREATE_COMPLETE", "CREATE_COMPLETE");
      account.add("AWS::AutoScaling::AutoScalingGroup", "Managers", "running", "CREATE_FAILED");
      account.add("AWS::SQS::Queue", "Events", "", "CREATE_FAILED");

      assertThat(deployAndFail(() -> {}))
          .contains("may cost money: 4.")
          .doesNotContain("AWS::", "aws s3");
    }

    @Test
    void followsTheCauseAndTheSavedEvents() throws Exception {
      String text =
          deployAndFail(
              () -> {
                account.status("ROLLBACK_COMPLETE");
                account.server.answer(
                    "DescribeStackEvents",
                    """
                    {"StackEvents": [{"Timestamp": "2999-01-01T00:00:01Z", "LogicalResourceId": "Vpc",
                      "ResourceStatus": "CREATE_FAILED", "ResourceStatusReason": "The maximum number of VPCs has been reached."},
                     {"Timestamp": "2999-01-01T00:00:00Z", "ResourceStatus": "CREATE_IN_PROGRESS"}]}
                    """);
              });

      assertThat(text)
          .containsSubsequence(
              "Vpc: The maximum",
              "network.vpcId",
              "saved in " + folder.resolve("cdk.out/failed-bees-"),
              "ROLLBACK_COMPLETE");
    }

    @Test
    void isNothingAfterACompleteRollback() throws Exception {
      String text =
          deployAndFail(
              () -> {
                account.status("ROLLBACK_COMPLETE");
                addData("DELETE_COMPLETE", "DELETE_COMPLETE", "DELETE_COMPLETE");
                account.add("Custom::ApiaristFunctionCheck", "Check", "c", "DELETE_SKIPPED");
              });

      assertThat(text).endsWith("All its resources are deleted.\n");
    }

    @ParameterizedTest
    @ValueSource(
        strings = {"CREATE_COMPLETE", "UPDATE_ROLLBACK_COMPLETE", "UPDATE_ROLLBACK_FAILED"})
    void isNeverTheDataOfARunningCluster(String status) throws Exception {
      addData("CREATE_COMPLETE", "CREATE_COMPLETE", "CREATE_COMPLETE");

      assertThat(deployAndFail(() -> account.status(status))).isEmpty();
    }

    @Test
    void isNotGuessedWhenTheStatusIsUnknown() throws Exception {
      addData("CREATE_COMPLETE", "CREATE_COMPLETE", "CREATE_COMPLETE");

      assertThat(deployAndFail(() -> account.server.fail("DescribeStacks", "AccessDenied", "")))
          .isEmpty();
      assertThat(errors.toString())
          .contains("Not checked: the stack's status. cloudformation DescribeStacks: AccessDenied");
    }

    @Test
    void includesTheFileSystemOfAFailedUpdate() throws Exception {
      account.add("AWS::S3::Bucket", "FunctionsBackupsA1", "saved", "CREATE_COMPLETE");

      assertThat(deployAndFail(() -> account.status("UPDATE_ROLLBACK_COMPLETE")))
          .contains("aws efs delete-file-system")
          .doesNotContain("saved", "delete-volume");
    }
  }

  @Test
  void checksTheMailAfterADeploymentWithoutFailingForIt() throws Exception {
    Files.writeString(
        Path.of(config),
        "{cluster: bees, groups: {web: {max: 1}}, notify: {email: a@example.com}}");

    assertThat(run("eu-west-1", "deploy", "--config", config, CdkCommand.SKIP_PREFLIGHT)).isZero();
    assertThat(output.toString()).contains("whether notify.email is confirmed");
  }
}
