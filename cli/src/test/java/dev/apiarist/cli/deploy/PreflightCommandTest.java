package dev.apiarist.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.init.InitCommand;
import dev.apiarist.infra.ApiaristApp;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.infra.stack.ResourceNames;
import dev.apiarist.json.Json;
import dev.apiarist.local.account.ImitatedAccount;
import dev.apiarist.local.account.ImitatedAccount.Trait;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.local.cloud.LocalCloudOptions;
import dev.apiarist.local.cloudformation.CloudAssembly;
import dev.apiarist.local.cloudformation.StackException;
import dev.apiarist.local.ec2.FakeMachines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Deploys to imitated accounts, before and after the fixes that {@code preflight} prints. */
@Tag("integration") // It needs the packaged functions.
class PreflightCommandTest {
  private static final String DEMO =
      "{cluster: demo, groups: {web: {min: 1, max: 1, instanceType: t3.medium}}}";
  private static final String OWN_VPC =
      DEMO.replace(
          "groups:",
          "network: {vpcId: vpc-0123456789abcdef0, subnets: [subnet-0aaaaaaaaaaaaaaaa, subnet-0bbbbbbbbbbbbbbbb]}, groups:");

  /** By the configuration and the app's options. */
  private static final Map<List<Object>, Path> ASSEMBLIES = new HashMap<>();

  @TempDir private static Path assemblies;
  @TempDir private Path folder;
  @AutoClose private ImitatedAccount account = new ImitatedAccount(Set.of());
  private Path file = Path.of("");

  @BeforeEach
  void nameTheFile() {
    file = folder.resolve("my.yaml");
  }

  private void given(String configuration, Trait... traits) throws IOException {
    Files.writeString(file, configuration);
    account.close();
    account = new ImitatedAccount(Set.of(traits));
  }

  private String preflight(int status, String... arguments) {
    StringWriter output = new StringWriter();
    int actual =
        new CommandLine(new PreflightCommand(new AwsAccess(account.shell())))
            .setOut(new PrintWriter(output))
            .setErr(new PrintWriter(new StringWriter()))
            .execute(
                Stream.concat(Stream.of("--config", file.toString()), Stream.of(arguments))
                    .toArray(String[]::new));
    assertThat(actual).as(output.toString()).isEqualTo(status);
    return output.toString();
  }

  /** Synthesises the stack with the defaults that {@code deploy} chooses for the account. */
  private Path assembly() {
    ClusterConfig config = ConfigReader.read(file);
    Account reader = new Account(new AwsAccess(account.shell()), _ -> {});
    List<String> options = new AccountDefaults(config, List.of(), reader, _ -> {}).options();
    Path out = assemblies.resolve("cdk" + ASSEMBLIES.size());
    return ASSEMBLIES.computeIfAbsent(
        List.of(config.settings(), options),
        _ -> {
          ApiaristApp.main(
              Stream.concat(
                      Stream.of("--config", file.toString(), "--out", out.toString()),
                      options.stream())
                  .toArray(String[]::new));
          return out;
        });
  }

  /** Also starts the stack's functions and groups in the local cloud, which takes seconds. */
  private void deploy() {
    try (LocalCloud cloud = start()) {
      assertThat(cloud.outputs()).containsKey("WebhookUrl");
    }
  }

  private LocalCloud start() {
    LocalCloudOptions options =
        new LocalCloudOptions(
            assembly(),
            "127.0.0.1",
            0,
            folder.resolve("state"),
            new FakeMachines(),
            Clock.systemUTC());
    return account.deploy(options);
  }

  /**
   * The deployment fails with some messages, and the account accepts it after the printed fixes.
   * Only two tests go on to start the stack, which is the same in every account.
   */
  private String assertFixes(int choice, String... refusals) throws IOException {
    String output = preflight(1);
    assertThatThrownBy(this::deploy)
        .isInstanceOf(StackException.class)
        .hasMessageContainingAll(refusals);

    new PrintedFixes(account, file).apply(output, choice);

    assertThat(preflight(0)).contains("Problems: 0.", "Not checked: 0.");
    assertThat(account.refusals(assembly())).isEmpty();
    return output;
  }

  @Test
  void namesAllProblemsOfAnAccountInOneRunAndThenCountsTheStackAsAvailable() throws IOException {
    given(DEMO, Trait.NEW, Trait.FREE_PLAN, Trait.TWO_ZONES, Trait.MISSING_TYPE);

    String output =
        assertFixes(0, "cdk-bootstrap", "vCPU limit", "Free Tier", "Fn::Select", "is not valid");
    deploy();

    assertThat(output)
        .contains("Problems: 5.", "instanceType: m7i-flex.large")
        .doesNotContain("t3a.medium");
    assertThat(preflight(0)).contains("Problems: 0. Warnings: 0. Not checked: 0.");
    Files.writeString(file, DEMO.replace("min: 1, max: 1", "min: 9, max: 9"));
    assertThat(preflight(0))
        .contains(
            "Warning: vCPUs of On-Demand Standard instances: the cluster needs 24, but your quota is 10.")
        .contains(
            "Warning: groups.web: us-east-1 has no instance type t3.medium.", "stack exists, so");
  }

  @Test
  void fixesANewAccount() throws IOException {
    given(DEMO, Trait.NEW);

    assertThat(assertFixes(0, "cdk-bootstrap", "vCPU limit"))
        .contains("Problems: 2.", "needs 8, but your quota is 5.", "The webhook reserves no");
  }

  private String smallClusterOfInit(String isNew) throws IOException {
    Path project = folder.resolve("demo");
    CommandLine apiarist =
        new CommandLine(CommandSpec.create()).addSubcommand(InitCommand.withFlags());
    apiarist.setOut(new PrintWriter(new StringWriter()));
    String line =
        "init %s --sample --region=us-east-1 --architecture=amd64 --mail=none --new-account=%s"
            .formatted(project, isNew);
    assertThat(apiarist.execute(line.split(" ", -1))).isZero();
    return Files.readString(project.resolve("apiarist.yaml"));
  }

  @Test
  void anOlderAccountRunsTheSmallClusterOfInit() throws IOException {
    given(smallClusterOfInit("no"));

    assertThat(preflight(0)).contains("Problems: 0.", "about $85 a month");
    deploy();
  }

  @Test
  void choosesTheGatewayWhereTheNatInstanceExceedsTheQuota() throws IOException {
    given(smallClusterOfInit("no"), Trait.NEW);

    assertThat(preflight(1)).contains("needs 6, but your quota is 5", "network: {nat: gateway}");
    assertThat(account.refusals(assembly())).anyMatch(it -> it.contains("vCPU limit"));
  }

  @Test
  void aNewAccountRunsTheVariantOfInitAfterItsBootstrap() throws IOException {
    given(smallClusterOfInit("yes"), Trait.NEW, Trait.FREE_PLAN, Trait.SMALL_FUNCTIONS);

    assertThat(assertFixes(0, "cdk-bootstrap")).contains("Problems: 1.");
  }

  @Test
  void fixesADomainThatPointsElsewhere() throws IOException {
    String ingress = "ingress: {group: web, domain: shop.example.com, zone: Z0123456789ABC}, ";
    given(DEMO.replace("groups:", ingress + "groups:"), Trait.USED_DOMAIN);

    assertThat(assertFixes(0, "shop.example.com but it already exists")).contains("Problems: 1.");
  }

  @Test
  void aNewAccountWithFixedPoliciesStartsTwoNodesAndRefusesASixthCpu() throws IOException {
    given(
        "{cluster: demo, managers: {count: 1}, groups: {web: {min: 1, max: 2, instanceType: t4g.small}}}",
        Trait.NEW,
        Trait.FIXED_POLICIES);
    account.bootstrap();
    assertThat(preflight(0)).contains("Not checked: 0.");

    try (LocalCloud cloud = start()) {
      AwsAccess aws =
          new AwsAccess(
              Map.of(
                  "AWS_REGION", LocalCloud.REGION,
                  "AWS_ACCESS_KEY_ID", cloud.administrator().accessKey(),
                  "AWS_SECRET_ACCESS_KEY", cloud.administrator().secretKey(),
                  "AWS_ENDPOINT_URL", cloud.awsEndpoint().toString()));
      var groups = aws.clients().sdk().autoScaling();
      String web = "apiarist-demo-web";
      cloud.tick();
      groups.setDesiredCapacity(it -> it.autoScalingGroupName(web).desiredCapacity(2));
      cloud.tick();

      assertThat(groups.describeScalingActivities(it -> it.autoScalingGroupName(web)).activities())
          .hasSize(2)
          .filteredOn(it -> String.valueOf(it.statusMessage()).contains("vCPU limit of 5"))
          .hasSize(1);
    }
  }

  @Test
  void fixesTheFreePlan() throws IOException {
    given(DEMO, Trait.FREE_PLAN);

    assertThat(assertFixes(0, "Free Tier"))
        .contains("Problems: 1.", "starts to bill", "upgrade-account-plan");
  }

  @Test
  void fixesANewAccountOnTheFreePlanInTheFileAlone() throws IOException {
    given(
        DEMO.replace("groups:", "webhook: {concurrency: 5}, groups:"), Trait.NEW, Trait.FREE_PLAN);

    assertThat(assertFixes(1, "vCPU limit", "Free Tier", "UnreservedConcurrentExecution"))
        .contains("Problems: 4.");
    assertThat(file)
        .content()
        .contains("\"count\":1", "m7i-flex.large")
        .doesNotContain("concurrency");
  }

  @Test
  void fixesARegionWithTwoZones() throws IOException {
    given(DEMO, Trait.TWO_ZONES);

    assertThat(assertFixes(0, "Fn::Select")).contains("Problems: 1.", "set: network: {zones: 2}");
  }

  @Test
  void fixesAMissingInstanceType() throws IOException {
    given(DEMO, Trait.MISSING_TYPE);

    assertThat(assertFixes(0, "[t3.medium] is not valid")).contains("Problems: 1.");
  }

  @Test
  void fixesASubnetWithoutARoute() throws IOException {
    given(OWN_VPC, Trait.NO_ROUTE);

    assertThat(assertFixes(0, "cannot work"))
        .contains("Problems: 1.", "subnet-0bbbbbbbbbbbbbbbb has no route to the internet");
    deploy();
  }

  @Test
  void fixesACrowdedAccountAndDeletesOnlyNamesThatItNeeds() throws IOException {
    given(DEMO, Trait.CROWDED);

    assertThat(
            assertFixes(
                0,
                "VpcLimit",
                "AddressLimit",
                "NatGatewayLimit",
                "vCPU limit",
                "Client error on launch",
                "apiarist-demo-enroll already exists",
                "alias/apiarist-demo already exists",
                "kms:Decrypt"))
        .contains("Problems: 6.", "loses its logs and secrets")
        .doesNotContain("apiarist-demo-other");
  }

  @Test
  void stopsNothingWithoutTheRightToReadQuotas() throws IOException {
    given(DEMO, Trait.NO_QUOTA_ACCESS);

    assertThat(preflight(0))
        .contains(
            "Not checked: the quota of vCPUs of On-Demand Standard instances. servicequotas GetServiceQuota: AccessDenied")
        .contains(
            "Problems: 0. Warnings: 0. Not checked: 5.",
            "Not checked: the account's Lambda concurrency");
    assertThat(account.refusals(assembly())).isEmpty();
  }

  @Test
  void knowsEveryLogGroupOfTheStack() throws IOException {
    given(DEMO);
    ClusterConfig config = ConfigReader.read(file);

    assertThat(Json.objectAt(CloudAssembly.read(assembly()).template(), "Resources").values())
        .filteredOn(it -> Json.textAt(it, "", "Type").equals("AWS::Logs::LogGroup"))
        .map(it -> Json.textAt(it, "", "Properties", "LogGroupName"))
        .filteredOn(name -> !name.isEmpty())
        .hasSameElementsAs(new ResourceNames(config.cluster()).logGroups(config));
  }

  @Test
  void imitatesAnAccountForTheUser() throws IOException {
    given(DEMO);

    assertThat(preflight(1, "--imitate", "two-zones,unverified"))
        .contains(
            "Problems: 1.",
            "Warning: EC2 refuses to launch a manager",
            "unless AWS verifies",
            "PendingVerification");
    preflight(2, "--imitate", "new", "--region", "eu-west-1");
  }
}
