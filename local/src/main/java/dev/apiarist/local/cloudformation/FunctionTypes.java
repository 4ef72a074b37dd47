package dev.apiarist.local.cloudformation;

import dev.apiarist.json.Json;
import dev.apiarist.local.elb.ElasticLoadBalancing;
import dev.apiarist.local.events.EventPattern;
import dev.apiarist.local.lambda.FunctionSettings;
import dev.apiarist.local.lambda.FunctionUrlServer;
import dev.apiarist.local.lambda.LambdaApi;
import dev.apiarist.local.lambda.LambdaFunction;
import dev.apiarist.local.lambda.QueueMapping;
import dev.apiarist.local.lambda.StreamMapping;
import dev.apiarist.local.sqs.Queue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates functions, their URLs, permissions and event source mappings. */
final class FunctionTypes implements AutoCloseable {
  private final CloudServices services;
  private final CloudAssembly assembly;
  private final List<FunctionUrlServer> urls = new ArrayList<>();
  private final List<Runnable> mappings = new ArrayList<>();

  FunctionTypes(CloudServices services, CloudAssembly assembly) {
    this.services = services;
    this.assembly = assembly;
    services.endpoint().add(new LambdaApi(services.lambda()));
  }

  void addTo(Map<String, ResourceType> types) {
    types.put("AWS::Lambda::Function", this::function);
    types.put("AWS::Lambda::Url", this::url);
    types.put("AWS::Lambda::Permission", this::permission);
    types.put("AWS::Lambda::EventSourceMapping", this::mapping);
    types.put("AWS::Lambda::EventInvokeConfig", this::eventInvokeConfig);
  }

  List<FunctionUrlServer> urls() {
    return urls;
  }

  @Override
  public void close() {
    mappings.forEach(Runnable::run);
    urls.forEach(FunctionUrlServer::close);
  }

  private CreatedResource function(Resource resource, Properties properties) {
    String name = properties.requiredText("FunctionName");
    String arn = services.place().arn("lambda", "function:" + name);
    String role = properties.requiredText("Role");
    Map<String, String> environment =
        Json.texts(Json.objectAt(properties.tree("Environment"), "Variables"));
    environment.computeIfPresent(
        "APIARIST_INGRESS_DEREGISTRATION_WAIT",
        (_, wait) -> Duration.parse(wait).dividedBy(ElasticLoadBalancing.SPEED).toString());
    // Instances cannot reach the endpoint of the functions, which listens on loopback.
    environment.put("AWS_ENDPOINT_URL_S3", services.place().nodeEndpoint().toString());
    Properties code = properties.required("Code").accept("S3Bucket");
    properties
        .acceptOnly("Runtime", "java25")
        .accept("Architectures", "Description", "LoggingConfig", "RecursiveLoop", "VpcConfig");
    services
        .lambda()
        .create(
            new FunctionSettings(
                name,
                arn,
                assembly.asset(code.requiredText("S3Key")),
                properties.requiredText("Handler"),
                environment,
                Duration.ofSeconds(properties.requiredNumber("Timeout")),
                properties.requiredNumber("MemorySize"),
                role.substring(role.lastIndexOf('/') + 1),
                properties.number("ReservedConcurrentExecutions")));
    return CreatedResource.of(name, "Arn", arn);
  }

  private CreatedResource url(Resource resource, Properties properties) {
    FunctionUrlServer url =
        new FunctionUrlServer(
            services.function(properties.requiredText("TargetFunctionArn")),
            FunctionUrlServer.AuthType.valueOf(properties.requiredText("AuthType")),
            services.identities(),
            services.resourcePolicies(),
            services.place().firstUrlPort(),
            services.place().nodeAddress());
    urls.add(url);
    return CreatedResource.of(resource.generatedName(), "FunctionUrl", url.nodeUrl().toString());
  }

  private CreatedResource permission(Resource resource, Properties properties) {
    services
        .resourcePolicies()
        .allow(
            services.function(properties.requiredText("FunctionName")).settings().arn(),
            properties.requiredText("Principal"),
            properties.requiredText("Action"));
    properties.accept("SourceArn", "SourceAccount", "FunctionUrlAuthType", "InvokedViaFunctionUrl");
    return CreatedResource.of(resource.generatedName());
  }

  private CreatedResource mapping(Resource resource, Properties properties) {
    LambdaFunction function = services.function(properties.requiredText("FunctionName"));
    String source = properties.requiredText("EventSourceArn");
    mappings.add(
        source.contains(":dynamodb:")
            ? streamMapping(properties, function, source)::close
            : queueMapping(properties, function, source)::close);
    return CreatedResource.of(resource.generatedName());
  }

  private QueueMapping queueMapping(Properties properties, LambdaFunction function, String source) {
    return new QueueMapping(
        services.queue(source),
        function,
        properties.requiredNumber("BatchSize"),
        Math.min(
            properties.required("ScalingConfig").requiredNumber("MaximumConcurrency"),
            services.place().pollers()),
        services.place().region());
  }

  private StreamMapping streamMapping(
      Properties properties, LambdaFunction function, String source) {
    for (String action : List.of("DescribeStream", "GetShardIterator", "GetRecords")) {
      requireAllowed(function, "dynamodb:" + action, source);
    }
    properties
        .acceptOnly("StartingPosition", "TRIM_HORIZON")
        .acceptOnly("BisectBatchOnFunctionError", "true");
    if (!properties.texts("FunctionResponseTypes").equals(List.of("ReportBatchItemFailures"))) {
      throw new StackException(
          "the local cloud supports only stream mappings with ReportBatchItemFailures");
    }
    Queue onFailure = onFailure(properties.required("DestinationConfig"));
    requireAllowed(function, "sqs:SendMessage", onFailure.arn());
    return new StreamMapping(
        services.dynamoDb().stream(source.replaceAll(".*:table/|/stream/.*", "")),
        source,
        function,
        new StreamMapping.Settings(
            properties.required("FilterCriteria").objects("Filters").stream()
                .map(filter -> EventPattern.of(Json.parseObject(filter.requiredText("Pattern"))))
                .toList(),
            properties.requiredNumber("BatchSize"),
            Duration.ofSeconds(properties.requiredNumber("MaximumBatchingWindowInSeconds")),
            properties.requiredNumber("MaximumRetryAttempts"),
            Duration.ofSeconds(properties.requiredNumber("MaximumRecordAgeInSeconds"))),
        onFailure,
        services.clock());
  }

  private CreatedResource eventInvokeConfig(Resource resource, Properties properties) {
    properties
        .acceptOnly("Qualifier", "$LATEST")
        // The last retry starts three minutes after the event, so its age does not matter.
        .accept("MaximumEventAgeInSeconds");
    services
        .lambda()
        .configureAsync(
            services.function(properties.requiredText("FunctionName")),
            properties.requiredNumber("MaximumRetryAttempts"),
            properties.object("DestinationConfig").map(this::onFailure));
    return CreatedResource.of(resource.generatedName());
  }

  private Queue onFailure(Properties destinations) {
    return services.queue(destinations.required("OnFailure").requiredText("Destination"));
  }

  private void requireAllowed(LambdaFunction function, String action, String resource) {
    String role = function.settings().role();
    if (!services.rolePolicies().allows(role, action, resource, Map.of())) {
      throw new StackException(
          "the role %s has no permission for %s on %s".formatted(role, action, resource));
    }
  }
}
