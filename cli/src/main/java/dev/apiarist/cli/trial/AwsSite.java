package dev.apiarist.cli.trial;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.ConfigurationFile;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.preflight.MonthlyCost;
import dev.apiarist.cli.preflight.Report;
import dev.apiarist.program.Polling;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** A trial in the account and region of the shell. */
record AwsSite(String name, TrialSize size, AwsAccess aws, Path folder, Programs programs)
    implements Site {
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  @Override
  public void prepare(ConfigurationFile configuration) {
    requirePrograms();
    Advice.out().print(offer(new TrialPreflight(aws, size).require(configuration)));
  }

  private String offer(Report report) {
    String cost =
        report
            .cost()
            .map(
                it ->
                    String.format(
                        Locale.ROOT,
                        "$%.2f to $%.2f an hour, plus traffic",
                        it.minimum() / MonthlyCost.HOURS,
                        it.maximum() / MonthlyCost.HOURS))
            .orElse("unknown");
    return """

    The trial creates the cluster %s, checks it, and removes it.
      Account     %s
      Region      %s
      Cost        %s
      Time limit  %d hours. The removal then takes up to an hour, or two if it fails
    """
        .formatted(
            name,
            report.account().orElse("unknown"),
            report.region(),
            cost,
            TrialRun.LIMIT.toHours());
  }

  /** A missing program would only show after the deployment. */
  private static void requirePrograms() {
    List<String> missing =
        List.of("docker", "ssh", "ssh-keygen", "aws", "session-manager-plugin").stream()
            .filter(program -> !Programs.isInstalled(program))
            .toList();
    if (!missing.isEmpty()) {
      throw new CommandException(
          "the trial needs these programs: %s\n  See docs/access.md#docker-on-your-machine"
              .formatted(String.join(", ", missing)));
    }
  }

  @Override
  public Cluster cluster() {
    return Cluster.onAws(name, aws.clients());
  }

  @Override
  public String place() {
    return aws.clients().region();
  }

  @Override
  public void create(ConfigurationFile configuration, Instant expiry, Terminal screen) {
    startTimer(configuration, expiry);
    screen.success("if this machine is lost, AWS begins to delete the cluster at " + expiry);
    // A rollback would delete the evidence.
    deploy(configuration.path(), expiry, screen, "--no-rollback");
  }

  /** Without rollbacks, CloudFormation refuses to replace a resource. */
  @Override
  public void update(Path configuration, Instant expiry, Terminal log) {
    deploy(configuration, expiry, log, "--rollback");
  }

  private void deploy(Path configuration, Instant expiry, Terminal log, String rollback) {
    DeploymentOutput output = new DeploymentOutput(log::plain);
    try {
      Programs.apiarist(
          folder,
          output,
          "deploy",
          "--config=" + configuration,
          "--skip-preflight",
          "--require-approval=never",
          rollback,
          "--tags=" + Stacks.TAG + "=" + name,
          "--tags=" + Stacks.EXPIRY_TAG + "=" + expiry);
    } catch (CommandException failed) {
      throw new CommandException(output.reason(String.valueOf(failed.getMessage())), failed);
    }
  }

  private void startTimer(ConfigurationFile configuration, Instant expiry) {
    Stacks stacks = stacks();
    stacks.createTimer(Timer.template(configuration.config(), expiry), expiry);
    Stacks.Stack timer;
    do {
      Polling.pause(INTERVAL);
      timer = stacks.describe(stacks.timer()).orElseThrow();
    } while (timer.status().endsWith("PROGRESS"));
    if (!timer.status().equals("CREATE_COMPLETE")) {
      throw new CommandException("cannot create " + stacks.timer() + ": " + timer.reason());
    }
  }

  @Override
  public Map<String, String> logs() {
    return Map.of();
  }

  @Override
  public Remains remove(Terminal screen) {
    // A deployment that continues would create what the removal has just deleted.
    programs.running().forEach(ProcessHandle::destroyForcibly);
    return cleanup(screen::line).run();
  }

  @Override
  public boolean exists() {
    return !cleanup(_ -> {}).find().isEmpty();
  }

  private TrialCleanup cleanup(Consumer<String> say) {
    Leftovers leftovers = new Leftovers(aws, name, Programs::output);
    return new TrialCleanup(stacks(), leftovers, INTERVAL, AwsClients::sleep, say);
  }

  private Stacks stacks() {
    return new Stacks(aws.clients().forSlowCalls(), name);
  }
}
