package dev.apiarist.local.cloudformation;

import dev.apiarist.json.Json;
import dev.apiarist.local.autoscaling.AutoScaling;
import dev.apiarist.local.autoscaling.WarmPool;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.aws.XmlWriter;
import dev.apiarist.local.lambda.FunctionUrlServer;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stack, created from a synthesised template. Resource types and properties that the local cloud
 * does not support are errors.
 */
public final class Stack implements AwsService, AutoCloseable {
  private final CloudServices services;
  private final String name;
  private final String id;
  private final Instant createdAt;
  private final Template template;
  private final String templateBody;
  private final Intrinsics intrinsics;
  private final Map<String, CreatedResource> created = new LinkedHashMap<>();
  private final Map<String, String> statuses = new ConcurrentHashMap<>();
  private final List<Event> events = new CopyOnWriteArrayList<>();
  private final Map<String, ResourceType> types = new LinkedHashMap<>();
  private final FunctionTypes functions;
  private final CustomResources customResources;

  private record Event(Instant at, Resource resource, String physicalId, String status) {}

  private Stack(CloudServices services, CloudAssembly assembly) {
    List<String> zones =
        Stream.of("a", "b", "c").map(each -> services.place().region() + each).toList();
    this.services = services;
    this.name = assembly.stackName();
    this.id = services.place().arn("cloudformation", "stack/" + name + "/local");
    this.createdAt = services.clock().instant();
    this.template = Template.of(name, assembly.template());
    this.templateBody = Json.write(assembly.template());
    this.intrinsics = new Intrinsics(this::ref, this::attribute, zones);
    this.functions = new FunctionTypes(services, assembly);
    this.customResources = new CustomResources(services, id);
    RecordedTypes recorded = new RecordedTypes(services);
    IamTypes iam = new IamTypes(services);
    recorded.addTo(types);
    iam.addTo(types);
    new MessagingTypes(services).addTo(types);
    new DataTypes(services).addTo(types);
    new ComputeTypes(services, recorded, iam, zones).addTo(types);
    new LoadBalancingTypes(services).addTo(types);
    functions.addTo(types);
    services.endpoint().add(this);
  }

  /**
   * Creates all resources of a stack, in dependency order.
   *
   * @throws StackException with the first resource that fails. The stack is closed then, but not
   *     the services
   */
  public static Stack create(CloudServices services, CloudAssembly assembly) {
    Stack stack = new Stack(services, assembly);
    List<Resource> resources = stack.template.inOrder();
    // Check all types first, so that nothing is started when one is not supported.
    resources.forEach(stack::type);
    try {
      resources.forEach(stack::createResource);
      return stack;
    } catch (StackException failed) {
      stack.close();
      throw failed;
    }
  }

  /** The name. */
  public String name() {
    return name;
  }

  /** The outputs, by name. */
  public Map<String, String> outputs() {
    Map<String, String> outputs = new LinkedHashMap<>();
    template
        .outputs()
        .forEach(
            (output, tree) ->
                outputs.put(output, String.valueOf(intrinsics.resolve(Json.at(tree, "Value")))));
    return outputs;
  }

  @Override
  public String signingName() {
    return "cloudformation";
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    Map<String, String> form = request.form(Set.of("StackName", "LogicalResourceId"));
    String requested = form.getOrDefault("StackName", name);
    if (!requested.equals(name) && !requested.equals(id)) {
      throw new AwsException(
          400, "ValidationError", "Stack with id " + requested + " does not exist");
    }
    XmlWriter answer = request.result("http://cloudformation.amazonaws.com/doc/2010-05-15/");
    return switch (request.operation()) {
      case "DescribeStacks" -> describe(answer);
      case "DescribeStackResource" -> describe(answer, form.getOrDefault("LogicalResourceId", ""));
      case "DescribeStackEvents" -> describeEvents(answer);
      case "ListStackResources" -> listResources(answer);
      case "GetTemplate" -> AwsResponse.xml(answer.text("TemplateBody", templateBody).end());
      default -> throw request.unsupported();
    };
  }

  private AwsResponse describeEvents(XmlWriter xml) {
    xml.open("StackEvents");
    for (Event event : List.copyOf(events).reversed()) {
      member(xml, event, "Timestamp")
          .text("StackId", id)
          .text("StackName", name)
          .text("EventId", event.resource().logicalId() + "-" + event.status())
          .close();
    }
    return AwsResponse.xml(xml.end());
  }

  private AwsResponse listResources(XmlWriter xml) {
    Map<String, Event> latest = new LinkedHashMap<>();
    events.forEach(event -> latest.put(event.resource().logicalId(), event));
    xml.open("StackResourceSummaries");
    latest.values().forEach(event -> member(xml, event, "LastUpdatedTimestamp").close());
    return AwsResponse.xml(xml.end());
  }

  private static XmlWriter member(XmlWriter xml, Event event, String time) {
    return xml.open("member")
        .text("LogicalResourceId", event.resource().logicalId())
        .text("PhysicalResourceId", event.physicalId())
        .text("ResourceType", event.resource().type())
        .text("ResourceStatus", event.status())
        .text(time, event.at().toString());
  }

  private void setStatus(Resource resource, String physicalId, String status) {
    statuses.put(resource.logicalId(), status);
    events.add(new Event(services.clock().instant(), resource, physicalId, status));
  }

  private AwsResponse describe(XmlWriter answer, String logicalId) {
    Resource resource = template.resources().get(logicalId);
    if (resource == null) {
      throw new AwsException(
          400,
          "ValidationError",
          "Resource %s does not exist for stack %s".formatted(logicalId, name));
    }
    return AwsResponse.xml(
        answer
            .open("StackResourceDetail")
            .text("LogicalResourceId", logicalId)
            .text("ResourceType", resource.type())
            .text("LastUpdatedTimestamp", createdAt.toString())
            .text("ResourceStatus", statuses.getOrDefault(logicalId, ""))
            .end());
  }

  private AwsResponse describe(XmlWriter xml) {
    xml.open("Stacks")
        .open("member")
        .text("StackName", name)
        .text("CreationTime", createdAt.toString())
        .text("StackStatus", "CREATE_COMPLETE")
        .open("Outputs");
    outputs()
        .forEach(
            (key, value) ->
                xml.open("member").text("OutputKey", key).text("OutputValue", value).close());
    return AwsResponse.xml(xml.end());
  }

  /** The function URLs. */
  public List<FunctionUrlServer> functionUrls() {
    return List.copyOf(functions.urls());
  }

  /**
   * Continues the deletion of the stack's Auto Scaling groups, as CloudFormation does it. A group
   * is deleted after the groups that depend on it, and after its warm pool. Its size is set to
   * zero, and it is deleted when it has no instances. So the terminate hook applies, and protected
   * instances remain until they are terminated explicitly
   * (https://github.com/aws/aws-cdk/issues/18179,
   * https://github.com/aws-samples/aws-fault-injection-simulator-workshop/issues/114). {@link
   * #close} deletes the rest.
   *
   * @return whether all groups are deleted
   */
  public boolean deleteGroups() {
    List<Resource> groups =
        template.resources().values().stream()
            .filter(resource -> resource.type().equals(ComputeTypes.GROUP))
            .filter(group -> created.containsKey(group.logicalId()))
            .toList();
    groups.stream()
        .filter(group -> groups.stream().noneMatch(other -> template.needs(other, group)))
        .forEach(this::deleteGroup);
    return groups.isEmpty();
  }

  private void deleteGroup(Resource group) {
    String name = created(group.logicalId()).ref();
    AutoScaling autoScaling = services.autoScaling();
    if (autoScaling.describe(name).warmPool().isPresent()) {
      autoScaling.putWarmPool(name, new WarmPool(0, 0, true));
    }
    if (!autoScaling.describe(name).warmMembers().isEmpty()) {
      return;
    }
    autoScaling.resizeGroup(name, 0, 0);
    if (autoScaling.describe(name).members().isEmpty()) {
      autoScaling.deleteGroup(name);
      created.remove(group.logicalId());
    }
  }

  /** Closes the functions' URLs and event source mappings, and deletes the custom resources. */
  @Override
  public void close() {
    functions.close();
    statuses.replaceAll((resource, status) -> "DELETE_IN_PROGRESS");
    customResources.close();
  }

  private ResourceType type(Resource resource) {
    if (resource.type().startsWith("Custom::")) {
      return customResources::create;
    }
    ResourceType type = types.get(resource.type());
    if (type == null) {
      throw new StackException(
          "the local cloud does not support resource type %s (%s)"
              .formatted(resource.type(), resource.logicalId()));
    }
    return type;
  }

  private void createResource(Resource resource) {
    setStatus(resource, "", "CREATE_IN_PROGRESS");
    try {
      Properties properties =
          new Properties(resource.type() + ".", intrinsics.resolveObject(resource.properties()));
      CreatedResource createdResource = type(resource).create(resource, properties);
      properties.requireAllRead();
      services
          .identities()
          .callLog()
          .resource(resource.type(), createdResource.ref(), properties.all());
      created.put(resource.logicalId(), createdResource);
      setStatus(resource, createdResource.ref(), "CREATE_COMPLETE");
    } catch (RuntimeException failed) {
      throw new StackException(
          "resource %s (%s): %s"
              .formatted(resource.logicalId(), resource.type(), failed.getMessage()),
          failed);
    }
  }

  private CreatedResource created(String logicalId) {
    CreatedResource createdResource = created.get(logicalId);
    if (createdResource == null) {
      throw new StackException("the stack has no resource " + logicalId);
    }
    return createdResource;
  }

  private String ref(String name) {
    if (template.parameters().containsKey(name)) {
      Object parameter = template.parameters().get(name);
      String value = Json.textAt(parameter, "", "Default");
      // The local cloud has no public SSM parameters. Each names its own AMI.
      return Json.textAt(parameter, "", "Type").startsWith("AWS::SSM::Parameter::Value")
          ? "ami" + value.replace('/', '-')
          : value;
    }
    return switch (name) {
      case "AWS::Region" -> services.place().region();
      case "AWS::AccountId" -> services.place().account();
      case "AWS::Partition" -> "aws";
      case "AWS::StackId" -> id;
      case "AWS::URLSuffix" -> "amazonaws.com";
      default -> created(name).ref();
    };
  }

  private @Nullable Object attribute(String logicalId, String attribute) {
    Map<String, ? extends @Nullable Object> attributes = created(logicalId).attributes();
    if (!attributes.containsKey(attribute)) {
      throw new StackException(
          "the local cloud does not support the attribute " + attribute + " of " + logicalId);
    }
    return attributes.get(attribute);
  }
}
