package dev.apiarist.snapshot;

import dev.apiarist.json.Json;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a database that loses idle connections. A virtual address forgets a connection after
 * 15 minutes (https://github.com/moby/moby/issues/31208). PostgreSQL, MySQL and MariaDB leave their
 * first keepalive to the kernel, which waits for two hours.
 */
final class IdleConnectionReader {
  private static final int IPVS_TIMEOUT_SECONDS = 900;

  /** The image says less: users build their own, and run backups with the database's. */
  private static final Pattern DATA_FOLDER =
      Pattern.compile("/(var/lib|bitnami)/(postgresql|pgsql|mysql|mariadb)(/.*)?");

  /** The settings of the kernel, PostgreSQL and MariaDB. 0 means the kernel's default. */
  private static final Pattern KEEPALIVE =
      Pattern.compile("(?i)tcp[_-]keepalives?[_-](?:time|idle)=([1-9]\\d{0,5})(min)?s?\\b");

  private IdleConnectionReader() {}

  static boolean losesIdleConnections(@Nullable Object service) {
    Object container = Json.objectAt(service, "Spec", "TaskTemplate", "ContainerSpec");
    return isDatabase(container) && hasVirtualAddress(service) && !sendsKeepalives(container);
  }

  static boolean isDatabase(Object container) {
    return Json.listAt(container, "Mounts").stream()
        .filter(it -> !Boolean.TRUE.equals(Json.at(it, "ReadOnly")))
        .anyMatch(it -> DATA_FOLDER.matcher(Json.textAt(it, "", "Target")).matches());
  }

  private static boolean hasVirtualAddress(@Nullable Object service) {
    return Json.listAt(service, "Endpoint", "VirtualIPs").stream()
        .anyMatch(it -> !Json.textAt(it, "", "Addr").isEmpty());
  }

  private static boolean sendsKeepalives(Object container) {
    return Stream.concat(
            Json.objectAt(container, "Sysctls").entrySet().stream()
                .map(it -> it.getKey() + "=" + it.getValue()),
            Stream.of("Command", "Args", "Env").flatMap(it -> Json.textsAt(container, it).stream()))
        .flatMap(setting -> KEEPALIVE.matcher(setting).results())
        .mapToInt(it -> Integer.parseInt(it.group(1)) * (it.group(2) == null ? 1 : 60))
        .anyMatch(seconds -> seconds < IPVS_TIMEOUT_SECONDS);
  }
}
