package dev.apiarist.notification;

import dev.apiarist.json.Json;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Remedies;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A decision to send to the notification targets.
 *
 * @param id the decision's key in the journal; stays the same when the notification is sent again
 */
public record Notification(String id, Decision decision) {
  /** The decision in the format of {@code GET /v1/decisions}, with the cluster's name. */
  String json(String cluster) {
    Map<String, @Nullable Object> tree = Json.object("cluster", cluster);
    tree.putAll(decision.tree());
    return Remedies.forCluster(cluster, Json.write(tree));
  }
}
