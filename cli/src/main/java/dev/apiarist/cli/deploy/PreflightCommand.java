package dev.apiarist.cli.deploy;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.ClusterStack.StackResource;
import dev.apiarist.cli.access.ConfigurationFile;
import dev.apiarist.cli.preflight.Finding;
import dev.apiarist.cli.preflight.Preflight;
import dev.apiarist.cli.preflight.Report;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.local.account.ImitatedAccount;
import dev.apiarist.local.checkout.Checkout;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Checks an account for a cluster, as {@code deploy} does first. */
@Command(
    name = "preflight",
    header = "Check your AWS account for a cluster, and estimate its cost.",
    description = {
      "The command only reads. It prints each problem with the command or the line of YAML that"
          + " fixes it. The exit status is 1 if the deployment would fail. For a cluster that"
          + " exists, the command only warns.",
      "See docs/production.md#check-your-account."
    })
public final class PreflightCommand implements Callable<Integer> {
  private final AwsAccess shell;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--config", paramLabel = "FILE", description = ConfigurationFile.HELP)
  private @Nullable Path config;

  @Option(names = "--profile", paramLabel = "NAME", description = "The AWS profile to use.")
  private @Nullable String profile;

  @Option(names = "--region", paramLabel = "REGION", description = "The AWS region to check.")
  private @Nullable String region;

  @Option(
      names = "--qualifier",
      paramLabel = "NAME",
      description = "The qualifier of the CDK's bootstrap, if you have chosen one.")
  private String qualifier = Preflight.QUALIFIER;

  @Option(
      names = "--imitate",
      paramLabel = "TRAIT",
      split = ",",
      description =
          "Check an imitated account on this machine, not AWS. Its traits: ${COMPLETION-CANDIDATES}.")
  private Set<ImitatedAccount.Trait> traits = new HashSet<>();

  public PreflightCommand() {
    this(new AwsAccess(System.getenv()));
  }

  PreflightCommand(AwsAccess shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() {
    ConfigurationFile file =
        ConfigurationFile.choose(Optional.ofNullable(config), Path.of(""), Checkout.here());
    if (!traits.isEmpty()) {
      if (profile != null || region != null) {
        throw new ParameterException(
            spec.commandLine(), "--imitate has its own account: leave out --profile and --region");
      }
      spec.commandLine()
          .getErr()
          .println(
              "In an imitated account, which knows only some instance types, using the "
                  + file.describe());
      try (ImitatedAccount account = new ImitatedAccount(traits)) {
        return check(file.config(), new AwsAccess(account.shell()));
      }
    }
    AwsAccess aws = Optional.ofNullable(profile).map(shell::withProfile).orElse(shell);
    spec.commandLine().getErr().println("On AWS, using the " + file.describe());
    return check(file.config(), Optional.ofNullable(region).map(aws::withRegion).orElse(aws));
  }

  private int check(ClusterConfig cluster, AwsAccess aws) {
    PrintWriter out = spec.commandLine().getOut();
    Report report = Preflight.run(aws, cluster, qualifier, stack -> defaults(cluster, aws, stack));
    out.print(Advice.adapt(report.text()));
    out.flush();
    return report.stops() ? 1 : 0;
  }

  /** Says which defaults {@code deploy} would change. */
  private static List<Finding> defaults(
      ClusterConfig cluster, AwsAccess aws, List<StackResource> stack) {
    List<Finding> findings = new ArrayList<>();
    Account account = new Account(aws, findings::add);
    new AccountDefaults(cluster, stack, account, text -> findings.add(Finding.note(text)))
        .options();
    return findings;
  }
}
