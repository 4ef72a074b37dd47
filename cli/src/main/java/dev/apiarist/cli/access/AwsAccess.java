package dev.apiarist.cli.access;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.aws.XmlElement;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.utils.cache.CachedSupplier;
import software.amazon.awssdk.utils.cache.RefreshResult;

/**
 * The user's account and region. Nothing is looked up before the first call, which throws {@link
 * CommandException} without credentials or a region.
 */
public final class AwsAccess {
  /** Some commands wait for hours, longer than a login lasts. */
  public static final String REQUESTS_CONTINUE =
      "\n  An upgrade, takeover or leave that is already requested continues without this command.";

  private static final String REGION = "AWS_REGION";

  private final AwsLogin login;
  private @Nullable AwsClients clients;

  /**
   * @param shell the environment, in which credentials and a region come first
   */
  public AwsAccess(Map<String, String> shell) {
    this(new AwsLogin(shell, Optional.empty()));
  }

  private AwsAccess(AwsLogin login) {
    this.login = login;
  }

  /** Uses a profile, whatever credentials the shell has. */
  public AwsAccess withProfile(String profile) {
    return new AwsAccess(new AwsLogin(login.shell(), Optional.of(profile)));
  }

  /** Uses another region than that of the shell or the profile. */
  public AwsAccess withRegion(String region) {
    return new AwsAccess(new AwsLogin(shellIn(region), login.chosen()));
  }

  private Map<String, String> shellIn(String region) {
    Map<String, String> shell = new HashMap<>(login.shell());
    shell.put(REGION, region);
    return shell;
  }

  /** Returns the option for the chosen profile in a printed command, after a space; or "". */
  public String profileOption() {
    return login.chosen().map(profile -> " --profile " + profile).orElse("");
  }

  public Optional<String> region() {
    return login.region();
  }

  public String requiredRegion() {
    return region()
        .orElseThrow(() -> new CommandException("no AWS region is set\n  export AWS_REGION=…"));
  }

  /** Assumes a role now, and again before each session of an hour ends. */
  public AwsAccess withRole(String arn) {
    Supplier<AwsCredentials> session = CachedSupplier.builder(() -> assume(arn)).build();
    var _ = session.get();
    AwsAccess role = new AwsAccess(login);
    role.clients = AwsClients.of(shellIn(clients().region()), session::get, InstantSource.system());
    return role;
  }

  private RefreshResult<AwsCredentials> assume(String role) {
    XmlElement keys =
        query(
                "sts",
                "2011-06-15",
                "AssumeRole",
                Map.of("RoleArn", role, "RoleSessionName", "apiarist"))
            .child("Credentials");
    AwsCredentials session =
        AwsSessionCredentials.create(
            keys.text("AccessKeyId"), keys.text("SecretAccessKey"), keys.text("SessionToken"));
    return RefreshResult.builder(session)
        .staleTime(Instant.now().plus(Duration.ofMinutes(50)))
        .build();
  }

  public synchronized AwsClients clients() {
    if (clients == null) {
      AwsCredentialsProvider credentials = login.credentials();
      var _ = credentials.resolveCredentials();
      clients =
          AwsClients.of(shellIn(requiredRegion()), renewed(credentials), InstantSource.system());
    }
    return clients;
  }

  private static AwsCredentialsProvider renewed(AwsCredentialsProvider credentials) {
    return () -> {
      try {
        return credentials.resolveCredentials();
      } catch (CommandException expired) {
        throw new CommandException(expired.getMessage() + REQUESTS_CONTINUE, expired);
      }
    };
  }

  /**
   * For what the user did not ask AWS for. From here on, the process does not ask the metadata
   * service: outside of EC2, something else may have its address.
   *
   * @return empty without credentials or a region
   */
  public Optional<AwsClients> clientsIfLoggedIn() {
    if (login.variable("AWS_EC2_METADATA_DISABLED").isEmpty()) {
      System.setProperty("aws.disableEc2Metadata", "true");
    }
    try {
      return Optional.of(clients());
    } catch (CommandException notLoggedIn) {
      return Optional.empty();
    }
  }

  /** Where the credentials belong. */
  public record Caller(String partition, String account) {
    /**
     * Refuses credentials for another account, which may have a cluster of the same name.
     *
     * @param owner what the message calls the destination or cluster
     */
    public void requireAccount(String owner, String wanted) {
      if (!account.equals(wanted)) {
        throw new CommandException(
            "%s is in the account %s, but your credentials are for %s: choose others with --profile"
                .formatted(owner, wanted, account));
      }
    }
  }

  /** Asks whose credentials these are. That needs no permission. */
  public Caller caller() {
    String[] arn =
        query("sts", "2011-06-15", "GetCallerIdentity", Map.of()).text("Arn").split(":", -1);
    return new Caller(arn[1], arn[4]);
  }

  /** The stack of a cluster, which need not exist. */
  public ClusterStack stack(String cluster) {
    return new ClusterStack(clients(), cluster);
  }

  /**
   * Returns the items of a list in EC2's answer, from all its pages.
   *
   * @param action such as {@code DescribeSubnets}
   * @param list such as {@code subnetSet}
   * @param filters such as {@code vpc-id=vpc-1,vpc-2}
   */
  public List<XmlElement> describe(String action, String list, String... filters) {
    return describe(action, list, Map.of(), filters);
  }

  public List<XmlElement> describe(
      String action, String list, Map<String, String> parameters, String... filters) {
    Map<String, String> all = new HashMap<>(parameters);
    for (int i = 1; i <= filters.length; i++) {
      String[] words = filters[i - 1].split("[=,]", -1);
      all.put("Filter." + i + ".Name", words[0]);
      for (int value = 1; value < words.length; value++) {
        all.put("Filter." + i + ".Value." + value, words[value]);
      }
    }
    return clients().forSlowCalls().aws().list("ec2", "2016-11-15", action, all, list);
  }

  /** Calls an action with the Query protocol, and returns its result. */
  public XmlElement query(
      String service, String version, String action, Map<String, String> parameters) {
    return clients().forSlowCalls().aws().query(service, version, action, parameters);
  }

  /**
   * Calls an operation with the JSON protocol.
   *
   * @param target such as {@code AmazonSSM.GetParameter}
   */
  public Map<String, @Nullable Object> json(
      String service, String version, String target, Map<String, ?> input) {
    String[] names = target.split("\\.", 2);
    return clients().forSlowCalls().aws().json(service, version, names[0], names[1], input);
  }

  /**
   * Returns the items of a list in an answer of the JSON protocol 1.1, from all its pages.
   *
   * @param token the member that leads to the next page
   */
  public List<Map<String, @Nullable Object>> jsonList(
      String service, String target, Map<String, ?> input, String list, String token) {
    List<Map<String, @Nullable Object>> items = new ArrayList<>();
    readPages(request -> json(service, "1.1", target, request), input, list, token, items::add);
    return items;
  }

  /** Only a missing token marks the last page: any page may be empty. */
  static void readPages(
      Function<Map<String, Object>, Object> call,
      Map<String, ?> input,
      String list,
      String token,
      Consumer<Map<String, @Nullable Object>> reader) {
    Map<String, Object> request = new HashMap<>(input);
    String next;
    do {
      Object page = call.apply(request);
      Json.listAt(page, list).forEach(it -> reader.accept(Json.objectAt(it)));
      next = Json.textAt(page, "", token);
      request.put(token, next);
    } while (!next.isEmpty());
  }

  /**
   * Reads from a service with the REST-JSON protocol.
   *
   * @param path with its query, and without a leading slash
   */
  public Map<String, @Nullable Object> get(String service, String operation, String path) {
    return clients().forSlowCalls().aws().rest(service, operation, SdkHttpMethod.GET, path, "");
  }
}
