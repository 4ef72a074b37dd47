package dev.apiarist.cli.bundled;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cluster.StackDeployment.Bundled;
import dev.apiarist.local.engine.DemoImages;
import dev.apiarist.store.StackLogin;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * VictoriaLogs, with Vector on every node. Users may have a stack of their own with this name, so
 * it is not reserved.
 */
public record LoggingStack() implements BundledStack {
  private static final String STORE = Bundled.LOGGING.service();
  private static final String COLLECTOR = "logging_vector";
  private static final String CONSTRAINT = "LOGGING_CONSTRAINT";
  static final String USER = "LOGS_USER";
  private static final String PASSWORD = "LOGS_PASSWORD";
  private static final String NUMBER = "[-+]?[\\d._]++(e[-+]?\\d++)?";

  /** https://docs.victoriametrics.com/victorialogs/#list-of-command-line-flags */
  private static final Pattern SIZE = Pattern.compile("(?i)" + NUMBER + "([kmgt]i?b)?");

  /** A final {@code m} could mean minutes or months, so VictoriaLogs refuses it. */
  private static final Pattern DURATION =
      Pattern.compile("(?i:" + NUMBER + "(ms|[smhdwyi])?)+(?<!m)");

  @Override
  public String name() {
    return Bundled.LOGGING.stack();
  }

  @Override
  public Optional<StackLogin> login() {
    return Optional.of(StackLogin.LOGGING);
  }

  /** The local cloud has no images for this stack, and its nodes may lack IPVS. */
  @Override
  public Map<String, String> prepareLocalCloud(DemoImages images) {
    return Map.of("ENDPOINT_MODE", "dnsrr", "PORT_MODE", "host");
  }

  @Override
  public void refuseUsersStack(StackState state) {
    if (!state.services().isEmpty() && !isFromOurFile(state)) {
      throw new CommandException(
          "the stack logging is not from stacks/logging/logging.yml, so this command leaves it alone. Use ./apiarist stack deploy -c FILE logging, or docker stack rm logging");
    }
  }

  /**
   * Recognises the stack by either of its services. A first deployment may have ended after one
   * service, and users may have added others.
   */
  private static boolean isFromOurFile(StackState state) {
    DeployedService store = DeployedService.in(state, STORE);
    DeployedService collector = DeployedService.in(state, COLLECTOR);
    if (store.live().isEmpty()) {
      return collector.variable(USER).isPresent() && collector.variable(PASSWORD).isPresent();
    }
    return store.flag("-storageDataPath").equals(Optional.of("/logs"))
        && store.mounts("logging_logs");
  }

  @Override
  public void choose(
      Settings settings, StackState state, Swarm swarm, Optional<ClusterTemplate> template) {
    DeployedService store = DeployedService.in(state, STORE);
    settings.keepImage("VICTORIALOGS_IMAGE", store);
    settings.keepImage("VECTOR_IMAGE", DeployedService.in(state, COLLECTOR));
    keepLimits(settings, store);
    settings.keep("ENDPOINT_MODE", store.endpointMode());
    settings.keep("PORT_MODE", store.portMode());
    keepLogin(settings, store);
    String constraint = settings.keep(CONSTRAINT, store.constraints().stream().findFirst());
    DataNodes data = new DataNodes(state, template, constraint, settings);
    settings.setInternal("VICTORIALOGS_PIN", data.pinFor(store).constraint());
  }

  /** Keeps the limits, and refuses values with which VictoriaLogs would not start. */
  private static void keepLimits(Settings settings, DeployedService store) {
    String retention = settings.keep("LOGS_RETENTION", store.flag("-retentionPeriod"));
    if (!DURATION.matcher(retention).matches()) {
      throw new CommandException(
          "LOGS_RETENTION=%s: set a duration such as 30d, 8w or 1y".formatted(retention));
    }
    String disk = settings.keep("LOGS_DISK", store.flag("-retention.maxDiskSpaceUsageBytes"));
    if (!SIZE.matcher(disk).matches()) {
      throw new CommandException("LOGS_DISK=%s: set a size such as 500MB or 10GiB".formatted(disk));
    }
  }

  /** Keeps the login, and completes it: VictoriaLogs ignores a password without a user. */
  private static void keepLogin(Settings settings, DeployedService store) {
    settings.keep(USER, store.variable("httpAuth_username").filter(it -> !it.isEmpty()));
    Optional<String> deployed = store.variable("httpAuth_password").filter(it -> !it.isEmpty());
    settings.password(
        PASSWORD, StackLogin.LOGGING, settings.secretFromCaller(PASSWORD).or(() -> deployed));
  }
}
