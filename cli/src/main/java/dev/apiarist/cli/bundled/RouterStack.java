package dev.apiarist.cli.bundled;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.local.engine.DemoImages;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** HAProxy on the nodes behind the load balancer. */
public record RouterStack() implements BundledStack {
  private static final String GROUP = "INGRESS_GROUP";
  private static final String TRUST = "TRUST_FORWARDED_HEADERS";
  private static final String IMAGE = "HAPROXY_IMAGE";
  private static final List<String> NUMBERS =
      List.of("LEAVE_SECONDS", "MAXCONN", "TIMEOUT_CLIENT", "TIMEOUT_SERVER", "TIMEOUT_TUNNEL");

  @Override
  public String name() {
    return "ingress";
  }

  @Override
  public Map<String, String> prepareLocalCloud(DemoImages images) {
    return Map.of(IMAGE, images.publishRouter());
  }

  @Override
  public void choose(Settings settings, Swarm swarm, Optional<ClusterTemplate> template) {
    StackState state = swarm.state();
    DeployedService router = DeployedService.in(state, "ingress_router");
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
    keepOptions(settings, router);
    if (router.runningTasks() > 0
        && !router.image().map(Image::name).equals(Optional.of(image.name()))) {
      requireInRegistry(swarm, image);
    }
    if (router.runningTasks() == 1) {
      settings.warn("there is only one router. If it must restart, requests fail meanwhile");
    }
  }

  /** HAProxy would not start with other values. */
  private static void keepOptions(Settings settings, DeployedService router) {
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
    if (settings.keep(TRUST, router.variable(TRUST)).equals("true")) {
      settings.warnIfKept(TRUST, "visitors who bypass your proxy can forge their address");
    }
  }

  /** After any other error, the nodes may still have the image or a login for it. */
  private static void requireInRegistry(Swarm swarm, Image image) {
    if (swarm.registryError(image, "").filter(it -> it.contains("manifest unknown")).isPresent()) {
      throw new CommandException(
          "the registry does not have "
              + image.reference()
              + ", so the routers could not start. Check "
              + IMAGE);
    }
  }
}
