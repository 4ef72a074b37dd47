package dev.apiarist.cli.bundled;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.local.engine.DemoImages;
import java.util.Map;
import java.util.Optional;

/**
 * VictoriaLogs, with Vector on every node. Users may have a stack of their own with this name, so
 * it is not reserved.
 */
public record LoggingStack() implements BundledStack {
  private static final String STORE = "logging_victorialogs";
  private static final String COLLECTOR = "logging_vector";
  private static final String CONSTRAINT = "LOGGING_CONSTRAINT";
  private static final String USER = "LOGS_USER";
  private static final String PASSWORD = "LOGS_PASSWORD";

  @Override
  public String name() {
    return "logging";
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
          "the stack logging is not from stacks/logging/logging.yml, so this command leaves it alone. Use ./apiarist stack deploy or docker stack rm");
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
    settings.keep("LOGS_RETENTION", store.flag("-retentionPeriod"));
    settings.keep("LOGS_DISK", store.flag("-retention.maxDiskSpaceUsageBytes"));
    settings.keep("ENDPOINT_MODE", store.endpointMode());
    settings.keep("PORT_MODE", store.portMode());
    keepLogin(settings, store);
    String constraint = settings.keep(CONSTRAINT, store.constraints().stream().findFirst());
    DataNodes data = new DataNodes(state.nodes(), constraint, settings::warn);
    settings.setInternal("VICTORIALOGS_PIN", data.pinFor(store).constraint());
  }

  /** Keeps the login, and warns unless it has both parts: VictoriaLogs ignores a password alone. */
  private static void keepLogin(Settings settings, DeployedService store) {
    String user = settings.keep(USER, store.variable("httpAuth_username"));
    String password = settings.keepSecret(PASSWORD, store.variable("httpAuth_password"));
    if (user.isEmpty() || password.isEmpty()) {
      settings.warn(
          "without %s and %s, every container can read all logs and write false logs"
              .formatted(USER, PASSWORD));
    }
  }
}
