package dev.apiarist.cli.trial;

import dev.apiarist.local.checkout.Checkout;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Releases two versions of an application, which differ in a config, and rolls back. */
final class ReleaseCheck {
  private static final String STACK =
      """
      services:
        app:
          image: IMAGE
          entrypoint: [sh, -c, "cat /page; exec sleep 86400"]
          stop_signal: KILL
          configs: [page]
          deploy: {endpoint_mode: dnsrr, placement: {constraints: [node.labels.apiarist.group==GROUP]}}
      configs:
        page: {file: page}
      """;

  private ReleaseCheck() {}

  static void run(TrialCluster cluster) {
    Path file = cluster.trial().folder().resolve("release/stack.yml");
    Checkout.writePrivately(
        file, STACK.replace("GROUP", Checks.FRONT).replace("IMAGE", cluster.services().busybox()));
    for (String version : List.of("one", "two")) {
      Checkout.writePrivately(file.resolveSibling("page"), version + "\n");
      stack(cluster, version, "deploy", "--resolve-image=never", "--compose-file=" + file);
    }
    stack(cluster, "one", "rollback");
    cluster.services().docker("stack rm release");
  }

  private static void stack(TrialCluster cluster, String version, String... arguments) {
    String[] all =
        Stream.concat(
                Stream.concat(Stream.of("stack"), Stream.of(arguments)),
                Stream.of("--context=" + cluster.name(), "--watch=5s", "release"))
            .toArray(String[]::new);
    Programs.apiarist(cluster.trial().folder(), cluster.trial().log()::line, all);
    cluster.until(
        "version " + version + " runs",
        () -> cluster.services().prints("release_app", version::equals));
  }
}
