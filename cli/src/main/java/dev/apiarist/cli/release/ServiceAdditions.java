package dev.apiarist.cli.release;

import dev.apiarist.cli.release.settings.ReleaseSettings;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.SpecMerger;
import dev.apiarist.json.Json;
import dev.apiarist.request.ScalingPolicy.ServiceDefaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What the command adds to a service with the project's image. None of it is in the user's files,
 * so a later version can correct it.
 *
 * @param localAws the address of the local cloud for tasks; empty on AWS
 * @param hasHealthPage asks the running service for its health page
 */
record ServiceAdditions(
    BuiltService service, Optional<String> localAws, BooleanSupplier hasHealthPage) {
  private static final Duration HEALTH_INTERVAL = Duration.ofSeconds(5);
  private static final Duration START_INTERVAL = Duration.ofSeconds(1);
  private static final Duration START_PERIOD = Duration.ofMinutes(2);

  /**
   * A service keeps an earlier version's scripts and times until it restarts for another reason.
   */
  Spec apply(Optional<LiveService> live) {
    if (live.isPresent()) {
      Object container = Json.at(live.get().spec().json(), "TaskTemplate", "ContainerSpec");
      Spec asDeployed =
          with(
              deployed(InlineScript.HEALTH, Json.textsAt(container, "Healthcheck", "Test")),
              deployed(InlineScript.FIRST_SIGNAL, Json.textsAt(container, "Command")),
              Json.at(container, "Healthcheck", "StartInterval") != null);
      SpecMerger merger = new SpecMerger(ServiceDefaults.STANDARD);
      if (!merger.changes(asDeployed, live.get()).affectsContainers()) {
        return asDeployed;
      }
      List<String> check = Json.textsAt(container, "Healthcheck", "Test");
      if (reliesOnMissingPage(check)) {
        return with(deployed(InlineScript.HEALTH, check), InlineScript.FIRST_SIGNAL, true);
      }
    }
    return with(InlineScript.HEALTH, InlineScript.FIRST_SIGNAL, true);
  }

  /**
   * Whether its tasks may be healthy only because their script accepts every 404. Today's script
   * names the only page that may be missing.
   */
  private boolean reliesOnMissingPage(List<String> check) {
    return !deployed(InlineScript.HEALTH, check).text().contains(ReleaseSettings.MISSING_PAGE)
        && service.healthArguments().isPresent()
        && check.contains(service.healthPage().orElseThrow())
        && !hasHealthPage.getAsBoolean();
  }

  private static InlineScript deployed(InlineScript script, List<String> command) {
    return script.versionIn(command).orElse(script);
  }

  private Spec with(InlineScript health, InlineScript firstSignal, boolean checksEarly) {
    return service
        .spec()
        .edit(
            json -> {
              var container = Json.objectAt(json, "TaskTemplate", "ContainerSpec");
              service
                  .healthArguments()
                  .ifPresent(it -> addCheck(container, health.command(it), checksEarly));
              if (service.takesFirstSignal()) {
                container.put("Command", firstSignal.command(service.entrypoint()));
                container.put("Args", service.arguments());
              }
              if (service.spec().service().awsRole().isPresent()) {
                localAws.ifPresent(it -> keepInLocalCloud(container, it));
              }
            });
  }

  /** The stack file may set the times. */
  private static void addCheck(
      Map<String, @Nullable Object> container, List<String> command, boolean checksEarly) {
    Map<String, @Nullable Object> check = Json.objectAt(container, "Healthcheck");
    List<String> test = new ArrayList<>(List.of("CMD"));
    test.addAll(command);
    check.put("Test", test);
    check.putIfAbsent("Interval", HEALTH_INTERVAL.toNanos());
    check.putIfAbsent("StartPeriod", START_PERIOD.toNanos());
    if (checksEarly) {
      check.putIfAbsent("StartInterval", START_INTERVAL.toNanos());
    }
    container.put("Healthcheck", check);
  }

  /** Without these variables, the SDKs would call AWS. */
  private static void keepInLocalCloud(Map<String, @Nullable Object> container, String address) {
    List<String> variables = new ArrayList<>(Json.textsAt(container, "Env"));
    if (variables.stream().noneMatch(it -> it.startsWith("AWS_ENDPOINT_URL="))) {
      variables.addAll(List.of("AWS_EC2_METADATA_DISABLED=true", "AWS_ENDPOINT_URL=" + address));
    }
    container.put("Env", variables);
  }
}
