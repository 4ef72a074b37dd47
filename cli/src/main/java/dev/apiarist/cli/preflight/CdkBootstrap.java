package dev.apiarist.cli.preflight;

import static dev.apiarist.cluster.DependencyException.unless;

import dev.apiarist.cli.access.AwsAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The CDK's bootstrap in an account and region. A call that AWS refuses throws. */
public record CdkBootstrap(AwsAccess aws, String qualifier) {
  /** Returns 0 if there is no bootstrap with this qualifier. */
  public long version() {
    return Target.parameter(aws, "/cdk-bootstrap/" + qualifier + "/version")
        .map(Long::parseLong)
        .orElse(0L);
  }

  /** Whether the stack exists that {@code cdk bootstrap} would change, with any qualifier. */
  public boolean hasStack() {
    Map<String, String> request = Map.of("StackName", "CDKToolkit");
    return unless(
            "ValidationError",
            () -> aws.query("cloudformation", "2010-05-15", "DescribeStacks", request))
        .isPresent();
  }

  /** Returns the arguments of the command {@code bootstrap}, without a profile. */
  public List<String> arguments(String account) {
    List<String> arguments = new ArrayList<>();
    arguments.add("aws://%s/%s".formatted(account, aws.clients().region()));
    if (!qualifier.equals(Preflight.QUALIFIER)) {
      arguments.addAll(List.of("--qualifier", qualifier));
    }
    return arguments;
  }
}
