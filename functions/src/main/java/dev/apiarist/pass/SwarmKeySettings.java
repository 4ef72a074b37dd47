package dev.apiarist.pass;

import dev.apiarist.json.Json;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;

/**
 * What a forced start of a manager must know about the swarm. Without a leader, nobody can tell.
 *
 * @param rotations the counter of {@code docker swarm ca --rotate}. A start with another number
 *     rotates the CA (moby/moby {@code daemon/cluster/convert/swarm.go})
 * @param isAutolocked such a start would then fail (https://github.com/moby/moby/issues/36852)
 */
public record SwarmKeySettings(long rotations, boolean isAutolocked) {
  private static final Kind<SwarmKeySettings> KEY_SETTINGS =
      Kind.<SwarmKeySettings>of(
              "KEY_SETTINGS",
              Duration.ofDays(365),
              it ->
                  new SwarmKeySettings(
                      Json.longAt(it, 0, "rotations"), Boolean.TRUE.equals(it.get("autolocked"))),
              it -> Json.object("rotations", it.rotations, "autolocked", it.isAutolocked))
          .in("backups");

  /** Returns Docker's defaults if none were saved. */
  public static SwarmKeySettings lastKnown(ControllerMemory memory) {
    return memory
        .get(KEY_SETTINGS, ControllerMemory.CLUSTER)
        .orElse(new SwarmKeySettings(0, false));
  }

  public void save(ControllerMemory memory) {
    memory.put(KEY_SETTINGS, ControllerMemory.CLUSTER, this);
  }
}
