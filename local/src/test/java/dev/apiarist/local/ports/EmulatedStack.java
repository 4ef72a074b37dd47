package dev.apiarist.local.ports;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.TestEndpoint;
import dev.apiarist.local.cloudformation.CloudAssembly;
import dev.apiarist.program.Wait;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.cloudformation.CloudFormationClient;
import software.amazon.awssdk.services.cloudformation.model.Output;
import software.amazon.awssdk.services.cloudformation.model.Stack;
import software.amazon.awssdk.services.cloudformation.model.StackStatus;

/**
 * Deploys the table and the queues of the synthesised stack to an emulator, through CloudFormation.
 * Emulators do not support the other resources.
 */
final class EmulatedStack implements AutoCloseable {
  private static final String NAME = "apiarist-ports";
  private static final Set<String> TYPES = Set.of("AWS::DynamoDB::Table", "AWS::SQS::Queue");
  private static final Set<String> OUTPUTS = Set.of("TableName", "EventQueueUrl");

  private final CloudFormationClient cloudFormation;

  EmulatedStack(URI endpoint, AwsCredentialsProvider credentials) {
    cloudFormation = TestEndpoint.client(CloudFormationClient.builder(), endpoint, credentials);
  }

  /**
   * Waits until the emulator answers, then deploys the stack.
   *
   * @return the stack's outputs
   */
  Map<String, String> deploy(CloudAssembly assembly) {
    Wait.ENGINES.until("the emulator", this::answers);
    cloudFormation.createStack(
        create -> create.stackName(NAME).templateBody(template(assembly.template())));
    Wait.ENGINES.until("the stack", () -> stack().stackStatus() != StackStatus.CREATE_IN_PROGRESS);
    Stack stack = stack();
    if (stack.stackStatus() != StackStatus.CREATE_COMPLETE) {
      throw new AssertionError(
          "not deployed: " + stack + cloudFormation.describeStackEvents(of -> of.stackName(NAME)));
    }
    return stack.outputs().stream()
        .collect(Collectors.toMap(Output::outputKey, Output::outputValue));
  }

  @Override
  public void close() {
    try (cloudFormation) {
      cloudFormation.deleteStack(delete -> delete.stackName(NAME));
    }
  }

  private boolean answers() {
    try {
      cloudFormation.listStacks();
      return true;
    } catch (SdkClientException notYet) {
      return false;
    }
  }

  private Stack stack() {
    return cloudFormation.describeStacks(describe -> describe.stackName(NAME)).stacks().getFirst();
  }

  private static String template(Map<String, @Nullable Object> whole) {
    Map<String, @Nullable Object> resources = new TreeMap<>(Json.objectAt(whole, "Resources"));
    resources.values().removeIf(resource -> !TYPES.contains(Json.textAt(resource, "", "Type")));
    Map<String, @Nullable Object> outputs = new TreeMap<>(Json.objectAt(whole, "Outputs"));
    outputs.keySet().retainAll(OUTPUTS);
    return Json.write(Map.of("Resources", resources, "Outputs", outputs));
  }
}
