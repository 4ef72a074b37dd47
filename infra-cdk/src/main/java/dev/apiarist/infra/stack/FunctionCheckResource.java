package dev.apiarist.infra.stack;

import dev.apiarist.bootstrap.setup.StackCheck;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import software.amazon.awscdk.CustomResource;
import software.amazon.awscdk.RemovalPolicy;
import software.constructs.Construct;
import software.constructs.IDependable;

/**
 * The custom resource whose creation fails when the functions cannot work. Its provider is {@code
 * setup}, which runs outside the VPC and so can report that the VPC has no route to AWS. Its
 * properties never change, so updates do not repeat the check.
 */
final class FunctionCheckResource {
  /** The functions without which no node joins or terminates. */
  static final List<FunctionKind> CHECKED = List.of(FunctionKind.CONTROLLER, FunctionKind.ENROLL);

  private FunctionCheckResource() {}

  /**
   * Creates the resource.
   *
   * @param prerequisites all that the functions need
   */
  static CustomResource create(Construct scope, Functions functions, IDependable... prerequisites) {
    String names =
        CHECKED.stream()
            .map(kind -> functions.of(kind).getFunctionName())
            .collect(Collectors.joining(","));
    CustomResource check =
        functions
            .customResource(scope, "FunctionCheck", StackCheck.FUNCTION_CHECK)
            .properties(Map.of("Functions", names))
            // There is nothing to delete. After the rollback of an update, the request would reach
            // the earlier setup, and version 0.1 deletes the cluster's secrets for any resource.
            .removalPolicy(RemovalPolicy.RETAIN)
            .build();
    check.getNode().addDependency(prerequisites);
    return check;
  }
}
