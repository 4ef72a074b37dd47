package dev.apiarist.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.local.account.BootstrappedAccount;
import dev.apiarist.local.account.CdkRoles;
import dev.apiarist.local.cloud.LocalCloud;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the pinned CDK CLI against an imitated account. Each synthesis takes seconds, so a test
 * follows a cluster through several commands.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class RealCdkTest {
  private static final String DEPLOY = "deploy --require-approval=never ";
  private static final String PLACE = "Account " + LocalCloud.ACCOUNT + " in " + LocalCloud.REGION;
  private static final String QUOTA = "The account's vCPU quota is too low";
  private static final String BUCKET = "AWS::S3::Bucket";
  private static final String KEY = "AWS::KMS::Key";

  private final BootstrappedAccount account = new BootstrappedAccount();
  private final Workspace administrator;
  private final Workspace developer;

  RealCdkTest(@TempDir Path folder) throws IOException {
    administrator = Workspace.create(folder, account.shell());
    developer = administrator.with("AWS_ACCESS_KEY_ID", CdkRoles.DEVELOPER);
  }

  @BeforeAll
  static void downloadCdk() {
    Workspace.downloadCdk();
  }

  @AfterEach
  void close() {
    account.close();
    assertThat(account.gaps()).isEmpty();
  }

  @Test
  void createsUpdatesAndDestroysOnlyTheClusterThatIsNamed() throws IOException {
    plainCdkCreatesAndUpdatesProd();
    twoCommandsAtOnceUpdateProdAndCreateStaging();
    destroyRefusesAWrongNameAndAWrongRegion();
    destroyDeletesStagingAndNamesWhatStays();
    plainCdkDestroysProd();
  }

  private void plainCdkCreatesAndUpdatesProd() throws IOException {
    configure("prod", "web");
    developer.cdk(DEPLOY + "-c config=prod.yaml").succeeds();
    assertThat(account.stacks()).isEqualTo(Map.of("Apiarist-prod", "CREATE_COMPLETE"));
    assertThat(account.resources()).contains(group("prod-web"));

    configure("prod", "api");
    developer.cdk(DEPLOY + "-c config=prod.yaml").succeeds();
    assertThat(account.resources()).contains(group("prod-api")).doesNotContain(group("prod-web"));
  }

  private void twoCommandsAtOnceUpdateProdAndCreateStaging() throws IOException {
    configure("prod", "jobs");
    configure("staging", "web");

    assertThat(
            runAtOnce(
                DEPLOY + "prod --config prod.yaml --skip-preflight --allow-unchecked-nodes --yes",
                DEPLOY + "--config staging.yaml"))
        .allSatisfy(it -> assertThat(it.succeeds()).contains(PLACE));

    assertThat(account.resources())
        .contains(group("prod-jobs"), group("staging-web"))
        .doesNotContain(group("prod-api"));
  }

  private void destroyRefusesAWrongNameAndAWrongRegion() {
    assertThat(developer.apiarist("destroy prod --force --config staging.yaml").fails())
        .contains("describes the cluster staging, not prod")
        .doesNotContain("schedule-key-deletion");
    Workspace elsewhere = developer.with("AWS_REGION", "eu-west-1");
    assertThat(elsewhere.apiarist("destroy --force --config staging.yaml").fails())
        .contains("there is no cluster staging in eu-west-1")
        .doesNotContain("destroyed", "schedule-key-deletion");
    assertThat(account.stacks()).containsOnlyKeys("Apiarist-prod", "Apiarist-staging");
  }

  /** The CDK prefers a region in its own settings to that of the shell. */
  private void destroyDeletesStagingAndNamesWhatStays() throws IOException {
    String settings = Files.readString(developer.folder().resolve("cdk.json"));
    developer.write("cdk.json", "{\"region\": \"eu-west-1\"}");
    assertThat(developer.apiarist("destroy staging --force --config staging.yaml").succeeds())
        .contains(PLACE, "s3://" + only(BUCKET, "staging"), "--key-id " + only(KEY, "staging"));
    assertThat(account.stacks()).isEqualTo(Map.of("Apiarist-prod", "UPDATE_COMPLETE"));
    developer.write("cdk.json", settings);
  }

  /** It uses the assembly of the plain deployment, which Apiarist's commands must not overwrite. */
  private void plainCdkDestroysProd() {
    developer.cdk("destroy --force --app cdk.out").succeeds();
    assertThat(account.stacks()).isEmpty();
    assertThat(account.resources())
        .map(it -> it.split(" ", -1)[0])
        .containsExactlyInAnyOrder(BUCKET, KEY, BUCKET, KEY);
  }

  @Test
  void aFailedCreationNamesItsCauseAndSavesLogsWithOnlyTheDocumentedPermissions()
      throws IOException {
    configure("shop", "web");
    account.limitCpus(1);

    String output = developer.apiarist(DEPLOY + "--config shop.yaml").fails();

    assertThat(account.stacks()).isEqualTo(Map.of("Apiarist-shop", "ROLLBACK_COMPLETE"));
    assertThat(account.resources()).isEmpty();
    assertThat(output)
        .containsSubsequence("Why the deployment failed", QUOTA, "are saved in ")
        .doesNotContain("Cannot read", "did not join the swarm", "schedule-key-deletion");
    Path saved =
        administrator.folder().resolve(output.replaceFirst("(?s).*are saved in ([^\n]+).*", "$1"));
    assertThat(saved.resolve("logs/nodes.log"))
        .content()
        .contains("a line of /apiarist/shop/nodes");
  }

  @Test
  void aFailedTrialIsCleanedUpByTagAfterItsStacksAreGone() throws IOException {
    String trial = "trial-3fa9c1";
    createData("trial-000000");
    account.create(KEY, "other", Map.of("apiarist:cluster", "shop"));
    account.create(BUCKET, "apiarist-shop-backups", Map.of("apiarist:cluster", "shop"));
    List<String> ofOthers = account.resources();
    configure(trial, "web");
    account.limitCpus(1);
    String options =
        "--config=%1$s.yaml --skip-preflight --no-rollback --tags=apiarist:trial=%1$s"
            .formatted(trial);
    assertThat(administrator.apiarist(DEPLOY + options).fails())
        .containsSubsequence("Why the deployment failed", QUOTA, "CREATE_FAILED");
    createData(trial);
    account.deleteStacks();
    account.put(only(BUCKET, trial), "swarm/backup");
    String key = only(KEY, trial);

    String output = administrator.apiarist("trial --clean " + trial).succeeds();

    assertThat(account.resources()).isEqualTo(ofOthers);
    assertThat(output).contains(key + ", which is scheduled for deletion");
  }

  /**
   * Holds each CDK until both commands have written their assemblies. Without its cache, the CDK
   * asks for the account before it reads one.
   */
  private List<Workspace.Run> runAtOnce(String first, String second) {
    CountDownLatch synthesised = new CountDownLatch(2);
    account.beforeCdkCall(
        () -> {
          synthesised.countDown();
          try {
            synthesised.await();
          } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
          }
        });
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var running =
          Stream.of(first, second)
              .map(it -> CompletableFuture.supplyAsync(() -> administrator.apiarist(it), threads))
              // A command that fails early must not block the other.
              .map(it -> it.whenComplete((_, _) -> synthesised.countDown()))
              .toList();
      return running.stream().map(CompletableFuture::join).toList();
    }
  }

  private void configure(String cluster, String group) throws IOException {
    administrator.write(
        cluster + ".yaml",
        "cluster: %s\nnotify: none\ngroups: {%s: {min: 1, max: 2}}\n".formatted(cluster, group));
  }

  /** Creates what the checks of a trial create outside of its stack. */
  private void createData(String trial) {
    account.create("AWS::EC2::Volume", "vol-" + trial, Map.of("apiarist:volumes", trial));
    account.create("AWS::EC2::Snapshot", "snap-" + trial, Map.of("apiarist:volumes", trial));
    account.create("AWS::SQS::Queue", trial, Map.of("apiarist:trial", trial));
  }

  /** Returns the ID of a cluster's only resource of a type. */
  private String only(String type, String cluster) {
    List<String> found =
        account.resources().stream()
            .filter(it -> it.startsWith(type + " apiarist-" + cluster))
            .toList();
    assertThat(found).hasSize(1);
    return found.getFirst().substring(type.length() + 1);
  }

  private static String group(String name) {
    return "AWS::AutoScaling::AutoScalingGroup apiarist-" + name;
  }
}
