package dev.apiarist.local.account;

import dev.apiarist.local.aws.AwsEndpoint;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.local.cloud.LocalCloudOptions;
import dev.apiarist.local.cloudformation.CloudAssembly;
import dev.apiarist.local.cloudformation.StackException;
import dev.apiarist.local.ec2.Pricing;
import dev.apiarist.local.iam.Identities;
import dev.apiarist.local.iam.RolePolicies;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * An account before its first deployment. Its endpoint answers what {@code ./apiarist preflight}
 * reads, and accepts the commands that raise its limits.
 */
public final class ImitatedAccount implements AutoCloseable {
  /** How an account differs from one that can run any small cluster. */
  public enum Trait {
    /** Not bootstrapped, with 5 vCPUs and 10 concurrent Lambda runs. */
    NEW,
    /** EC2 has not verified the account yet. */
    UNVERIFIED,
    FREE_PLAN,
    /** Lambda allows 512 MB for a function. No API shows that limit. */
    SMALL_FUNCTIONS,
    TWO_ZONES,
    /** The region has no {@code t3} types, and its third zone no {@code c7g}. */
    MISSING_TYPE,
    /** The second private subnet of its VPC has no route to the internet. */
    NO_ROUTE,
    /** The user may not read quotas. */
    NO_QUOTA_ACCESS,
    /** Service control policies deny {@code iam:*Provider*}, and all regions but its own. */
    FIXED_POLICIES,
    /** A service control policy denies the price list in every region. */
    NO_PRICES,
    /** Its zone Z0123456789ABC for {@code example.com} is private, so no certificate is issued. */
    PRIVATE_ZONE,
    /** That zone has records for {@code shop.example.com} and {@code *.shop.example.com}. */
    USED_DOMAIN,
    /** Others use its quotas, EBS has a key of its own, and a cluster {@code demo} left names. */
    CROWDED;

    /** Such as {@code free-plan}. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  private final AccountState state;
  private final Identities identities = new Identities(LocalCloud.ACCOUNT, new RolePolicies());
  private final AwsEndpoint endpoint = new AwsEndpoint("127.0.0.1", 0, identities);

  /** Opens the account's endpoint on loopback. */
  public ImitatedAccount(Set<Trait> traits) {
    state = new AccountState(traits);
    // The record of calls starts with the first resource.
    identities.callLog().resource("AWS::EC2::VPC", AccountState.VPC, Map.of());
    add(new AccountEc2(state));
    add(new AccountRoute53(state));
    add(new Pricing());
    AccountApi.SERVICES.forEach(service -> add(new AccountApi(service, state)));
  }

  private void add(AwsService service) {
    endpoint.add(new ControlPolicies(service, state));
  }

  /** Returns variables that lead to this account, and to no profile of the user. */
  public Map<String, String> shell() {
    return Map.of(
        "HOME", "/nonexistent",
        "AWS_REGION", LocalCloud.REGION,
        "AWS_ACCESS_KEY_ID", identities.administrator().accessKey(),
        "AWS_SECRET_ACCESS_KEY", identities.administrator().secretKey(),
        "AWS_ENDPOINT_URL", endpoint.uri().toString());
  }

  /** Does what {@code cdk bootstrap} does. */
  public void bootstrap() {
    state.traits.remove(Trait.NEW);
  }

  /**
   * Starts the stack in a local cloud without a timer. The account then lists the stack's resources
   * and counts them.
   *
   * @throws StackException with AWS's message for each limit that the stack exceeds
   */
  public LocalCloud deploy(LocalCloudOptions options) {
    List<String> refusals = refusals(options.cdkOut());
    if (!refusals.isEmpty()) {
      throw new StackException(String.join("\n", refusals));
    }
    LocalCloud cloud = LocalCloud.startWithoutTimer(options);
    demand(options.cdkOut()).occupy();
    limit(cloud);
    return cloud;
  }

  /** Makes a running local cloud obey the account's policies, and its present quota of vCPUs. */
  public void limit(LocalCloud cloud) {
    AwsEndpoint ofCloud = cloud.services().endpoint();
    ofCloud.add(new AccountApi("iam", state));
    ofCloud.wrap(service -> new ControlPolicies(service, state));
    cloud
        .services()
        .autoScaling()
        .faults()
        .limitCpus(state.quotas.getOrDefault(AccountState.CPUS, 0L));
  }

  /** Returns AWS's message for each limit that the stack of a cloud assembly exceeds. */
  public List<String> refusals(Path cdkOut) {
    return demand(cdkOut).refusals();
  }

  private StackDemand demand(Path cdkOut) {
    return new StackDemand(CloudAssembly.read(cdkOut).template(), state);
  }

  @Override
  public void close() {
    endpoint.close();
  }
}
