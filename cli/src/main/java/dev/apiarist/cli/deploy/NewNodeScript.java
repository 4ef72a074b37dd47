package dev.apiarist.cli.deploy;

import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.node.OutOfDateNodes;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.Section;
import java.util.Optional;

/** Warns of a deployment that makes all nodes out of date, which the CDK's diff does not show. */
final class NewNodeScript {
  private NewNodeScript() {}

  /** Returns the warning if the deployed stack has an earlier node script than this version. */
  static Optional<String> warning(ClusterConfig config, Account account) {
    return account
        .nodeScriptVersion(config.cluster().value())
        .filter(deployed -> deployed < OutOfDateNodes.OLDEST_CURRENT_VERSION)
        .map(
            _ ->
                "This version has a new node script, so all nodes become out of date.\n  "
                    + consequence(config));
  }

  static boolean upgradesAutomatically(ClusterConfig config) {
    Section root = Section.lenient("", config.settings());
    return root.section("capacity", CapacitySettings::readCluster).autoUpgrade();
  }

  private static String consequence(ClusterConfig config) {
    return upgradesAutomatically(config)
        ? "capacity.autoUpgrade is on, so Apiarist will replace every node: in its group's next"
            + " window, or at once without windows.\n  To choose the time yourself, set"
            + " capacity.autoUpgrade: off before you deploy."
        : "They keep working. To replace them: ./apiarist upgrade " + config.cluster();
  }
}
