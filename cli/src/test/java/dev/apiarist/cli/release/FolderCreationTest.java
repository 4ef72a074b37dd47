package dev.apiarist.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.destination.ClusterFileSystem;
import dev.apiarist.cli.stack.TestStack;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.SpecMerger;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.fake.ServiceLine;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cli.stack.files.WantedStack;
import dev.apiarist.cli.stack.plan.DeploymentPlanner;
import dev.apiarist.cli.stack.plan.Plan;
import dev.apiarist.cli.stack.plan.Situation;
import dev.apiarist.cli.stack.plan.Step;
import dev.apiarist.cli.stack.release.History;
import dev.apiarist.json.Json;
import dev.apiarist.request.ScalingPolicy.ServiceDefaults;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class FolderCreationTest {
  private static final ClusterFileSystem EFS = ClusterFileSystem.onAws("fs-1.efs.test");
  private static final StackState EMPTY = new StackState(Map.of(), List.of(), Instant.EPOCH);
  private static final String JOB = "shop_create-folders";

  static Stream<ClusterFileSystem> fileSystems() {
    return Stream.of(EFS, ClusterFileSystem.IN_LOCAL_CLOUD);
  }

  @ParameterizedTest
  @MethodSource("fileSystems")
  void createsAFolderForEveryUserThroughTheRootOfTheFileSystem(ClusterFileSystem files) {
    Spec job =
        add(files, EMPTY, withUploads("web:1", files)).getOrDefault(JOB, plain("no:1")).spec();

    Object container = Json.at(job.json(), "TaskTemplate", "ContainerSpec");
    assertThat(Json.textsAt(container, "Command"))
        .containsExactly("mkdir", "-p", "-m", "0777", "/apiarist-file-system/shop/uploads");
    assertThat(Json.at(container, "User")).isEqualTo("0");
    assertThat(job.image().reference()).isEqualTo("web:1");
    assertThat(job.mountAt("/apiarist-file-system").flatMap(files::folderOf)).hasValue("/");
  }

  /** This is WordPress: two replicas that scale, with the uploads below the image's volume. */
  @ParameterizedTest
  @MethodSource("fileSystems")
  void replicasPassTheDataChecksAndStartAfterTheFolderExists(ClusterFileSystem files) {
    String web =
        "web:1 replicas=2 start-first label=apiarist.scaleMax=9 label=apiarist.disposable=/html";

    Plan plan = plan(add(files, EMPTY, withUploads(web, files)));

    assertThat(stages(plan)).containsExactly(List.of(JOB), List.of("shop_web"));
    assertThat(plan.warnings()).isEmpty();
  }

  @Test
  void aMigrationAndWhatItNeedsWaitForTheFolder() {
    WantedService store = withUploads("store:1", EFS);
    WantedService migrate =
        new WantedService(withUploads("migrate:1 migration", EFS).spec(), "", Set.of(store.name()));

    assertThat(stages(plan(add(EFS, EMPTY, migrate, store))))
        .containsExactly(List.of(JOB), List.of("shop_store"), List.of("shop_migrate"));
  }

  @ParameterizedTest
  @CsvSource({"running, false", "rejected, true"})
  void runsUntilATaskHasMountedTheFolder(String taskState, boolean runs) {
    WantedService web = withUploads("web:1", EFS);
    Object task =
        Json.object(
            "ID", "t",
            "ServiceID", "s",
            "DesiredState", "running",
            "Status", Map.of("State", taskState),
            "Spec", web.spec().json().get("TaskTemplate"));
    LiveService live =
        new LiveService(
            Json.object("ID", "s", "Spec", web.spec().json()), List.of(task), List.of());
    StackState state = new StackState(Map.of(web.name(), live), List.of(), Instant.EPOCH);

    assertThat(add(EFS, state, web).containsKey(JOB)).isEqualTo(runs);
  }

  @Test
  void leavesOtherFileServersAlone() {
    WantedService web = withUploads("web:1", ClusterFileSystem.onAws("files.test"));

    assertThat(add(EFS, EMPTY, web)).containsOnlyKeys("shop_web");
  }

  private static WantedService plain(String line) {
    ServiceLine service = ServiceLine.of(line);
    return service.wanted(service.image(), "");
  }

  private static WantedService withUploads(String line, ClusterFileSystem files) {
    Object mount =
        Json.object(
            "Type", "volume",
            "Source", "shop_uploads",
            "Target", "/html/uploads",
            "VolumeOptions",
                Map.of("DriverConfig", Map.of("Options", files.driverOptions("/shop/uploads"))));
    Spec spec =
        plain(line)
            .spec()
            .edit(
                it ->
                    Json.objectAt(it, "TaskTemplate", "ContainerSpec")
                        .put("Mounts", Json.parse(Json.write(List.of(mount)))));
    return new WantedService(spec, "", Set.of());
  }

  private static Map<String, WantedService> add(
      ClusterFileSystem files, StackState state, WantedService... wanted) {
    Map<String, WantedService> services = new TreeMap<>();
    Stream.of(wanted).forEach(it -> services.put(it.name(), it));
    new FolderCreation(files, "shop", state).addTo(services);
    return services;
  }

  /** The image {@code web:1} has the volume {@code /html}. */
  private static Plan plan(Map<String, WantedService> services) {
    Situation situation =
        new Situation(
            "shop",
            EMPTY,
            List.of(),
            new History(List.of(), Optional.empty(), Map.of()),
            new SpecMerger(ServiceDefaults.STANDARD),
            Duration.ofSeconds(5),
            false);
    return DeploymentPlanner.plan(
        new WantedStack(services, UnaryOperator.identity()),
        situation,
        new DeploymentPlanner.Options(true, false, false, Optional.empty(), Optional.empty()),
        _ -> Map.of(plain("web:1").spec().image(), Set.of("/html")),
        new TestStack().cluster());
  }

  private static List<List<String>> stages(Plan plan) {
    return plan.stages().stream()
        .map(it -> it.steps().stream().map(Step::subject).toList())
        .toList();
  }
}
