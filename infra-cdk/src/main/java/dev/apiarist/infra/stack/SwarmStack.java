package dev.apiarist.infra.stack;

import dev.apiarist.infra.config.ClusterConfig;
import java.util.Optional;
import software.amazon.awscdk.DefaultStackSynthesizer;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.StackProps;
import software.amazon.awscdk.services.lambda.Code;
import software.constructs.Construct;

/** The stack of one cluster, for {@code ./apiarist deploy}. It fits every account and region. */
public final class SwarmStack extends Stack {
  /** The CDK leaves this ID out of logical IDs. */
  private static final String HIDDEN_ID = "Default";

  /**
   * Creates the stack {@code Apiarist-<cluster>}.
   *
   * @param code the functions' artifact
   */
  public SwarmStack(Construct scope, ClusterConfig config, Code code) {
    this(scope, new ResourceNames(config.cluster()).stack(), config, code);
  }

  /**
   * Creates the stack with another ID, which some logical IDs contain. A change of them would
   * replace rules of security groups that still exist, which EC2 refuses.
   */
  public SwarmStack(Construct scope, String id, ClusterConfig config, Code code) {
    super(scope, id, props(config));
    new Swarm(this, HIDDEN_ID, config, Optional.empty(), code);
  }

  private static StackProps props(ClusterConfig config) {
    return StackProps.builder()
        .stackName(new ResourceNames(config.cluster()).stack())
        .description("Docker Swarm cluster " + config.cluster() + ", managed by Apiarist")
        .analyticsReporting(false)
        // The CLI checks the bootstrap version itself. The check in the template needs a rule and
        // an SSM parameter, which only real CloudFormation can evaluate.
        .synthesizer(
            DefaultStackSynthesizer.Builder.create().generateBootstrapVersionRule(false).build())
        .build();
  }
}
