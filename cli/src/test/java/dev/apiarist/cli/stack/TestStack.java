package dev.apiarist.cli.stack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.MinorVersion;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.run.TemporaryTaskCheck;
import dev.apiarist.cli.stack.engine.Engine;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.SpecMerger;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.TaskLog;
import dev.apiarist.cli.stack.fake.Containers;
import dev.apiarist.cli.stack.fake.FakeEngine;
import dev.apiarist.cli.stack.fake.ServiceLine;
import dev.apiarist.cli.stack.fake.Words;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cli.stack.files.WantedStack;
import dev.apiarist.cli.stack.plan.ClusterQuestions;
import dev.apiarist.cli.stack.plan.DeploymentPlanner;
import dev.apiarist.cli.stack.plan.Page;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.cluster.load.LoadPermissions;
import dev.apiarist.fake.FunctionKilledError;
import dev.apiarist.json.Json;
import dev.apiarist.request.ScalingPolicy.ServiceDefaults;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The stack {@code shop} on a fake swarm. Its commands take a {@link ServiceLine} for each service,
 * and flags such as {@code --prune}, {@code --watch=3} or {@code --check=false}. Times are seconds.
 */
public final class TestStack {
  /** The exit status of a command whose engine has thrown a {@link FunctionKilledError}. */
  public static final int KILLED = 137;

  private static final Set<String> FLAGS =
      Set.of(
          ("--prune --detach --check --no-rollback --resolve-image --dry-run --quiet --watch --timeout"
                  + " --allow-empty-volumes --with-registry-auth --service --to --probe")
              .split(" "));

  public final FakeEngine engine = new FakeEngine();

  /** Replaces the engine's log of a migration. It gets the stream for the task's output. */
  public Optional<Function<PrintStream, TaskLog>> migrationLog = Optional.empty();

  public ServiceDefaults scaling = ServiceDefaults.STANDARD;

  /** Returns empty if the version of the cluster is unknown. */
  public Supplier<Optional<MinorVersion>> version = Optional::empty;

  /** Returns empty if the cluster cannot be asked. */
  public Supplier<Optional<List<KeptDisk>>> keptDisks = () -> Optional.of(List.of());

  /** Empty if the cluster's settings cannot be read. */
  public Optional<LoadPermissions> loadPermissions = Optional.empty();

  /** Gets each question of a command. By default, the user agrees. */
  public Consumer<String> confirmation = _ -> {};

  /** What the files leave in doubt. */
  public List<Failure> doubts = List.of();

  private Interceptor interceptor = call -> call.sendTo(engine);

  /** The exit status of a command, and all that it has printed. */
  public record Result(int status, String output) {}

  /** A request of a command. */
  public record Call(String method, String path, String login, String body) {
    public boolean isWrite() {
      return !method.equals("GET");
    }

    public Engine.Answer sendTo(Engine engine) {
      return engine.send(method, path, login, body.getBytes(UTF_8));
    }
  }

  /** Stands between the commands and the engine. */
  public interface Interceptor {
    Engine.Answer answer(Call call);
  }

  public ClusterQuestions cluster() {
    return new Ports();
  }

  public void intercept(Interceptor next) {
    interceptor = next;
  }

  public Result deploy(String... servicesAndFlags) {
    Words flags = flags(servicesAndFlags);
    DeploymentPlanner.Options options =
        new DeploymentPlanner.Options(
            resolves(flags),
            flags.has("--prune"),
            flags.has("--detach"),
            flags.text("--check"),
            flags.text("--probe").map(this::probe));
    Deployment.Request request =
        new Deployment.Request(
            _ -> read(withVersions(servicesAndFlags)), options, !flags.has("--no-rollback"));
    return run(flags, session -> Deployment.run(session, request));
  }

  /** The page works while a container such as {@code web:2} runs. */
  private Page probe(String container) {
    Supplier<Optional<String>> request = () -> answer(running().contains(container));
    String tag = container.replaceFirst(".*:", ":");
    TemporaryTaskCheck check =
        new TemporaryTaskCheck(
            Swarm.connect(new Ports(), ServiceLine.STACK, engine.time),
            engine.time,
            _ -> {},
            name -> answer(running().contains(name.replace(ServiceLine.PREFIX, "") + tag)));
    return new Page(
        "http://shop.test/",
        ServiceLine.PREFIX + container.replaceFirst(":.*", ""),
        request,
        request,
        Optional.of(check));
  }

  private static Optional<String> answer(boolean works) {
    return works ? Optional.empty() : Optional.of("http://shop.test/ answers 500");
  }

  public Result rollBack(String... arguments) {
    Words flags = flags(arguments);
    Rollback.Request request =
        new Rollback.Request(
            flags.list("--service"), flags.text("--to").map(Long::valueOf), confirmation);
    return run(flags, session -> Rollback.run(session, request));
  }

  /** Does what {@code docker stack deploy --detach} does. */
  public void deployByHand(String... services) {
    for (WantedService it : read(services).services().values()) {
      // The engine adds the defaults of the mode.
      Spec stored =
          it.spec().service().isJob()
              ? new SpecMerger(scaling).next(it.spec(), Optional.empty())
              : it.spec().withReplicas(it.spec().service().replicas().orElse(1));
      engine.services.put(stored.json());
    }
  }

  /** Does what {@code docker service update --force} does, which also sorts the mounts. */
  public void restartByHand(String service) {
    Spec next = spec(service).withForcedUpdates(spec(service).forcedUpdates() + 1);
    if (Json.at(next.json(), "TaskTemplate", "ContainerSpec", "Mounts") instanceof List<?> mounts) {
      mounts.sort(Comparator.comparing(it -> Json.textAt(it, "", "Source")));
    }
    engine.services.put(Json.parseObject(Json.write(next.json())));
  }

  public void scaleByHand(String service, int replicas) {
    engine.services.put(spec(service).withReplicas(replicas).json());
  }

  public void pass(int seconds) {
    engine.time.pause(Duration.ofSeconds(seconds));
  }

  /** Returns a text such as {@code web:2} for each container that runs, sorted. */
  public List<String> running() {
    return engine.swarm.containers().stream()
        .map(it -> engine.containers.program(it).toString())
        .sorted()
        .toList();
  }

  /** Returns such a text for each container that has ever started, the earliest first. */
  public List<String> started() {
    return engine.containers.events().stream()
        .filter(Containers.Event::isStart)
        .map(it -> it.program().toString())
        .toList();
  }

  /** Returns the names of the services, without that of the stack. */
  public List<String> services() {
    return engine.swarm.services().stream()
        .map(it -> it.name().replace(ServiceLine.PREFIX, ""))
        .sorted()
        .toList();
  }

  public ServiceId id(String service) {
    return engine.swarm.service(ServiceLine.PREFIX + service).id();
  }

  public Spec spec(String service) {
    return new Spec(Json.objectAt(engine.services.service(id(service)), "Spec"));
  }

  /** Gives a version to each secret that names none. */
  private static String[] withVersions(String... lines) {
    return Stream.of(lines)
        .map(it -> it.replaceAll("secret=\\w++(?!-)", "$0-000000000001"))
        .toArray(String[]::new);
  }

  private WantedStack read(String... arguments) {
    Words flags = flags(arguments);
    String login = flags.has("--with-registry-auth") ? engine.registry.validLogin() : "";
    Map<String, WantedService> services = new TreeMap<>();
    Stream.of(arguments)
        .filter(it -> !it.startsWith("--"))
        .map(ServiceLine::of)
        .map(
            it ->
                it.wanted(
                    resolves(flags) ? engine.registry.resolve(it.image(), login) : it.image(),
                    login))
        .forEach(it -> services.put(it.name(), it));
    services
        .values()
        .forEach(it -> it.spec().configsAndSecrets().values().forEach(engine::provideSecret));
    return new WantedStack(services, UnaryOperator.identity(), Map.of(), doubts);
  }

  private static boolean resolves(Words flags) {
    return !flags.all().contains("--resolve-image=never");
  }

  private static Words flags(String... arguments) {
    List<String> flags = Stream.of(arguments).filter(it -> it.startsWith("--")).toList();
    assertThat(flags).map(Words::key).isSubsetOf(FLAGS);
    return new Words(flags);
  }

  private Result run(Words flags, Consumer<Session> command) {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    Terminal out = new Terminal(new PrintStream(printed, true, UTF_8), engine.time);
    Ports ports = new Ports();
    try {
      Swarm swarm = Swarm.connect(ports, ServiceLine.STACK, engine.time);
      command.accept(
          new Session(swarm, engine.time, ports, ports, out, options(flags), new Interruption()));
      return new Result(0, printed.toString(UTF_8));
    } catch (CommandException failed) {
      return new Result(1, printed.toString(UTF_8) + "apiarist: " + failed.getMessage());
    } catch (FunctionKilledError killed) {
      return new Result(KILLED, printed.toString(UTF_8));
    }
  }

  private static Session.Options options(Words flags) {
    return new Session.Options(
        flags.has("--dry-run"),
        flags.has("--quiet"),
        Duration.ofSeconds(flags.number("--watch", 5)),
        Duration.ofSeconds(flags.number("--timeout", 180)),
        flags.has("--allow-empty-volumes"),
        flags.text("--with-registry-auth").map(it -> !it.equals("false")));
  }

  /** The surroundings of a command. Only the check {@code true} succeeds. */
  private final class Ports implements Engine, Caller, ClusterFacts {
    @Override
    public boolean hasCertificate() {
      return false;
    }

    @Override
    public Answer send(String method, String path, String login, byte[] body) {
      return interceptor.answer(new Call(method, path, login, new String(body, UTF_8)));
    }

    @Override
    public String log(String task) {
      return engine.log(task);
    }

    @Override
    public TaskLog openLog(TaskLog.Limits limits, PrintStream out, PrintStream err) {
      return migrationLog
          .map(it -> it.apply(out))
          .orElseGet(() -> engine.openLog(limits, out, err));
    }

    @Override
    public String name() {
      return "deploy@runner";
    }

    @Override
    public String login(Image image) {
      return engine.registry.validLogin();
    }

    @Override
    public CompletableFuture<Optional<Set<String>>> volumesOf(Image image, String login) {
      return CompletableFuture.completedFuture(engine.registry.volumesOf(image, login));
    }

    @Override
    public OptionalInt run(String command, Duration limit) {
      return OptionalInt.of(command.equals("true") ? 0 : 1);
    }

    @Override
    public ServiceDefaults scaling() {
      return scaling;
    }

    @Override
    public Optional<MinorVersion> version() {
      return version.get();
    }

    @Override
    public Optional<List<KeptDisk>> keptDisks() {
      return keptDisks.get();
    }

    @Override
    public Optional<LoadPermissions> loadPermissions() {
      return loadPermissions;
    }

    @Override
    public boolean isNodeLaunching() {
      return false;
    }
  }
}
