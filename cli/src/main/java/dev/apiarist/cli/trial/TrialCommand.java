package dev.apiarist.cli.trial;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.AwsOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.ConfigurationFile;
import dev.apiarist.cli.access.Server;
import dev.apiarist.local.checkout.Checkout;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Creates a small cluster, checks it, saves the evidence and removes it. */
@Command(
    name = "trial",
    header = "Create a small cluster, check it, and remove it.",
    description = {
      "The result and the evidence are saved in the current folder. The exit status is 0 only if"
          + " all checks pass and nothing is left.",
      "See docs/get-started.md#the-trial."
    })
public final class TrialCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AwsOptions awsOptions = new AwsOptions();

  @Option(names = "--local", description = "Use the local cloud instead of AWS.")
  private boolean local;

  @Option(
      names = "--small",
      description =
          "Use at most two instances, which fit a new account's 5 vCPUs and its Free plan. Fewer checks run.")
  private boolean small;

  @Option(names = "--yes", description = "Start without asking.")
  private boolean yes;

  @Option(names = "--list", description = "Only show the checks, and what each one proves.")
  private boolean list;

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "CHECK",
      description = "Run only these checks, and those that they need.")
  private List<String> only = new ArrayList<>();

  @Option(
      names = "--skip",
      split = ",",
      paramLabel = "CHECK",
      description = "Leave out these checks, and those that need them.")
  private List<String> skip = new ArrayList<>();

  @Option(
      names = "--clean",
      paramLabel = "NAME",
      description = "Only remove what an earlier trial has left.")
  private @Nullable String clean;

  @Override
  public Integer call() throws IOException {
    if (local) {
      awsOptions.refuseForLocalCloud("leave them out");
    }
    List<Check> checks = selected();
    if (list) {
      checks.forEach(check -> Advice.out().println(check.line()));
      return 0;
    }
    if (clean != null && !clean.matches("trial-[0-9a-f]{6}")) {
      throw new ParameterException(
          spec.commandLine(), clean + " is not the name of a trial, such as trial-3fa9c1");
    }
    String name =
        clean != null
            ? clean
            : "trial-" + HexFormat.of().formatHex(new SecureRandom().generateSeed(3));
    Path folder = Files.createTempDirectory("apiarist-" + name);
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    try {
      Site site =
          local
              ? new LocalSite(name, size(), Checkout.here(), new Programs())
              : new AwsSite(name, size(), new AwsAccess(System.getenv()), folder, new Programs());
      if (clean != null) {
        if (!site.exists()) {
          System.out.printf(
              "Found no trial %s (%s). It is removed already, or in another account or region.%n",
              name, site.place());
          return 0;
        }
        return new TrialRun(site, folder, Path.of(""), System.out).remove() ? 0 : 1;
      }
      checks = runnable(checks, GuideCheck::whyNoEngine);
      Path file = folder.resolve("apiarist.yaml");
      Files.writeString(file, size().configuration(name, local, checks));
      ConfigurationFile configuration = ConfigurationFile.read(file);
      site.prepare(configuration);
      if (!local && !yes && !confirm()) {
        throw new CommandException("nothing was created. To start without this question: --yes");
      }
      TrialRun run = new TrialRun(site, folder, Path.of(""), System.out);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> interrupt(run, ended)));
      return run.run(configuration, checks) ? 0 : 1;
    } finally {
      try {
        deleteFolders(name);
      } finally {
        ended.complete(true);
      }
    }
  }

  private TrialSize size() {
    return small ? TrialSize.SMALL : TrialSize.WHOLE;
  }

  /**
   * Leaves the guide out of the whole trial on a machine without an engine, which the other checks
   * do not need. A trial that is meant for the guide is refused.
   */
  List<Check> runnable(List<Check> checks, Supplier<Optional<String>> whyNoEngine) {
    Optional<String> why =
        Checks.includes(checks, Checks.GUIDE) ? whyNoEngine.get() : Optional.empty();
    if (why.isEmpty()) {
      return checks;
    }
    if (small || only.contains(Checks.GUIDE)) {
      throw new CommandException(why.get() + "\n  Start Docker, or add --skip " + Checks.GUIDE);
    }
    Advice.out().println("Warning: the check " + Checks.GUIDE + " is left out: " + why.get());
    return Runner.select(checks, List.of(), List.of(Checks.GUIDE));
  }

  private List<Check> selected() {
    try {
      return Runner.select(
          size().checks(),
          only,
          skip,
          small ? "./apiarist trial --small --list" : "./apiarist trial --list");
    } catch (CommandException unknown) {
      throw new ParameterException(spec.commandLine(), unknown.getMessage(), unknown);
    }
  }

  /** Includes the folder of a run that was killed. */
  private static void deleteFolders(String name) throws IOException {
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(temporary, "apiarist-" + name + "*")) {
      all.forEach(Server::deleteTree);
    }
  }

  private static boolean confirm() {
    String answer = IO.readln("Start the trial? [y/N] ");
    return answer != null && answer.strip().matches("(?i)y|yes");
  }

  /** The process ends when this returns. Until then, it ignores further signals. */
  private static void interrupt(TrialRun run, CompletableFuture<Boolean> ended) {
    if (!ended.isDone()) {
      Advice.err()
          .printf(
              "%nInterrupted. Removing the cluster. If you cannot wait: kill -9 %d, and later %s%n",
              ProcessHandle.current().pid(), run.cleanCommand());
      run.stop("interrupted");
      var _ = ended.join();
    }
  }
}
