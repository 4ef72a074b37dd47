package dev.apiarist.cli.bundled;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.StackDeployment.Bundled;
import dev.apiarist.local.engine.DemoImages;
import dev.apiarist.routing.ServiceRoutes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** HAProxy on the nodes behind the load balancer. */
public record RouterStack() implements BundledStack {
  private static final String SERVICE = ServiceRoutes.ROUTER;
  private static final String GROUP = "INGRESS_GROUP";
  private static final String TRUST = "TRUST_FORWARDED_HEADERS";
  private static final String IMAGE = "HAPROXY_IMAGE";
  private static final List<String> NUMBERS =
      List.of("MAXCONN", "TIMEOUT_CLIENT", "TIMEOUT_SERVER", "TIMEOUT_TUNNEL");

  @Override
  public String name() {
    return Bundled.ROUTER.stack();
  }

  @Override
  public Map<String, String> prepareLocalCloud(DemoImages images) {
    return Map.of(IMAGE, images.publishRouter());
  }

  @Override
  public void choose(
      Settings settings, StackState state, Swarm swarm, Optional<ClusterTemplate> template) {
    DeployedService router = DeployedService.in(state, SERVICE);
    settings.deriveWebhook(router);
    RouterGroup groups = new RouterGroup(router, state.nodes(), template);
    String group =
        settings
            .fromCaller(GROUP)
            .filter(it -> !it.isEmpty())
            .or(groups::derived)
            .orElse(settings.defaultOf(GROUP));
    groups.check(settings.set(GROUP, groups.deployed(), group), settings::warn);
    Image image = settings.keepImage(IMAGE, router);
    // Only after a failed pull does the controller add the login, which resumes the update.
    boolean lacksLogin = Service.isInEcr(image.name()) && router.runningTasks() == 0;
    settings.setInternal("FAILURE_ACTION", lacksLogin ? "pause" : "rollback");
    keepOptions(settings, router);
    if (router.runningTasks() > 0 && !Service.isInEcr(image.name()) && isNew(image, router)) {
      swarm.registryError(image, "").ifPresent(it -> refuseIfMissing(settings, image, it));
    }
    describeRestart(settings, router);
  }

  private static void describeRestart(Settings settings, DeployedService router) {
    if (router.runningTasks() == 1) {
      settings.warn("there is only one router. If it must restart, requests fail meanwhile");
    } else if (router.runningTasks() > 1) {
      settings.note("Routers that change restart one at a time, for about two minutes each");
    }
  }

  /** Swarm stops a router before it tries the next. Without a login to ECR, any pull would fail. */
  @Override
  public void pullAhead(
      Map<String, String> variables, StackState state, BiConsumer<Image, String> pullWhere) {
    Image image = new Image(variables.getOrDefault(IMAGE, ""));
    DeployedService router = DeployedService.in(state, SERVICE);
    if (router.runningTasks() > 0 && (Service.isInEcr(image.name()) || isNew(image, router))) {
      pullWhere.accept(image, "node.labels." + LabelKeys.GROUP + " == " + variables.get(GROUP));
    }
  }

  private static boolean isNew(Image image, DeployedService router) {
    return router
        .image()
        .filter(it -> it.equals(image) || it.name().equals(image.reference()))
        .isEmpty();
  }

  /** HAProxy would not start with other values. */
  private static void keepOptions(Settings settings, DeployedService router) {
    if (!settings
        .keep("LEAVE_SECONDS", router.variable("LEAVE_SECONDS"))
        .matches("[0-9]*\\.?[0-9]+[smhd]?")) {
      throw new CommandException("LEAVE_SECONDS must be a number of seconds");
    }
    for (String name : NUMBERS) {
      if (!settings.keep(name, router.variable(name)).matches("[0-9]*")) {
        throw new CommandException(name + " must be a whole number, without a unit");
      }
    }
    if (!settings
        .keep("BALANCE", router.variable("BALANCE"))
        .matches("|roundrobin|leastconn|source|random")) {
      throw new CommandException("BALANCE must be roundrobin, leastconn, source or random");
    }
    if (!settings
        .keep("TCP_RETRIES2", router.sysctl("net.ipv4.tcp_retries2"))
        .matches("[5-9]|1[0-5]")) {
      throw new CommandException("TCP_RETRIES2 must be a number from 5 to 15");
    }
    if (settings.keep(TRUST, router.variable(TRUST)).equals("true")) {
      settings.warnIfKept(TRUST, "visitors who bypass your proxy can forge their address");
    }
  }

  /** After any other error, the nodes may still have the image or a login for it. */
  private static void refuseIfMissing(Settings settings, Image image, String error) {
    if (error.contains("manifest unknown")) {
      throw new CommandException(
          "the registry does not have %s, so the routers could not start. Check %s"
              .formatted(image.reference(), IMAGE));
    }
    settings.warn("cannot check " + image.reference() + ": " + error);
  }
}
