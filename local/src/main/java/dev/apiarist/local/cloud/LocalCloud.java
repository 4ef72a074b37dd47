package dev.apiarist.local.cloud;

import dev.apiarist.local.autoscaling.AutoScaling;
import dev.apiarist.local.autoscaling.AutoScalingApi;
import dev.apiarist.local.autoscaling.InstanceFleet.Health;
import dev.apiarist.local.aws.AwsEndpoint;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.aws.Pessimism;
import dev.apiarist.local.aws.PessimisticService;
import dev.apiarist.local.cloudformation.CloudAssembly;
import dev.apiarist.local.cloudformation.CloudServices;
import dev.apiarist.local.cloudformation.Stack;
import dev.apiarist.local.cloudwatch.CloudWatch;
import dev.apiarist.local.cloudwatch.CloudWatchLogs;
import dev.apiarist.local.dynamodb.DynamoDb;
import dev.apiarist.local.ec2.Ec2;
import dev.apiarist.local.ec2.Pricing;
import dev.apiarist.local.ecr.Ecr;
import dev.apiarist.local.elb.ElasticLoadBalancing;
import dev.apiarist.local.events.EventFaults;
import dev.apiarist.local.events.EventsApi;
import dev.apiarist.local.events.LocalEventBus;
import dev.apiarist.local.iam.Credentials;
import dev.apiarist.local.iam.Identities;
import dev.apiarist.local.iam.ResourcePolicies;
import dev.apiarist.local.iam.RolePolicies;
import dev.apiarist.local.iam.Sts;
import dev.apiarist.local.lambda.FunctionHost;
import dev.apiarist.local.lambda.FunctionUrlServer;
import dev.apiarist.local.lambda.Lambda;
import dev.apiarist.local.s3.S3;
import dev.apiarist.local.sns.Sns;
import dev.apiarist.local.sqs.Sqs;
import dev.apiarist.local.ssm.Ssm;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * An AWS account on this machine that runs the resources of a synthesised stack. {@link #close}
 * stops all functions and machines.
 */
public final class LocalCloud implements AutoCloseable {
  /** The account ID. */
  public static final String ACCOUNT = "000000000000";

  /** The region. */
  public static final String REGION = "us-east-1";

  /** A request to {@code /_local/interrupt/<instance>} interrupts a Spot instance. */
  private static final String INTERRUPT = "/_local/interrupt/";

  /** A request to {@code /_local/outdate/<group>} makes the group's nodes out of date. */
  public static final String OUTDATE = "/_local/outdate/";

  private static final System.Logger LOG = System.getLogger(LocalCloud.class.getName());

  /** How many execution environments a function may have. */
  private static final int ENVIRONMENTS = 2;

  private final EventFaults eventFaults = new EventFaults();
  private final Deque<AutoCloseable> closing = new ArrayDeque<>();
  private final CloudServices services;
  private final Stack stack;

  private LocalCloud(LocalCloudOptions options) {
    CloudAssembly assembly = CloudAssembly.read(options.cdkOut());
    try {
      this.services = services(options);
      this.stack = Stack.create(services, assembly);
    } catch (RuntimeException failed) {
      close();
      throw failed;
    }
    closing.push(stack);
    services.endpoint().addHandler(INTERRUPT, this::interrupt);
    services.endpoint().addHandler(OUTDATE, this::outdate);
  }

  /**
   * Starts all resources of the stack. Then calls {@link #tick} once a second.
   *
   * @throws dev.apiarist.local.aws.PortTakenException when the AWS port is in use
   * @throws dev.apiarist.local.cloudformation.StackException with the unsupported feature or the
   *     resource that failed. Everything is stopped then
   */
  public static LocalCloud start(LocalCloudOptions options) {
    LocalCloud cloud = startWithoutTimer(options);
    ScheduledExecutorService ticker =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("local-cloud-ticker").daemon().factory());
    ScheduledFuture<?> ticking =
        ticker.scheduleWithFixedDelay(cloud::tickOrLog, 1, 1, TimeUnit.SECONDS);
    cloud.closing.push(ticker);
    cloud.closing.push(() -> ticking.cancel(false));
    return cloud;
  }

  /**
   * Starts all resources of the stack for tests with a virtual clock. The caller must call {@link
   * #tick}.
   */
  public static LocalCloud startWithoutTimer(LocalCloudOptions options) {
    return new LocalCloud(options);
  }

  private CloudServices services(LocalCloudOptions options) {
    InstantSource clock = options.clock();
    RolePolicies rolePolicies = new RolePolicies();
    ResourcePolicies resourcePolicies = new ResourcePolicies();
    Identities identities = new Identities(ACCOUNT, rolePolicies);
    AwsEndpoint endpoint = new AwsEndpoint("127.0.0.1", options.awsPort(), identities);
    closing.push(endpoint);
    AwsEndpoint nodeEndpoint = new AwsEndpoint(options.bindAddressForNodes(), 0, identities);
    closing.push(nodeEndpoint);
    CloudServices.Place place =
        new CloudServices.Place(
            ACCOUNT,
            REGION,
            options.bindAddressForNodes(),
            nodeEndpoint.uri(),
            options.awsPort() == 0 ? 0 : options.awsPort() + 1,
            ENVIRONMENTS);
    CloudWatchLogs logs = new CloudWatchLogs(place.arn("logs", "log-group"), identities, clock);
    nodeEndpoint.add(pessimistic(logs, clock));
    DynamoDb dynamoDb = DynamoDb.start();
    closing.push(dynamoDb);
    nodeEndpoint.add(pessimistic(dynamoDb, clock));
    nodeEndpoint.add(pessimistic(new Sts(identities), clock));
    Sqs sqs = new Sqs(ACCOUNT, REGION, nodeEndpoint.uri(), clock);
    nodeEndpoint.add(pessimistic(sqs, clock));
    S3 s3 = new S3(identities, clock);
    nodeEndpoint.addHandler(s3::page);
    LocalEventBus events = new LocalEventBus(ACCOUNT, REGION, clock, eventFaults);
    Ecr ecr = new Ecr(options.machines().imageRegistry(), identities, clock);
    nodeEndpoint.add(pessimistic(ecr, clock));
    nodeEndpoint.addHandler("/v2/", ecr::pull);
    Ec2 ec2 = new Ec2(nodeEndpoint.uri(), options.machines(), identities, events, clock);
    closing.push(ec2);
    ElasticLoadBalancing loadBalancing =
        new ElasticLoadBalancing(
            identities,
            instance ->
                ec2.privateAddress(instance).filter(_ -> ec2.health(instance) == Health.RUNNING),
            accelerated(clock));
    closing.push(loadBalancing);
    Lambda lambda =
        new Lambda(
            new FunctionHost(
                options.stateDirectory(),
                REGION,
                endpoint.uri(),
                identities,
                ENVIRONMENTS,
                List.of()),
            clock);
    closing.push(lambda);
    Sns sns = new Sns(lambda, resourcePolicies, clock);
    CloudWatch cloudWatch = new CloudWatch(ACCOUNT, REGION, sns, lambda, resourcePolicies, clock);
    nodeEndpoint.add(pessimistic(cloudWatch, clock));
    CloudServices services =
        new CloudServices(
            place,
            clock,
            endpoint,
            identities,
            rolePolicies,
            resourcePolicies,
            sqs,
            new Ssm(place.arn("ssm", "parameter"), identities, clock),
            dynamoDb,
            s3,
            ec2,
            ecr,
            new AutoScaling(clock, ec2, events),
            loadBalancing,
            events,
            lambda,
            sns,
            cloudWatch,
            logs);
    addToEndpoint(services);
    return services;
  }

  /** A clock for the load balancer, whose delays are minutes on AWS. */
  private static InstantSource accelerated(InstantSource clock) {
    Instant start = clock.instant();
    return () ->
        start.plus(
            Duration.between(start, clock.instant()).multipliedBy(ElasticLoadBalancing.SPEED));
  }

  private static void addToEndpoint(CloudServices services) {
    AwsEndpoint endpoint = services.endpoint();
    endpoint.addHandler(services.s3()::page);
    endpoint.addHandler(services.sns()::page);
    Stream.of(
            services.sqs(),
            services.ssm(),
            services.logs(),
            services.dynamoDb(),
            services.ec2(),
            services.ecr(),
            services.sns(),
            services.cloudWatch(),
            new EventsApi(
                services.events(),
                services.place().arn("events", "event-bus/default"),
                services.identities(),
                services.clock()),
            new AutoScalingApi(services.autoScaling()),
            services.loadBalancing(),
            new Pricing(),
            new Sts(services.identities()))
        .forEach(service -> endpoint.add(pessimistic(service, services.clock())));
  }

  private static AwsService pessimistic(AwsService service, InstantSource clock) {
    return new PessimisticService(service, Pessimism.of(service.signingName()), clock);
  }

  /** Advances EC2, Auto Scaling, health checks, schedules and retries by one step. */
  public void tick() {
    services.ec2().tick();
    services.autoScaling().tick();
    services.loadBalancing().tick();
    services.events().tick();
    services.lambda().tick();
  }

  /**
   * Continues the deletion of the stack's groups, as {@link Stack#deleteGroups} describes. Returns
   * true when all are deleted.
   */
  public boolean deleteGroups() {
    return stack.deleteGroups();
  }

  /** The stack's outputs. */
  public Map<String, String> outputs() {
    return stack.outputs();
  }

  /** The stack's name. */
  public String stackName() {
    return stack.name();
  }

  /** The value for {@code AWS_ENDPOINT_URL}. */
  public URI awsEndpoint() {
    return services.endpoint().uri();
  }

  /** The credentials of the account's administrator. */
  public Credentials administrator() {
    return services.identities().administrator();
  }

  /** A function's URL on loopback. Empty when the function has no URL. */
  public Optional<URI> functionUrl(String functionName) {
    return stack.functionUrls().stream()
        .filter(url -> url.function().settings().name().equals(functionName))
        .map(FunctionUrlServer::localUrl)
        .findFirst();
  }

  /** The port on 127.0.0.1 of each port of the load balancer. */
  public Map<Integer, Integer> loadBalancerPorts() {
    return services.loadBalancing().ports();
  }

  /** The services, for tests. */
  public CloudServices services() {
    return services;
  }

  /** Faults that tests inject into the event bus. */
  public EventFaults eventFaults() {
    return eventFaults;
  }

  /**
   * Deletes the custom resources and stops everything in reverse order. A failure is logged and
   * does not prevent the other steps.
   */
  @Override
  public synchronized void close() {
    while (!closing.isEmpty()) {
      try {
        closing.pop().close();
      } catch (Exception failed) {
        LOG.log(Level.WARNING, "cannot close a part of the local cloud", failed);
      }
    }
  }

  private void tickOrLog() {
    try {
      tick();
    } catch (RuntimeException failed) {
      LOG.log(Level.ERROR, "tick failed", failed);
    }
  }

  private HttpAnswer outdate(HttpCall call) {
    String group = call.path().substring(OUTDATE.length());
    try {
      new TemplateVersions(services.ec2(), services.autoScaling()).add(group, same -> same);
      return HttpAnswer.text(
          200,
          "text/plain",
          "the nodes of " + group + " are out of date: run ./apiarist upgrade\n");
    } catch (IllegalArgumentException unknown) {
      return HttpAnswer.text(404, "text/plain", unknown.getMessage() + "\n");
    }
  }

  private HttpAnswer interrupt(HttpCall call) {
    String instance = call.path().substring(INTERRUPT.length());
    try {
      services.ec2().interrupt(instance);
      return HttpAnswer.text(200, "text/plain", instance + " will be terminated in two minutes\n");
    } catch (IllegalArgumentException unknown) {
      return HttpAnswer.text(404, "text/plain", unknown.getMessage() + "\n");
    }
  }
}
