package dev.apiarist.cli.deploy;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cli.access.MinorVersion;
import dev.apiarist.cluster.StackDeployment.Bundled;
import dev.apiarist.cluster.Version;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a cluster still needs after an update.
 *
 * @param before the version of Apiarist before the update; empty if it is unknown
 * @param status the answer of {@code GET /v1/status} after the update; empty if there is none
 */
record UpgradeSteps(
    ClusterConfig config, String before, Optional<Map<String, @Nullable Object>> status) {
  /** Returns a list for the user; empty if nothing is left to do. */
  Optional<String> text() {
    List<String> steps = new ArrayList<>();
    if (isNewVersion()) {
      steps.add(command("connect", "on each machine that has the cluster's Docker context"));
      for (Bundled stack : EnumSet.complementOf(EnumSet.of(Bundled.EXAMPLE))) {
        bundled(stack).ifPresent(steps::add);
      }
    }
    nodes().ifPresent(steps::add);
    if (isNewVersion()) {
      steps.add(
          "Read the upgrade steps since %s in CHANGELOG.md"
              .formatted(before.isEmpty() ? "your earlier version" : before));
    }
    if (steps.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of("The cluster still needs these steps:\n  " + String.join("\n  ", steps));
  }

  /**
   * Whether the update may have brought another build that is not of an earlier version. After a
   * return, the bundled stacks stay as they are.
   */
  private boolean isNewVersion() {
    MinorVersion current = MinorVersion.read(Version.current()).orElseThrow();
    return !before.equals(Version.current())
        && MinorVersion.read(before).filter(it -> it.isAfter(current)).isEmpty();
  }

  private Optional<String> bundled(Bundled stack) {
    String command = stack.name().toLowerCase(Locale.ROOT);
    if (status.isEmpty()) {
      return Optional.of(command(command, "if you use it"));
    }
    return Json.listAt(status.get(), "services").stream()
        .filter(it -> stack.service().equals(Json.at(it, "service")))
        .findFirst()
        .map(_ -> command(command, "keeps your settings"));
  }

  private Optional<String> nodes() {
    if (NewNodeScript.upgradesAutomatically(config)) {
      return Optional.empty();
    }
    if (status.isEmpty()) {
      return Optional.of(command("upgrade", "if status shows nodes that are out of date"));
    }
    long outOfDate =
        Json.listAt(status.get(), "groups").stream()
            .flatMap(it -> Json.listAt(it, "instances").stream())
            .filter(it -> Boolean.TRUE.equals(Json.at(it, "outOfDate")))
            .count();
    if (outOfDate == 0 || Json.at(status.get(), "operations", "upgrade") != null) {
      return Optional.empty();
    }
    return Optional.of(
        command("upgrade", "out of date: " + ResourceText.count((int) outOfDate, "node")));
  }

  private String command(String name, String comment) {
    return "./apiarist %s %s    # %s".formatted(name, config.cluster(), comment);
  }
}
