package dev.apiarist.cli.local;

import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.List;

/** Says which parts of a configuration have no effect in the local cloud. */
final class LeftOut {
  private LeftOut() {}

  static List<String> of(ClusterConfig config) {
    List<String> parts = new ArrayList<>();
    if (config
        .ingress()
        .filter(it -> it.zone().isPresent() || it.certificate().isPresent())
        .isPresent()) {
      parts.add("the domain and its certificate");
    }
    if (config.notifications().email().isPresent()) {
      parts.add("mail");
    }
    if (config.volumes()) {
      parts.add("daily snapshots");
    }
    if (config.efs()) {
      parts.add("the file system's backups");
    }
    if (!Json.objectAt(config.settings(), "roles").isEmpty()) {
      parts.add("the policies of roles");
    }
    if (config.groups().stream().anyMatch(it -> it.spot() > 0)) {
      parts.add("Spot instances");
    }
    parts.addAll(List.of("alarms on metrics", "the VPC"));
    return parts;
  }
}
