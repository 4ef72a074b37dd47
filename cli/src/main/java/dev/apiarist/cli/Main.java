package dev.apiarist.cli;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.AwsOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.HttpsSettings;
import dev.apiarist.cli.access.ServiceControlPolicy;
import dev.apiarist.cli.adopt.AdoptCommand;
import dev.apiarist.cli.adopt.LeaveCommand;
import dev.apiarist.cli.adopt.TakeoverCommand;
import dev.apiarist.cli.bundled.StackCommand;
import dev.apiarist.cli.deploy.BootstrapCommand;
import dev.apiarist.cli.deploy.CdkCommand;
import dev.apiarist.cli.deploy.ConnectCommand;
import dev.apiarist.cli.deploy.ImageCommand;
import dev.apiarist.cli.deploy.PreflightCommand;
import dev.apiarist.cli.exec.ExecCommand;
import dev.apiarist.cli.init.InitCommand;
import dev.apiarist.cli.local.DemoCommand;
import dev.apiarist.cli.local.DownCommand;
import dev.apiarist.cli.local.ServeCommand;
import dev.apiarist.cli.local.UpCommand;
import dev.apiarist.cli.logs.LogsCommand;
import dev.apiarist.cli.maintain.BackupCommand;
import dev.apiarist.cli.maintain.NewSwarmCommand;
import dev.apiarist.cli.maintain.PauseCommand;
import dev.apiarist.cli.maintain.RestoreCommand;
import dev.apiarist.cli.maintain.ResumeCommand;
import dev.apiarist.cli.maintain.UpgradeCommand;
import dev.apiarist.cli.release.GitHubCommand;
import dev.apiarist.cli.release.ReleaseCommand;
import dev.apiarist.cli.remove.RemoveCommand;
import dev.apiarist.cli.report.ConsoleCommand;
import dev.apiarist.cli.report.DoctorCommand;
import dev.apiarist.cli.report.JournalCommand;
import dev.apiarist.cli.report.OutputCommand;
import dev.apiarist.cli.report.PlanCommand;
import dev.apiarist.cli.report.SnapshotCommand;
import dev.apiarist.cli.report.StatusCommand;
import dev.apiarist.cli.report.VolumesCommand;
import dev.apiarist.cli.run.RunCommand;
import dev.apiarist.cli.secrets.SecretsCommands;
import dev.apiarist.cli.stack.StackCommands;
import dev.apiarist.cli.trial.TrialCommand;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Version;
import dev.apiarist.local.checkout.Checkout;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.ScopeType;

/** Entry point of {@code ./apiarist}: all commands and their help. */
@Command(
    name = "./apiarist",
    header = "Runs a Docker Swarm on AWS, or the same cluster on this machine.",
    customSynopsis = "./apiarist [-h] [--version] COMMAND",
    commandListHeading = "",
    footer = {"", "For help with a command, run ./apiarist COMMAND --help."})
public final class Main {
  /** A snapshot has no size limit, because it grows with its swarm. */
  private static final String OUT_OF_MEMORY =
      """
      apiarist: the command has run out of memory
        If it reads a file, check that it is the right one. To allow more memory: export JDK_JAVA_OPTIONS=-Xmx4g\
      """;

  /** Credentials in variables cannot be renewed. */
  private static final String EXPIRED_CREDENTIALS =
      "\n  Your AWS credentials have expired. Log in again. Commands renew those of a profile: set AWS_PROFILE."
          + AwsAccess.REQUESTS_CONTINUE;

  /**
   * Runs one command. The exit status is usually 1 when it fails, and 2 when the arguments are
   * wrong.
   */
  public static void main(String[] arguments) {
    // Without a locale, as in many CI containers, Java would print ? for all but ASCII.
    System.setOut(new PrintStream(System.out, true, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(System.err, true, StandardCharsets.UTF_8));
    System.exit(runWithRemedies(arguments));
  }

  /** Runs a command, whose remedies users can paste. */
  static int runWithRemedies(String... arguments) {
    String first = arguments.length == 0 ? "" : arguments[0];
    CommandLine commands =
        commands(Checkout.here(), it -> first.equals(it) || first.equals(CompletionCommand.NAME))
            .setErr(Advice.errWriter());
    if (InstalledName.isWanted()) {
      InstalledName.useInHelpOf(commands);
      Advice.adaptWith(it -> InstalledName.shorten(CommandCluster.putInto(it, commands)));
    } else {
      Advice.adaptWith(it -> CommandCluster.putInto(it, commands));
    }
    return run(commands, arguments);
  }

  static int run(CommandLine commandLine, String... arguments) {
    commandLine.setExecutionExceptionHandler(
        (failure, command, parsed) -> {
          command.getErr().println("apiarist: " + describe(failure));
          if (!(failure instanceof CommandException) && System.getenv("APIARIST_TRACE") != null) {
            failure.printStackTrace(command.getErr());
          }
          return command.getCommandSpec().exitCodeOnExecutionException();
        });
    commandLine.setExecutionStrategy(Main::execute);
    // picocli would replace a program's argument @FILE with that file's words, even after --.
    commandLine.setExpandAtFiles(arguments.length == 0 || !arguments[0].matches("exec|run"));
    try {
      return commandLine.execute(arguments);
    } catch (OutOfMemoryError full) {
      commandLine.getErr().println(OUT_OF_MEMORY);
    } catch (RuntimeException | Error broken) {
      commandLine.getErr().println("apiarist: " + broken);
    }
    return 1;
  }

  private static int execute(ParseResult parsed) {
    Integer afterHelp = CommandLine.executeHelpRequest(parsed);
    if (afterHelp != null) {
      return afterHelp;
    }
    HttpsSettings.apply(System.getenv());
    CommandSpec command = parsed.asCommandLineList().getLast().getCommandSpec();
    AwsOptions.of(command).forEach(it -> it.requireAppliedTo(System.getenv()));
    return new RunLast().execute(parsed);
  }

  /** The commands that users see, in the order of the help. A release has fewer than a clone. */
  public static List<CommandGroup> groups(boolean isRelease) {
    List<CommandGroup> groups = new ArrayList<>();
    Collections.addAll(
        groups,
        CommandGroup.of("Start a project", InitCommand.withFlags()),
        CommandGroup.of(
            "Try it on this machine", new DemoCommand(), new UpCommand(), new DownCommand()),
        CommandGroup.of(
            "Look at a cluster",
            new StatusCommand(),
            new DoctorCommand(),
            new ConsoleCommand(),
            new JournalCommand(),
            new PlanCommand(),
            new SnapshotCommand(),
            new VolumesCommand(),
            new OutputCommand()),
        CommandGroup.of(
            "Run a cluster on AWS",
            new PreflightCommand(),
            new TrialCommand(),
            CommandGroup.describe(
                CommandSpec.forAnnotatedObject(new BootstrapCommand()),
                "bootstrap [aws://ACCOUNT/REGION] [arguments for cdk bootstrap]",
                "Prepare an AWS account and region for the CDK, once.",
                "By default, the command uses the account and region of your AWS credentials."),
            CommandGroup.describe(
                CommandSpec.forAnnotatedObject(new CdkCommand("synth")),
                "synth [--config FILE] [--out DIRECTORY] [--artifact FILE]",
                "Write the CloudFormation template. Needs no AWS account.",
                "`--out` sets the folder for the template and its assets (default: `cdk.out`).",
                "`--artifact` names a zip file with the functions' code (default: the code of this version)."),
            cdk("diff", "Show what `deploy` would change.", "docs/upgrade.md#change-the-cluster"),
            CommandGroup.describe(
                CommandSpec.forAnnotatedObject(new CdkCommand("deploy")),
                "deploy [CLUSTER] [--config FILE] [--skip-preflight] [--allow-unchecked-nodes] [--allow-dropped-routes] [arguments for cdk deploy]",
                "Create or update the cluster in your AWS account.",
                "Runs `preflight`, unless you add `--skip-preflight`. Then runs `cdk deploy` with your shell's AWS credentials. Other arguments, such as `--profile`, are passed to the CDK.",
                "At a terminal, it asks before an update that would cost nodes or data, unless you add `--yes`.",
                "It refuses to remove a group while one of its nodes has data, or cannot be checked. `--allow-unchecked-nodes` goes on if the check is impossible.",
                "It refuses an update that would cost a running service its route, unless you add `--allow-dropped-routes`.",
                "`CLUSTER` must be the cluster that the file describes.",
                "See docs/upgrade.md#change-the-cluster."),
            new UpgradeCommand(),
            new PauseCommand(),
            new ResumeCommand(),
            new ImageCommand(),
            cdk(
                "destroy",
                "Remove the cluster from your AWS account.",
                "docs/upgrade.md#remove-the-cluster")),
        CommandGroup.of(
            "Deploy services",
            new ReleaseCommand(),
            new SecretsCommands(),
            new RemoveCommand(),
            new GitHubCommand(),
            new ConnectCommand(),
            new StackCommands(),
            new ExecCommand(),
            new RunCommand(),
            new LogsCommand(),
            new StackCommand.Router(),
            new StackCommand.Monitoring(),
            new StackCommand.Logging(),
            new StackCommand.Example()),
        CommandGroup.of(
            "Back up and recover",
            new BackupCommand(),
            new RestoreCommand(),
            new NewSwarmCommand()),
        CommandGroup.of(
            "Take over an existing swarm",
            new AdoptCommand(),
            new TakeoverCommand(),
            new LeaveCommand()),
        CommandGroup.of("Set up your shell", new InstallCommand(), new CompletionCommand()));
    if (!isRelease) {
      groups.add(DevelopmentCommands.group());
    }
    return groups;
  }

  /** The commands that can run here. */
  public static CommandLine commands() {
    return commands(Checkout.here());
  }

  static CommandLine commands(Checkout checkout) {
    return commands(checkout, _ -> true);
  }

  /** The help lists all commands, but only those with a wanted name can run. */
  private static CommandLine commands(Checkout checkout, Predicate<String> isWanted) {
    // The launcher script recognises a release by the same file.
    List<CommandGroup> groups = groups(Files.exists(checkout.root().resolve("lib/apiarist.jar")));
    // The CLI speaks English, and picocli sorts options by the default locale.
    Locale.setDefault(Locale.ROOT);
    CommandLine all = new CommandLine(new Main());
    Stream.concat(Stream.of(CommandGroup.of("Hidden", new ServeCommand())), groups.stream())
        .flatMap(it -> it.commands(isWanted).stream())
        .forEach(all::addSubcommand);
    all.getHelpSectionMap()
        .put(
            UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
            _ -> groups.stream().map(CommandGroup::help).collect(Collectors.joining()));
    all.getCommandSpec()
        .addOption(
            OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .scopeType(ScopeType.INHERIT)
                .description("Show this help.")
                .build())
        .addOption(
            OptionSpec.builder("--version")
                .versionHelp(true)
                .description("Show the version.")
                .build())
        .version("Apiarist " + Version.current());
    for (CommandLine command : all.getSubcommands().values()) {
      command
          .getCommandSpec()
          .usageMessage()
          .descriptionHeading("%n")
          .parameterListHeading("%n")
          .optionListHeading("%n");
    }
    return all;
  }

  private static CommandSpec cdk(String command, String header, String page) {
    return CommandGroup.describe(
        CommandSpec.forAnnotatedObject(new CdkCommand(command)),
        command + " [CLUSTER] [--config FILE] [arguments for cdk " + command + "]",
        header,
        "Runs `cdk "
            + command
            + "` with your shell's AWS credentials. Other arguments, such as `--profile`, are passed to the CDK.",
        "`CLUSTER` must be the cluster that the file describes.",
        "See " + page + ".");
  }

  private static String describe(Exception failure) {
    String message = failure.getMessage();
    if (message == null) {
      return failure.getClass().getSimpleName();
    }
    return DependencyException.isCausedBy(failure, "ExpiredToken", "ExpiredTokenException")
        ? message + EXPIRED_CREDENTIALS
        : ServiceControlPolicy.explain(message);
  }
}
