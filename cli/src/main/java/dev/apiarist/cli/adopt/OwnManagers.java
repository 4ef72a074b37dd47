package dev.apiarist.cli.adopt;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.WebhookClient;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Protects the user's own nodes when a cluster that has joined their swarm is removed. */
public final class OwnManagers {
  private OwnManagers() {}

  /**
   * Checks that nodes which do not belong to a cluster keep a manager without it.
   *
   * @throws CommandException if they would not
   */
  public static void require(Cluster cluster) {
    Map<String, String> environment = cluster.webhookVariables();
    // A stack whose first deployment has failed has no webhook, and no node.
    if (!environment.getOrDefault("WEBHOOK_URL", "").isEmpty()) {
      try (WebhookClient webhook = WebhookClient.of(environment)) {
        require(webhook.status());
      }
    }
  }

  static void require(Map<String, @Nullable Object> status) {
    String error = Json.textAt(status, "", "swarmError");
    boolean hasManagers =
        Json.listAt(status, "groups").stream()
            .filter(group -> Json.textAt(group, "", "role").equals("manager"))
            .flatMap(group -> Json.listAt(group, "instances").stream())
            .anyMatch(instance -> Json.textAt(instance, "", "state").equals("InService"));
    if (!error.isEmpty() && hasManagers) {
      throw new CommandException(
          "it is unknown whether your own nodes have a manager without the cluster: " + error);
    }
    List<@Nullable Object> others =
        Json.listAt(status, "nodes").stream()
            .filter(node -> Json.at(node, "instance") == null)
            .filter(node -> !Json.textAt(node, "", "state").equals("down"))
            .toList();
    if (!others.isEmpty()
        && others.stream().noneMatch(node -> Json.textAt(node, "", "role").equals("manager"))) {
      throw new CommandException(
          """
          %s of your own would lose their managers, and their services
            Promote some of these nodes first: ./apiarist leave %s\
          """
              .formatted(
                  ResourceText.count(others.size(), "node"),
                  Json.textAt(status, "CLUSTER", "cluster")));
    }
    if (!others.isEmpty()
        && others.stream()
            .noneMatch(node -> Json.textAt(node, "active", "availability").equals("active"))) {
      throw new CommandException(
          """
          the swarm's services would have no node: none of your own runs tasks now
            Let them run tasks first: ./apiarist leave %s\
          """
              .formatted(Json.textAt(status, "CLUSTER", "cluster")));
    }
  }
}
