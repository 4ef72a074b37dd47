package dev.apiarist.cli.deploy;

import dev.apiarist.cli.access.AccountLimits;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Prompt;
import dev.apiarist.cli.preflight.CdkBootstrap;
import dev.apiarist.cluster.DependencyException;
import java.util.ArrayList;
import java.util.List;

/**
 * Offers at a terminal to bootstrap an account that surely has no bootstrap. All other cases are
 * left to preflight.
 *
 * @param arguments those of {@code deploy}
 */
record BootstrapOffer(Cdk cdk, CdkArguments arguments, String qualifier) {
  /** The options of {@code deploy} that say how to reach the account. */
  private static final List<String> PASSED_ON = List.of("--profile", "--proxy", "--ca-bundle-path");

  /**
   * Asks, and bootstraps the account.
   *
   * @throws CommandException if the user declines, or the bootstrap fails
   */
  void ask(Prompt prompt) {
    // --yes forbids questions, and is no consent to these roles.
    if (!cdk.mayAsk(arguments) || arguments.hasAny("--toolkit-stack-name")) {
      return;
    }
    AwsAccess aws = arguments.applyTo(cdk.aws());
    CdkBootstrap bootstrap = new CdkBootstrap(aws, qualifier);
    if (!isNeeded(bootstrap)) {
      return;
    }
    String account = aws.caller().account();
    prompt.requireYes(question(account, aws.requiredRegion()));
    List<String> all = new ArrayList<>(bootstrap.arguments(account));
    for (String option : PASSED_ON) {
      arguments.value(option).ifPresent(value -> all.addAll(List.of(option, value)));
    }
    if (new BootstrapRun(cdk).run(all) != 0) {
      throw new CommandException("the bootstrap has failed, so the cluster was not deployed");
    }
  }

  private static String question(String account, String region) {
    return """
      The account %s is not bootstrapped for the CDK in %s.
      The bootstrap creates a bucket, an image repository, and roles with administrator permissions.
      To restrict these roles, answer no, and see docs/access.md#who-may-deploy-the-cluster.
      Bootstrap it now?\
      """
        .formatted(account, region);
  }

  /**
   * Whether the region surely has no bootstrap at all. A second bootstrap would rename the roles of
   * one with another qualifier.
   */
  private static boolean isNeeded(CdkBootstrap bootstrap) {
    try {
      return AccountLimits.hasFunctionUrls(bootstrap.aws().requiredRegion())
          && bootstrap.version() == 0
          && !bootstrap.hasStack();
    } catch (DependencyException | CommandException unknown) {
      return false;
    }
  }
}
