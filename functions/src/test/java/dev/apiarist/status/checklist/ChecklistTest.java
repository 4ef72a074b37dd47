package dev.apiarist.status.checklist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Platform;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.json.Json;
import dev.apiarist.settings.Section;
import dev.apiarist.settings.ServiceRole;
import dev.apiarist.snapshot.SwarmReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChecklistTest {
  private static final String WEB =
      """
      {"ID": "s", "Endpoint": {"VirtualIPs": [{"Addr": "10.0.1.2/24"}]},
       "Spec": {"Name": "app", "Mode": {"Replicated": {"Replicas": 2}}, "UpdateConfig": {"Order": "start-first"},
         "Labels": {"apiarist.port": "80", "apiarist.servicePath": "/", "apiarist.httpsOnly": "true", "apiarist.errorAlarm": "2%", "a": "b"},
         "TaskTemplate": {"RestartPolicy": {"Condition": "any"}, "Placement": {"Constraints": []},
           "Resources": {"Limits": {"MemoryBytes": 9}, "Reservations": {"NanoCPUs": 1, "MemoryBytes": 1}},
           "ContainerSpec": {"Image": "app:1", "Env": ["A=b"], "CapabilityDrop": ["CAP_NET_RAW"], "CapabilityAdd": ["CAP_KILL"],
             "Healthcheck": {"Test": ["CMD"]}, "StopGracePeriod": 60000000000, "Mounts": [{"Type": "tmpfs", "Source": "/srv", "Target": "/files"}]}}}}
      """;
  private static final List<ServiceRole> ROLES =
      ServiceRole.readAll(Section.lenient("", Json.parseObject("{\"roles\": {\"orders\": {}}}")));

  /** Each row changes a service that passes. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A=b -> A=c | ''
          A=b -> DB_PASSWORD=x | secrets failed
          A=b -> URL=postgres://a:b@db/a | secrets failed
          A=b -> DB_PASSWORD_FILE=x", "TOKEN=/run/secrets/a", "ALLOW_EMPTY_PASSWORD=yes", "URL=http://db:5/a@b | ''
          httpsOnly -> denyHttp | ''
          "true" -> "false" | https failed
          apiarist.servicePath -> c; apiarist.port -> traefik.port | https unknown
          CAP_NET_RAW -> ALL | ''
          CAP_NET_RAW -> ALL; CAP_KILL -> NET_RAW | net-raw failed
          CAP_NET_RAW -> CAP_MKNOD; [] -> ["node.labels.apiarist.group == data"] | net-raw unknown
          "CMD" -> "NONE" | health-check failed
          ["CMD"] -> null | health-check unknown
          "Replicas": 2 -> "Replicas": 1 | replicas failed
          "a": "b" -> "apiarist.scaleMin": "1" | replicas failed
          "Replicas": 2 -> "Replicas": 0; "a": "b" -> "dev.apiarist.asleep": "2 a" | ''
          "Replicas": 2 -> "Replicas": 0; "a": "b" -> "dev.apiarist.asleep": "1 a" | replicas failed
          start-first -> stop-first | start-first failed
          Limits -> Other | memory-limit failed
          NanoCPUs -> Other | reservations failed
          apiarist.errorAlarm -> other | error-alarm failed
          "80" -> "http" | https unknown, error-alarm unknown
          "tmpfs" -> "volume", "VolumeOptions": {"DriverConfig": {"Name": "other"}}; "Replicas": 2 -> "Replicas": 1 | spot failed
          CAP_NET_RAW -> CAP_MKNOD; [] -> ["node.id == w"] | ''
          apiarist.servicePath -> c; apiarist.port -> apiarist.queue | grace-period failed
          apiarist.servicePath -> c; apiarist.port -> apiarist.queue; 600 -> 610 | ''
          apiarist.servicePath -> c; apiarist.port -> apiarist.cron; any -> none; "Replicas": 2 -> "Replicas": 0 | time-limit failed
          tmpfs -> volume; start-first -> stop-first; "Replicas": 2 -> "Replicas": 1 | local-data failed, spot failed
          tmpfs -> bind; [] -> ["node.labels.apiarist.purchase != spot"] | local-data failed
          tmpfs -> volume; "/srv" -> "" | local-data failed
          tmpfs -> volume; "/srv" -> ""; "a": "b" -> "apiarist.disposable": "/files" | ''
          /files -> /var/lib/mysql | pinned-image failed, idle-connections failed
          /files -> /var/lib/mysql; app:1 -> app:1@sha256:1; Addr -> Other | ''
          Limits -> Other; NanoCPUs -> Other; "a": "b" -> "apiarist.accept": "https, Memory-Limit" | memory-limit accepted, reservations failed
          Limits -> Other; "a": "b" -> "com.docker.stack.namespace": "ingress" | ''
      """)
  void judgesAService(String changes, String verdicts) {
    String service = WEB;
    for (String change : changes.split("; ", -1)) {
      String[] texts = change.split(" -> ", 2);
      assertThat(service).contains(texts[0]);
      service = service.replace(texts[0], texts[1]);
    }

    assertThat(verdicts(report(service, "a", "b", "c"))).isEqualTo(verdicts);
  }

  @ParameterizedTest
  @CsvSource({
    "monitoring, web,          /files, 0",
    "logging,    victorialogs, /logs,  0",
    "logging,    victorialogs, /data,  1",
    "logging,    loki,         /logs,  1"
  })
  void skipsTheBundledStacksButNotAUsersOwnLogging(
      String stack, String name, String path, long checked) {
    String service =
        WEB.replace("\"app\"", "\"%s_%s\"".formatted(stack, name))
            .replace("\"a\": \"b\"", "\"com.docker.stack.namespace\": \"%s\"".formatted(stack))
            .replace("tmpfs", "volume")
            .replace("/srv", stack + "_logs")
            .replace("/files", path);

    assertThat(report(service))
        .containsEntry("services", checked)
        .containsEntry("skippedStacks", checked == 0 ? List.of(stack) : List.of());
  }

  @Test
  void wantsSeveralZones() {
    assertThat(verdicts(report(WEB, "a", "a", "a"))).isEqualTo("managers failed, spread failed");
    assertThat(verdicts(report(WEB, "a", "b", "b"))).isEqualTo("managers failed");
    assertThat(verdicts(report(WEB, ""))).isEqualTo("managers failed");
    assertThat(verdicts(report(WEB, "", "", ""))).isEqualTo("managers unknown");
  }

  @Test
  void countsNoManagerThatIsDown() {
    SwarmReader swarm = swarm(WEB, "a", "b");
    swarm.accept("nodes", Json.parse(node(2, "c").replace("ready", "down")));

    assertThat(verdicts(report(swarm, List.of()))).isEqualTo("managers failed");
  }

  @Test
  void countsGroupsThatHaveNoNodeYet() {
    String service = WEB.replace("NET_RAW", "MKNOD").replace("tmpfs", "volume");
    String noSpot = service.replace("[]", "[\"node.labels.apiarist.purchase != spot\"]");
    var jobs =
        new NodeTemplate(
            Resources.NONE,
            Map.of(),
            Map.of("apiarist.group", "jobs"),
            new Platform("linux", "amd64"),
            Set.of());

    assertThat(verdicts(report(service))).doesNotContain("spot", "net-raw");
    assertThat(verdicts(report(swarm(service), List.of(jobs))))
        .contains("spot unknown", "net-raw failed");
    assertThat(verdicts(report(swarm(noSpot), List.of(jobs)))).doesNotContain("spot");
  }

  @Test
  void namesAServiceThatAcceptsAnUnknownPoint() {
    assertThat(report(WEB.replace("\"a\":", "\"apiarist.accept\":")))
        .containsEntry("wrongLabels", List.of("app"));
  }

  @Test
  void knowsTheTrapsThatADeploymentLetsAServiceAccept() {
    assertThat(report(WEB.replace("\"a\": \"b\"", "\"apiarist.accept\": \"spot, two-writers\"")))
        .containsEntry("wrongLabels", List.of());
  }

  @Test
  void theManualListsEachPoint() throws IOException {
    Path page = Path.of("../docs/production.md");
    String heading = "| point | what must hold | the line to add |\n| --- | --- | --- |\n";
    String table =
        Stream.of(Point.values())
            .map(it -> "| `%s` | %s %s | `%s` |\n".formatted(it.id(), it.rule, it.reason, it.line))
            .collect(Collectors.joining("", heading, "\n"));
    if (Boolean.getBoolean("docs.generate")) {
      Files.writeString(
          page,
          Files.readString(page)
              .replaceFirst(
                  Pattern.quote(heading) + "(\\|.*\n)*\n", Matcher.quoteReplacement(table)));
    }

    assertThat(page).content().as("Generate the table with -Ddocs.generate=true").contains(table);
  }

  private static Map<String, @Nullable Object> report(String service, String... zones) {
    return report(swarm(service, zones), List.of());
  }

  private static Map<String, @Nullable Object> report(
      SwarmReader swarm, List<NodeTemplate> emptyGroups) {
    return new Checklist(swarm.state(), Optional.of(ROLES), emptyGroups).report();
  }

  private static SwarmReader swarm(String service, String... zones) {
    SwarmReader swarm = new SwarmReader();
    swarm.accept("nodes", Json.parse("{\"ID\": \"w\", \"Spec\": {\"Role\": \"worker\"}}"));
    swarm.accept("services", Json.parse(service));
    for (int number = 0; number < zones.length; number++) {
      swarm.accept("nodes", Json.parse(node(number, zones[number])));
      swarm.accept("tasks", Json.parse(task(number)));
    }
    return swarm;
  }

  private static String node(int number, String zone) {
    return """
      {"ID": "%s", "Spec": {"Role": "manager", "Availability": "active",
        "Labels": {"apiarist.zone": "%s", "apiarist.group": "web", "apiarist.purchase": "spot"}}, "Status": {"State": "ready"}}
      """
        .formatted(number, zone);
  }

  private static String task(int node) {
    return """
      {"ID": "t%1$s", "ServiceID": "s", "NodeID": "%1$s", "DesiredState": "running", "Status": {"State": "running"}}
      """
        .formatted(node);
  }

  private static String verdicts(Map<String, @Nullable Object> report) {
    return Json.objectAt(report, "points").entrySet().stream()
        .flatMap(
            point ->
                Json.objectAt(point.getValue()).values().stream()
                    .map(it -> point.getKey() + " " + it))
        .collect(Collectors.joining(", "));
  }
}
