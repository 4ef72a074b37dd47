package dev.apiarist.infra.stack;

import java.util.List;
import java.util.Map;
import software.amazon.awscdk.ArnComponents;
import software.amazon.awscdk.ArnFormat;
import software.amazon.awscdk.RemovalPolicy;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.services.iam.AccountRootPrincipal;
import software.amazon.awscdk.services.iam.IPrincipal;
import software.amazon.awscdk.services.iam.PolicyStatement;
import software.amazon.awscdk.services.iam.ServicePrincipal;
import software.amazon.awscdk.services.kms.Key;
import software.amazon.awscdk.services.lambda.CfnEventInvokeConfig;
import software.amazon.awscdk.services.lambda.CfnEventInvokeConfig.DestinationConfigProperty;
import software.amazon.awscdk.services.lambda.CfnEventInvokeConfig.OnFailureProperty;
import software.amazon.awscdk.services.lambda.Function;
import software.amazon.awscdk.services.lambda.Permission;
import software.amazon.awscdk.services.sns.ITopic;
import software.amazon.awscdk.services.sns.Topic;
import software.amazon.awscdk.services.sns.subscriptions.LambdaSubscription;
import software.constructs.Construct;

/**
 * Connects CloudWatch alarms with the alarms function, either through an SNS topic or as a direct
 * alarm action. Both invoke the function asynchronously. Failed invocations are retried and end in
 * a dead-letter queue.
 */
final class AlarmSubscriptions extends Construct {
  /** The age after which the function ignores a request. */
  private static final int MAXIMUM_AGE_SECONDS = 15 * 60;

  private static final int RETRIES = 2;

  private final Topic topic;
  private final DeadLetterAlarm deadLetterAlarm;

  AlarmSubscriptions(Construct scope, ResourceNames resourceNames, Function function) {
    super(scope, "Alarms");
    deadLetterAlarm =
        new DeadLetterAlarm(
            new Construct(this, "DeadLetters"),
            "Queue",
            "Alarm",
            resourceNames.webhookDeadLetters(),
            "A request by an alarm or alert failed: see the dead-letter queue.");
    NagExemptions.failures(deadLetterAlarm.queue());
    CfnEventInvokeConfig.Builder.create(this, "Retries")
        .functionName(function.getFunctionName())
        .qualifier("$LATEST")
        .maximumEventAgeInSeconds(MAXIMUM_AGE_SECONDS)
        .maximumRetryAttempts(RETRIES)
        .destinationConfig(
            DestinationConfigProperty.builder()
                .onFailure(
                    OnFailureProperty.builder()
                        .destination(deadLetterAlarm.queue().getQueueArn())
                        .build())
                .build())
        .build();
    topic = topic(resourceNames, key());
    topic.addSubscription(new LambdaSubscription(function));
    allowAlarms(function);
  }

  /** Lets alarms of this account use the function as their action. */
  private static void allowAlarms(Function function) {
    Stack stack = Stack.of(function);
    function.addPermission(
        "AlarmActions",
        Permission.builder()
            .principal(new ServicePrincipal("lambda.alarms.cloudwatch.amazonaws.com"))
            .sourceAccount(stack.getAccount())
            .sourceArn(alarms(stack))
            .build());
  }

  /**
   * Returns the ARNs that alarms can use as actions. They are built from names, because the
   * functions need them as configuration.
   */
  static List<String> actions(Stack stack, ResourceNames resourceNames) {
    PolicyStatements arns = new PolicyStatements(stack, resourceNames);
    return List.of(arns.arn("sns", resourceNames.alarms()), arns.functionArn(FunctionKind.ALARMS));
  }

  ITopic topic() {
    return topic;
  }

  DeadLetterAlarm deadLetters() {
    return deadLetterAlarm;
  }

  /** Creates a key for the topic. CloudWatch cannot use AWS's default key for SNS. */
  private Key key() {
    Key key =
        Key.Builder.create(this, "Key")
            .description("Encrypts the messages of alarms to the cluster.")
            .enableKeyRotation(true)
            .removalPolicy(RemovalPolicy.DESTROY)
            .build();
    key.addToResourcePolicy(fromAlarms(this, List.of("kms:Decrypt", "kms:GenerateDataKey*"), "*"));
    return key;
  }

  private Topic topic(ResourceNames resourceNames, Key key) {
    Topic created =
        Topic.Builder.create(this, "Topic")
            .topicName(resourceNames.alarms())
            .masterKey(key)
            .enforceSsl(true)
            .build();
    created.addToResourcePolicy(fromAlarms(this, List.of("sns:Publish"), created.getTopicArn()));
    created.addToResourcePolicy(
        statement(
            "WhomTheAccountAllows",
            new AccountRootPrincipal(),
            List.of("sns:Publish"),
            created.getTopicArn()));
    return created;
  }

  /** Allows CloudWatch the actions for all alarms of this account and region. */
  static PolicyStatement fromAlarms(Construct scope, List<String> actions, String resource) {
    Stack stack = Stack.of(scope);
    PolicyStatement statement =
        statement(
            "CloudWatchAlarms",
            new ServicePrincipal("cloudwatch.amazonaws.com"),
            actions,
            resource);
    statement.addCondition("StringEquals", Map.of("aws:SourceAccount", stack.getAccount()));
    statement.addCondition("ArnLike", Map.of("aws:SourceArn", alarms(stack)));
    return statement;
  }

  private static PolicyStatement statement(
      String sid, IPrincipal principal, List<String> actions, String resource) {
    PolicyStatement statement = PolicyStatements.allow(sid, actions, List.of(resource));
    statement.addPrincipals(principal);
    return statement;
  }

  /** The ARN pattern for all alarms of this account and region. */
  private static String alarms(Stack stack) {
    return stack.formatArn(
        ArnComponents.builder()
            .service("cloudwatch")
            .resource("alarm")
            .resourceName("*")
            .arnFormat(ArnFormat.COLON_RESOURCE_NAME)
            .build());
  }
}
