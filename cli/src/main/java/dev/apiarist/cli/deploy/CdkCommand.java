package dev.apiarist.cli.deploy;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterStack.StackResource;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.ConfigurationFile;
import dev.apiarist.cli.access.MailSubscription;
import dev.apiarist.cli.access.Prompt;
import dev.apiarist.cli.access.Server;
import dev.apiarist.cli.adopt.OwnManagers;
import dev.apiarist.cli.preflight.Preflight;
import dev.apiarist.cli.preflight.Report;
import dev.apiarist.infra.StandardTemplate;
import dev.apiarist.infra.stack.ResourceNames;
import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.cloudformation.CloudAssembly;
import dev.apiarist.program.ShellWord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/**
 * Writes the cluster's cloud assembly, and runs the CDK's command of the same name with it. The CDK
 * reads it from a temporary folder: in {@code cdk.out}, another command could replace it.
 */
@Command
public final class CdkCommand implements Callable<Integer> {
  /** The option of {@code deploy} that skips its first step. */
  public static final String SKIP_PREFLIGHT = "--skip-preflight";

  /** The option of {@code deploy} that removes groups whose nodes cannot be checked for data. */
  public static final String ALLOW_UNCHECKED = "--allow-unchecked-nodes";

  /** The option of {@code deploy} that updates although services would lose their routes. */
  public static final String ALLOW_DROPPED_ROUTES = "--allow-dropped-routes";

  private static final String OUT = "cdk.out";
  private static final Duration WATCH_INTERVAL = Duration.ofSeconds(10);

  private final String name;
  private final Checkout checkout;
  private final Path folder;
  private final Cdk cdk;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          ConfigurationFile.HELP
              + " You can also write `--context config=FILE` or `-c config=FILE`.")
  private @Nullable Path config;

  @Option(
      names = {"-c", "--context"},
      hidden = true)
  private Map<String, String> context = new LinkedHashMap<>();

  @Unmatched private List<String> others = new ArrayList<>();

  private boolean allowsUnchecked;
  private boolean allowsDroppedRoutes;

  /**
   * @param name {@code synth}, {@code diff}, {@code deploy} or {@code destroy}
   */
  public CdkCommand(String name) {
    this(name, Checkout.here(), Path.of(""), Cdk.ofUser());
  }

  /**
   * @param folder the current folder
   */
  CdkCommand(String name, Checkout checkout, Path folder, Cdk cdk) {
    this.name = name;
    this.checkout = checkout;
    this.folder = folder;
    this.cdk = cdk;
  }

  @Override
  public Integer call() throws IOException {
    // The CDK would ignore both options of the other commands.
    others.remove("--aws");
    if (others.contains("--local")) {
      throw new CommandException(
          name + " is only for AWS. For the local cloud: ./apiarist up, ./apiarist down");
    }
    if (config != null
        && context.containsKey("config")
        && !config.equals(Path.of(context.getOrDefault("config", "")))) {
      throw new CommandException("--config and -c config= name different files: remove one");
    }
    ConfigurationFile file =
        ConfigurationFile.choose(
            Optional.ofNullable(config)
                .or(() -> Optional.ofNullable(context.get("config")).map(Path::of)),
            folder,
            checkout);
    if (name.equals("deploy") || name.equals("destroy")) {
      file.refuseDemoFallback();
    }
    say((name.equals("synth") ? "Using the " : "On AWS, using the ") + file.describe());
    if (name.equals("synth")) {
      int status = synthesise(file, others);
      ignoreOutputInGit();
      return status;
    }
    boolean skipsPreflight = others.removeIf(SKIP_PREFLIGHT::equals);
    allowsUnchecked = others.removeIf(ALLOW_UNCHECKED::equals);
    allowsDroppedRoutes = others.removeIf(ALLOW_DROPPED_ROUTES::equals);
    CdkArguments arguments = CdkArguments.of(others);
    refuseOtherClusters(file, arguments);
    if (arguments.hasAny("--express")) {
      throw new CommandException("remove --express: CloudFormation must wait for the nodes");
    }
    if (arguments.hasAny("--app", "-a")) {
      throw new CommandException("remove --app: the configuration describes the stack");
    }
    AwsAccess aws = arguments.applyTo(cdk.aws());
    Account account = new Account(aws, unknown -> say(unknown.describe().strip()));
    if (name.equals("deploy")) {
      refuseUnheardAlarms(file, account);
    }
    if (name.equals("deploy") && !skipsPreflight) {
      new BootstrapOffer(cdk, arguments, qualifier()).ask(Prompt.standard());
      preflight(file, aws);
    } else {
      say("Account %s in %s".formatted(account.id().orElse("unknown"), aws.clients().region()));
    }
    if (name.equals("deploy")) {
      Cdk.requireFunctionUrls(aws);
    }
    Path out = Files.createTempDirectory("assembly");
    try {
      return run(file, account, arguments, out);
    } finally {
      Server.deleteTree(out);
    }
  }

  private void refuseOtherClusters(ConfigurationFile file, CdkArguments arguments) {
    String cluster = file.config().cluster().value();
    Optional<String> other =
        arguments.stackOtherThan(List.of(cluster, stackId(file), StandardTemplate.ID));
    if (other.isPresent()) {
      throw new CommandException(
          "%s describes the cluster %s, not %s\n  Name that cluster's file: --config FILE"
              .formatted(file.path(), cluster, other.get()));
    }
  }

  /** Refuses only a new cluster, so that an urgent update still deploys. */
  private static void refuseUnheardAlarms(ConfigurationFile file, Account account) {
    if (file.config().decidesAboutAlarms()
        || StackUpdate.hasCluster(account.resources(file.config().cluster().value()))) {
      return;
    }
    String remedy =
        file.config().notifications().hasTarget()
            ? "In %s, add notify.email. Or let notify.kinds include alarm, and notify.results failed"
            : """
              Add this line to %s, with your address:
                  notify: {email: ops@example.com}
                If nobody should hear of a full volume or of stopped scaling, add:
                  notify: none\
              """;
    throw new CommandException(
        "nothing was created, because the cluster's alarms would reach nobody\n  "
            + remedy.formatted(file.path()));
  }

  /** The stack's ID in the app, unless the stack was created from the release's template. */
  private String stackId(ConfigurationFile file) {
    String chosen = context.getOrDefault("id", "");
    return chosen.isEmpty() ? new ResourceNames(file.config().cluster()).stack() : chosen;
  }

  private int run(ConfigurationFile file, Account account, CdkArguments arguments, Path out)
      throws IOException {
    String cluster = file.config().cluster().value();
    boolean destroys = name.equals("destroy");
    // Without a stack, destroy fails here. The CDK would report that it has destroyed it.
    List<StackResource> deployed =
        destroys ? account.aws().stack(cluster).resources() : account.resources(cluster);
    AccountDefaults defaults = new AccountDefaults(file.config(), deployed, account, this::say);
    List<String> options = new ArrayList<>(List.of("--out", out.toString()));
    options.addAll(destroys ? defaults.id() : defaults.options());
    int status = synthesise(file, options);
    if (status != 0) {
      return status;
    }
    CloudAssembly assembly = CloudAssembly.read(out);
    if (!destroys) {
      keepCopy(out);
    }
    account.bind(out);
    List<String> passed = new ArrayList<>(arguments.options());
    if (name.equals("deploy") && !arguments.hasAny("--progress")) {
      passed.addFirst("--progress=events");
    }
    passed.addFirst(defaults.id().isEmpty() ? stackId(file) : StandardTemplate.ID);
    IntSupplier command = () -> cdk.run(name, out.toString(), passed);
    CdkRun run = new CdkRun(file, account, deployed, assembly, arguments, command);
    return switch (name) {
      case "deploy" -> StackUpdate.hasCluster(deployed) ? update(run) : create(run);
      case "destroy" -> destroy(run);
      default -> diff(run);
    };
  }

  /** Returns the account with the CDK's read-only role, if the user can assume it. */
  private Account reader(CdkRun run) {
    return run.account().withLookupRole(qualifier());
  }

  private int diff(CdkRun run) {
    int status = run.command().getAsInt();
    if (StackUpdate.hasCluster(run.deployed())) {
      StackUpdate update = run.compare(reader(run));
      update.warnings().forEach(this::say);
      refusal(update, run).ifPresent(it -> say("deploy would refuse, because " + it));
    }
    return status;
  }

  private Optional<String> refusal(StackUpdate update, CdkRun run) {
    return update
        .checkRemovedGroups(run.account().aws())
        .refusal(allowsUnchecked)
        .or(
            () ->
                allowsDroppedRoutes ? Optional.empty() : update.droppedRoutes(run.account().aws()))
        .map(run::withRemedies);
  }

  private int destroy(CdkRun run) {
    Account account = run.account();
    if (run.config().existingSwarm().isPresent()) {
      OwnManagers.require(Cluster.onAws(run.cluster(), account.aws().clients()));
    }
    refuseDeployRoles(account.deployRoles(run.deployed()));
    say(run.withRemedies(new KeptDisks(run.cluster(), reader(run)).announce()));
    int status = run.command().getAsInt();
    if (status == 0) {
      account.requireDeleted(run.cluster());
      print(KeptResources.explain(run.assembly(), account, run.deployed()));
      // The credentials of a role from before the removal may have expired.
      print(new KeptDisks(run.cluster(), reader(run)).explain());
    } else if (!run.arguments().hasAny("--force", "-f") && !run.arguments().hasYes()) {
      suggestWithoutTerminal("--force");
    }
    return status;
  }

  /** CloudFormation would fail at the policy, and leave half of a cluster. */
  private static void refuseDeployRoles(List<String> roles) {
    if (roles.isEmpty()) {
      return;
    }
    throw new CommandException(
        "nothing was removed, because these roles have the cluster's deploy policy: %s\n  First detach it%s"
            .formatted(
                String.join(", ", roles),
                roles.stream().anyMatch(it -> it.startsWith("github."))
                    ? ": ./apiarist github DESTINATION --remove"
                    : ""));
  }

  private void keepCopy(Path assembly) {
    Path kept = folder.resolve(OUT);
    try {
      new AssemblyCopy(assembly, kept).write();
    } catch (IOException | UncheckedIOException unwritable) {
      say("The template was not saved in %s: %s".formatted(kept, unwritable));
    }
    ignoreOutputInGit();
  }

  /** Keeps {@code cdk.out} out of Git. A folder that {@code --out} names may be meant for Git. */
  private void ignoreOutputInGit() {
    Path file = folder.resolve(OUT).resolve(".gitignore");
    if (!Files.isDirectory(folder.resolve(OUT)) || Files.exists(file)) {
      return;
    }
    try {
      Files.writeString(file, "*\n");
    } catch (IOException unwritable) {
      say("%s was not written: %s".formatted(file, unwritable));
    }
  }

  private int create(CdkRun run) {
    run.account().createAutoScalingRole();
    return deploy(run, reader(run));
  }

  /** Deploys over an existing cluster. Names the harm before, and the remaining steps after. */
  private int update(CdkRun run) {
    Account reader = reader(run);
    StackUpdate update = run.compare(reader);
    Consumer<String> advise = text -> say(run.withRemedies(text));
    NewNodeScript.warning(run.config(), reader).ifPresent(advise);
    update.warnings().forEach(this::say);
    Optional<String> refusal = refusal(update, run);
    if (refusal.isPresent()) {
      throw new CommandException("nothing was changed, because " + refusal.get());
    }
    if (!update.warnings().isEmpty() && !run.arguments().hasYes()) {
      Prompt.standard().confirm("Deploy this update?", cdk.programs().hasTerminal());
    }
    String earlierVersion = reader.version(run.cluster());
    int status = deploy(run, reader);
    if (status == 0) {
      update.waitingServices(earlierVersion, run.account().aws()).ifPresent(this::say);
      update.remainingSteps(earlierVersion, run.account().aws()).ifPresent(advise);
    }
    return status;
  }

  private int deploy(CdkRun run, Account reader) {
    CdkArguments arguments = run.arguments();
    boolean isCreation = !StackUpdate.hasCluster(run.deployed());
    // The CDK's bar redraws its last lines, and would erase others.
    Consumer<String> progress =
        arguments.value("--progress").orElse("").equals("bar") ? _ -> {} : this::say;
    DeploymentWatch watch =
        new DeploymentWatch(reader.aws(), run.cluster(), isCreation, folder.resolve(OUT), progress);
    int status = watch.during(WATCH_INTERVAL, run.command(), text -> print(run.withRemedies(text)));
    if (status != 0) {
      String destroy = destroyCommand(run.file()) + reader.options();
      print(KeptResources.afterFailure(run.assembly(), reader, destroy));
      if (!watch.hasStarted() && !arguments.hasAny("--require-approval") && !arguments.hasYes()) {
        suggestWithoutTerminal("--require-approval=never");
      }
    } else if (run.config().notifications().email().isPresent()) {
      print(new MailSubscription(Cluster.onAws(run.cluster(), reader.aws().clients())).note());
    }
    return status;
  }

  private String destroyCommand(ConfigurationFile file) {
    StringBuilder command = new StringBuilder("./apiarist destroy " + file.config().cluster());
    command.append(" --config ").append(ShellWord.quoteIfNeeded(file.path().toString()));
    context.entrySet().stream()
        .filter(it -> !it.getKey().equals("config"))
        .forEach(
            it ->
                command
                    .append(" -c ")
                    .append(ShellWord.quoteIfNeeded(it.getKey() + "=" + it.getValue())));
    return command.toString();
  }

  private void suggestWithoutTerminal(String option) {
    if (!cdk.programs().hasTerminal()) {
      say("If the CDK could not ask for confirmation, add " + option);
    }
  }

  private String qualifier() {
    return context.getOrDefault("@aws-cdk/core:bootstrapQualifier", Preflight.QUALIFIER);
  }

  private void print(String text) {
    spec.commandLine().getOut().append(Advice.adapt(text)).flush();
  }

  private void preflight(ConfigurationFile file, AwsAccess aws) {
    Report report = Preflight.run(aws, file.config(), qualifier());
    say(report.text());
    if (report.stops()) {
      throw new CommandException(
          "the deployment would fail, so nothing was created\n  Fix the problems above. If a check is wrong, add "
              + SKIP_PREFLIGHT);
    }
  }

  /** Prints to standard error, because scripts read the template's path from standard output. */
  private void say(String text) {
    spec.commandLine().getErr().println(text);
  }

  private int synthesise(ConfigurationFile file, List<String> options) throws IOException {
    Path copy = Files.createTempFile("apiarist", ".yaml");
    try {
      Files.writeString(copy, file.text());
      List<String> command =
          new ArrayList<>(Synth.command(Path.of(System.getProperty("java.io.tmpdir"))));
      command.addAll(List.of("--config", copy.toString()));
      if (!context.containsKey("artifact") && !options.contains("--artifact")) {
        command.addAll(Synth.artifact(checkout));
      }
      command.addAll(options);
      // The app prints the path of the template, which is temporary except for synth.
      Redirect output = name.equals("synth") ? Redirect.INHERIT : Redirect.DISCARD;
      return cdk.programs().run(Map.of("CDK_CONTEXT_JSON", Json.write(context)), command, output);
    } finally {
      Files.delete(copy);
    }
  }
}
