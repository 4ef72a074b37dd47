package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.local.engine.Guest;
import dev.apiarist.local.engine.GuestImage;
import dev.apiarist.local.engine.GuestMachines;
import dev.apiarist.local.engine.StandIn;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * A small cloud with real machines. Its first manager is a container. All logs stay in a folder of
 * {@code target/machines}.
 */
final class GuestCloud implements AutoCloseable {
  static final Path RESULTS = Path.of("../target/machines").toAbsolutePath().normalize();

  private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(30);
  private static final Duration TIMEOUT = Duration.ofMinutes(12);

  /** Guests need the CPU, so this cloud looks less often than others. */
  private static final Duration INTERVAL = Duration.ofSeconds(4);

  private final SmallCloud small;
  private final GuestMachines machines;
  private final Path folder;
  private final StandIn standIn;
  private final WatchedCloud watched;

  private GuestCloud(SmallCloud small, int guests, Path folder) {
    this.small = small;
    this.folder = folder;
    this.machines = (GuestMachines) small.machines();
    this.standIn = StandIn.publish(folder, small.images().registry());
    await("QEMU", () -> machines.guests().size() == guests);
    await("the manager", () -> small.members("managers").getFirst().isInService());
    // Twice Swarm's default, for a CPU that is many times slower.
    update("swarm update --dispatcher-heartbeat 10s");
    this.watched = new WatchedCloud(small);
    machines.guests().forEach(GuestCloud::awaitUserData);
    small.workers().forEach(small::awaitInService);
  }

  /** Starts the cloud, and waits until its workers have joined. */
  static GuestCloud start(
      Class<?> test, String configuration, GuestImage image, int guests, GuestFailure failure)
      throws IOException {
    Path folder = RESULTS.resolve(test.getSimpleName());
    Command.run(TIMEOUT, Map.of(), List.of("rm", "-rf", folder.toString())).required("rm");
    Progress.say("guests: %d, disk: %s, logs: %s".formatted(guests, image, folder));
    SmallCloud small =
        SmallCloud.start(
            Files.createDirectories(folder.resolve("cloud")),
            _ -> configuration + "timeouts: {join: 40m, downGrace: 30m}\n",
            (containers, network) ->
                new GuestMachines(containers, network, image, guests, folder, failure::report));
    try {
      return new GuestCloud(small, guests, folder);
    } catch (RuntimeException | AssertionError failed) {
      boolean _ = Thread.interrupted(); // GuestFailure's interrupt would also end the cleanup.
      small.close();
      throw failed;
    }
  }

  /**
   * Terminates the manager of a cloud without guests, and returns its successor, which is still
   * booting. The managers need the tag of guests. {@link #docker} and {@link #watched} do not work
   * afterwards.
   */
  Guest replaceManagerWithGuest() {
    String lost = small.manager();
    machines.allowAnotherGuest();
    small.cloud().services().ec2().terminate(lost);
    await("QEMU", () -> !guests().isEmpty());
    return guests().getFirst();
  }

  /** Waits until a guest has joined. cloud-init names its data source in its last line. */
  static void awaitUserData(Guest guest) {
    await(
        "the user data of " + guest.instance(),
        JOIN_TIMEOUT,
        () -> !guest.isRunning() || guest.journal().contains("Datasource DataSourceNoCloud"));
    assertThat(guest.journal())
        .withFailMessage(() -> guest.instance() + " has not joined:\n" + guest.journal())
        .contains(guest.instance() + " has joined");
  }

  @Override
  public void close() throws IOException {
    try (machines) {
      small.close();
    }
  }

  SmallCloud small() {
    return small;
  }

  WatchedCloud watched() {
    return watched;
  }

  List<Guest> guests() {
    return machines.guests();
  }

  StandIn standIn() {
    return standIn;
  }

  Path folder() {
    return folder;
  }

  Node node(String instance) {
    return watched.swarm().nodes().stream()
        .filter(it -> it.isBoundTo(new InstanceId(instance)))
        .findFirst()
        .orElseThrow();
  }

  /** A guest's stream in CloudWatch Logs. */
  List<String> logOf(Guest guest) {
    return small
        .cloud()
        .services()
        .logs()
        .messages("/apiarist/small/nodes")
        .getOrDefault(guest.instance(), List.of());
  }

  /** Runs a Docker command on the manager, where it is fast, and returns its output. */
  String docker(String arguments) {
    return small.engine().exec(small.manager(), "docker " + arguments);
  }

  /** Runs a Docker command until the controller does not change the same object meanwhile. */
  void update(String arguments) {
    await(arguments, () -> !docker(arguments).isEmpty());
  }

  /** Creates a service of the stand-in, in one of its modes. */
  void create(String service, String options, String mode) {
    docker(
        "service create --quiet --detach --name %s %s %s %s"
            .formatted(service, options, standIn.image(), mode));
  }

  List<Task> runningTasks(String service) {
    return watched.tasks(service, Task::isRunning);
  }

  /** Waits for a running task of a service. */
  Task awaitTask(String service) {
    return awaitNewTasks(service, 1, List.of()).getFirst();
  }

  /** Waits until a service runs this number of tasks, and none of the old ones. */
  List<Task> awaitNewTasks(String service, int count, List<Task> old) {
    List<String> oldIds = old.stream().map(Task::id).toList();
    await(
        "the tasks of " + service,
        () -> {
          List<String> running = watched.runningTasks(service);
          return running.size() == count && Collections.disjoint(running, oldIds);
        });
    return runningTasks(service);
  }

  /** An expression for a guest's shell: the ID of a task's process. */
  static String processOf(Task task) {
    return "$(head -n 1 /sys/fs/cgroup/*/docker-%s*.scope/cgroup.procs)"
        .formatted(task.container().orElseThrow());
  }

  /** A command that runs the stand-in beside a task. It costs a tenth of {@code docker exec}. */
  static String standInBeside(Task task, String mode) {
    return "nsenter --net --mount --target %s /app %s".formatted(processOf(task), mode);
  }

  static void await(String what, BooleanSupplier condition) {
    await(what, TIMEOUT, condition);
  }

  /** Waits for a condition. It counts as false while it throws a runtime exception. */
  static void await(String what, Duration limit, BooleanSupplier condition) {
    Progress.await(what, Wait.ENGINES.atLeast(limit).every(INTERVAL), condition);
  }
}
