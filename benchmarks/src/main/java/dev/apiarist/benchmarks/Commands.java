package dev.apiarist.benchmarks;

import static java.util.stream.Collectors.joining;

import dev.apiarist.benchmarks.CommandTable.Row;
import dev.apiarist.benchmarks.CommandTable.Version;
import dev.apiarist.benchmarks.function.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures commands and the webhook's routes as users call them: from the archive, beside the last
 * release, on a small input and on one ten times as large. The exit status is 1 when a limit is
 * exceeded.
 */
public final class Commands {
  private static final List<Integer> SCALES = List.of(1, 10);
  private static final int ROUNDS = 3;
  private static final int GROUPS = 2;
  private static final int NODES = 100;
  private static final int SERVICES = 20;
  private static final int LINES = 100;

  /** Allows for the noise of a median of three. */
  private static final double NOT_SLOWER = 1.1;

  private static final String CONSOLE =
      """
      : >address
      apiarist console --snapshot "$snapshot" >address 2>&1 &
      trap 'kill $!; wait $! || :' EXIT
      until grep -q http:// address; do kill -0 $!; sleep 0.2; done
      url=$(grep -om 1 'http://[0-9.:]*' address)
      for _ in 1 2; do curl -fsS -o /dev/null "$url/overview.json"; done
      """;

  private static final String CLOUD =
      """
      cluster: bench
      managers: {count: 1}
      webhook: {requestsPerMinute: 1000}
      groups:
        web: {min: 1, max: 1}
      """;

  private final Path folder;
  private final Map<Version, Archive> archives = new EnumMap<>(Version.class);
  private final CommandTable table = new CommandTable();

  private Commands(Path folder, Path thisVersion, Path lastRelease) throws IOException {
    this.folder = folder;
    archives.put(Version.THIS, new Archive(thisVersion, folder.resolve("this")));
    archives.put(Version.LAST, new Archive(lastRelease, folder.resolve("last")));
  }

  /** Takes the archive of this version, that of the last release, and perhaps {@code --offline}. */
  public static void main(String[] arguments) throws IOException {
    List<String> files = new ArrayList<>(List.of(arguments));
    boolean isOffline = files.remove("--offline");
    if (files.size() != 2) {
      System.err.println("Usage: bench commands [--offline] ARCHIVE ARCHIVE_OF_THE_LAST_RELEASE");
      System.exit(2);
    }
    CommandTable table;
    try (TemporaryDirectory temporary = TemporaryDirectory.create()) {
      var commands =
          new Commands(temporary.directory(), Path.of(files.get(0)), Path.of(files.get(1)));
      commands.writeInputs();
      commands.measureOffline();
      if (!isOffline) {
        commands.archives.forEach(commands::measureInCloud);
      }
      table = commands.table;
    }
    table.lines().forEach(System.out::println);
    table.missed().forEach(miss -> System.out.println("LIMIT MISSED " + miss));
    System.exit(table.missed().isEmpty() ? 0 : 1);
  }

  private void writeInputs() throws IOException {
    Files.writeString(folder.resolve("cloud.yaml"), CLOUD);
    for (int scale : SCALES) {
      Files.write(folder.resolve("snapshot" + scale), LargeSwarm.snapshot(NODES * scale));
      Files.writeString(
          folder.resolve("cluster" + scale),
          "cluster: bench\ngroups:\n" + repeat(GROUPS * scale, "  g#: {min: 1, max: 4}\n"));
      Files.writeString(
          folder.resolve("stack" + scale),
          """
          services:
            talker:
              image: ${IMAGE}
              command: [-c, seq %d; exec sleep infinity]
              stop_grace_period: 1s
          """
                  .formatted(LINES * scale)
              + repeat(SERVICES * scale, "  s#: {image: '${IMAGE}', deploy: {replicas: 0}}\n"));
    }
  }

  private static String repeat(int count, String line) {
    return IntStream.range(0, count).mapToObj(it -> line.replace("#", "" + it)).collect(joining());
  }

  private void measureOffline() {
    Stream.concat(
            Stream.of(
                new Row("--version", "apiarist --version"),
                new Row("--help", "apiarist --help", 0.5),
                new Row("init", "rm -rf shop && mkdir shop && apiarist init shop")),
            SCALES.stream().flatMap(Commands::offline))
        .forEach(row -> measure(row, archives));
  }

  private static Stream<Row> offline(int scale) {
    String snapshot = "../snapshot" + scale;
    String nodes = ", %d nodes".formatted(NODES * scale);
    return Stream.of(
        new Row(
            "synth, %d groups".formatted(GROUPS * scale),
            "apiarist synth --config ../cluster" + scale,
            0.6),
        new Row("plan" + nodes, "apiarist plan --snapshot " + snapshot, NOT_SLOWER),
        new Row("console, two loads" + nodes, "snapshot=" + snapshot + "\n" + CONSOLE));
  }

  /** Only one local cloud can have the ports, so the versions cannot take turns here. */
  private void measureInCloud(Version version, Archive archive) {
    archive.withCloud(
        () ->
            SCALES.stream()
                .flatMap(Commands::inCloud)
                .forEach(row -> measure(row, Map.of(version, archive))));
  }

  /** The first row deploys what the others need. */
  private static Stream<Row> inCloud(int scale) {
    String services = ", %d services".formatted(SERVICES * scale);
    Stream<Row> commands =
        Stream.of(
            new Row(
                "stack deploy" + services,
                "apiarist stack deploy --watch 1s -c ../stack%d shop".formatted(scale)),
            new Row("stack releases" + services, "apiarist stack releases shop"),
            new Row("status" + services, "apiarist status --local bench", 0.7),
            new Row(
                "doctor" + services,
                "apiarist doctor --json --local bench >problems || [[ -s problems ]]"),
            new Row("journal" + services, "apiarist journal --local bench"),
            new Row("exec" + services, "apiarist exec shop_talker -- seq 1", 0.7),
            new Row("logs, %d lines".formatted(LINES * scale), "apiarist logs shop_talker", 0.7));
    Stream<Row> routes =
        Stream.of(
                "GET ping",
                "GET status",
                "GET metrics",
                "POST app-token?request=routes",
                "GET routes?format=haproxy",
                "GET decisions",
                "POST plan",
                "POST scale-service?service=shop_talker&scale=up&to=1")
            .map(it -> new Row("10 × " + it.replaceFirst("\\?.*", "") + services, tenRequests(it)));
    return Stream.concat(commands, routes);
  }

  /** Only the wall time says something about the webhook. The first run waits for the routes. */
  private static String tenRequests(String route) {
    String[] words = route.split(" ", 2);
    return "for _ in {1..10}; do curl -fsS --retry 9 --retry-all-errors -X %s -H \"Authorization: Bearer $WEBHOOK_TOKEN\" \"${WEBHOOK_URL%%/}/v1/%s\"; done"
        .formatted(words[0], words[1]);
  }

  /** The first run is not measured. It fills the caches, so the others meet an unchanged input. */
  private void measure(Row row, Map<Version, Archive> versions) {
    System.out.println("measuring " + row.name() + " ...");
    versions.values().forEach(it -> it.run(row.script()));
    for (int round = 0; round < ROUNDS; round++) {
      versions.forEach((version, archive) -> table.add(row, version, archive.run(row.script())));
    }
  }
}
