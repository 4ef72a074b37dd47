package dev.apiarist.local.account;

import static java.util.stream.Collectors.toMap;

import dev.apiarist.local.account.Inventory.Resource;
import dev.apiarist.local.aws.AwsEndpoint;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.aws.SigV4;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.local.ec2.Pricing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * An {@link ImitatedAccount} in which the real CDK CLI can create, update and delete stacks, in any
 * region. Their resources have names and tags, but no function or node runs.
 */
public final class BootstrappedAccount implements AutoCloseable {
  private final AccountState state = new AccountState(Set.of());
  private final Inventory inventory = new Inventory();
  private final StacksApi stacks = new StacksApi(state, inventory);
  private final CdkRoles roles = new CdkRoles();
  private final AwsEndpoint endpoint = new AwsEndpoint("127.0.0.1", 0, roles);
  private final Set<String> gaps = ConcurrentHashMap.newKeySet();
  private volatile Runnable beforeCdkCall = () -> {};

  /** Opens the account's endpoint on loopback. */
  public BootstrappedAccount() {
    Stream.concat(
            Stream.of("dynamodb", "ecr", "elasticloadbalancing", "sns", "sqs", "tagging"),
            AccountApi.SERVICES.stream().filter(it -> !it.matches("cloudformation|sts")))
        .forEach(name -> add(new InventoryApi(inventory, new AccountApi(name, state))));
    add(new InventoryApi(inventory, new AccountEc2(state)));
    List.of(stacks, roles, new BucketsApi(inventory), new Pricing()).forEach(this::add);
  }

  /** Returns variables that lead to this account as its administrator. */
  public Map<String, String> shell() {
    return Map.of(
        "AWS_REGION", LocalCloud.REGION,
        "AWS_ACCESS_KEY_ID", CdkRoles.ADMINISTRATOR,
        "AWS_SECRET_ACCESS_KEY", "secret",
        "AWS_ENDPOINT_URL", endpoint.uri().toString(),
        "AWS_EC2_METADATA_DISABLED", "true",
        "AWS_CONFIG_FILE", "/nonexistent",
        "AWS_SHARED_CREDENTIALS_FILE", "/nonexistent");
  }

  /** Sets the quota of vCPUs. A stack that needs more fails to launch its instances. */
  public void limitCpus(long cpus) {
    state.quotas.put(AccountState.CPUS, cpus);
  }

  /** Lets a test delay the calls of the CDK CLI. */
  public void beforeCdkCall(Runnable action) {
    beforeCdkCall = action;
  }

  /** Returns the status of each stack by its name. */
  public synchronized Map<String, String> stacks() {
    return stacks.existing().collect(toMap(it -> it.name, ImitatedStack::status));
  }

  /** Deletes all stacks, as a user of AWS's console can. */
  public synchronized void deleteStacks() {
    stacks.existing().forEach(ImitatedStack::delete);
  }

  /** Returns what exists, such as {@code AWS::SQS::Queue orders}. */
  public synchronized List<String> resources() {
    return inventory.all().map(it -> it.type() + " " + it.id()).toList();
  }

  /** Creates a resource outside of any stack, as a running cluster does. */
  public synchronized void create(String type, String id, Map<String, String> tags) {
    inventory.add(new Resource(LocalCloud.REGION, type, id, tags));
  }

  /** Writes an object into a bucket. */
  public synchronized void put(String bucket, String key) {
    inventory.objects(bucket).put(key, "");
  }

  /** Returns the calls that this imitation could not answer. Their callers may have hidden that. */
  public Set<String> gaps() {
    return Set.copyOf(gaps);
  }

  @Override
  public void close() {
    endpoint.close();
  }

  private void add(AwsService service) {
    endpoint.add(
        new AwsService() {
          @Override
          public String signingName() {
            return service.signingName();
          }

          @Override
          public Optional<String> restAction(HttpCall call) {
            return service.restAction(call);
          }

          @Override
          public AwsResponse handle(AwsRequest request) {
            if (request.http().header("user-agent").orElse("").contains("aws-sdk-js")) {
              beforeCdkCall.run();
            }
            return answer(service, request);
          }
        });
  }

  /** Answers one call at a time, so that the services need no locks. */
  private synchronized AwsResponse answer(AwsService service, AwsRequest request) {
    try {
      return service.handle(request);
    } catch (RuntimeException failed) {
      if (!(failed instanceof AwsException it) || it.code().equals(request.unsupported().code())) {
        gaps.add(request.name() + ": " + failed);
      }
      throw failed;
    }
  }

  static String region(AwsRequest request) {
    return SigV4.of(request.http()).orElseThrow().region();
  }

  /** Answers in the Query protocol. */
  static AwsResponse result(AwsRequest request, Map<String, ?> result) {
    return AwsResponse.xml(AccountEc2.write(request.result(""), result, "member").end());
  }
}
