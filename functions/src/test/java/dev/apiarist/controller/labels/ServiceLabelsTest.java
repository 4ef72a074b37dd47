package dev.apiarist.controller.labels;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.cluster.dns.TasksDomains;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.json.Json;
import dev.apiarist.monitoring.PrometheusFiles;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.routing.RouterConfiguration;
import dev.apiarist.routing.TraefikFilter;
import dev.apiarist.snapshot.SwarmReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the labels that people write do, or what their owner reads about them. */
class ServiceLabelsTest {
  private static final Pattern ROUTE = Pattern.compile("(?m)^@\\d*:(\\S*[^?]) \\d+\\|([^|]+)");

  static Stream<String> cases() throws IOException {
    try (InputStream in = ServiceLabelsTest.class.getResourceAsStream("labels.jsonl")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8).lines();
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void haveTheirEffectOrAreReported(String line) {
    var parsed = Json.parseObject(line);
    Service service =
        new ServiceDraft(new ServiceId("web"), "web")
            .replicas(2)
            .memoryLimit()
            .labels(Json.texts(Json.objectAt(parsed, "labels")))
            .service();

    assertThat(effects(service)).isEqualTo(Json.listAt(parsed, "effects"));
  }

  @Test
  void areReportedIfOnlyTheContainersHaveThem() {
    String service =
        """
        {"ID": "web", "Spec": {"Labels": {"com.df.scaleMax": "4"}, "TaskTemplate": {"ContainerSpec": {"Labels":
          {"apiarist.scaleMin": "2", "apiarist.cpu": "70%", "com.df.scaleMax": "4", "team.cpu": "1"}}}}}
        """;

    assertThat(effects(SwarmReader.readService(Json.parseObject(service))))
        .containsExactly(
            "container labels do not scale it: move apiarist.cpu, apiarist.scaleMin to deploy.labels");
  }

  @Test
  void cannotAllowAdditionalTasksWhereSlotsNameData() {
    ServiceDraft db =
        new ServiceDraft(new ServiceId("db"), "db").labels(Map.of("apiarist.evacuate", "true"));

    assertThat(effects(db.slotUse(Service.SlotUse.NAME).service())).isEmpty();
    assertThat(effects(db.slotUse(Service.SlotUse.DATA).service()))
        .containsExactly(
            "its label apiarist.evacuate has no effect: a task in another slot would not have its data");
  }

  private static List<String> effects(Service service) {
    List<String> effects = new ArrayList<>();
    List<Service> services = List.of(service);
    String haproxy = RouterConfiguration.haproxy(services, (name, why) -> effects.add(why));
    if (haproxy.contains("redirect scheme https")) {
      effects.add("redirects to HTTPS");
    }
    ROUTE
        .matcher(haproxy)
        .results()
        .forEach(route -> effects.add("routes " + route.group(1) + " to " + route.group(2)));
    var traefik =
        RouterConfiguration.traefik(services, new TraefikFilter(true, ""), _ -> List.of());
    traefik.describeProblems((name, why) -> effects.add(why));
    if (traefik.text().contains("http://web")) {
      effects.add("routes by Traefik");
    }
    PrometheusFiles.of(
            ScalingPolicy.ServiceDefaults.STANDARD::labelsOf,
            services,
            TasksDomains.in(SwarmState.EMPTY, BundledClient.PROMETHEUS),
            (name, why) -> effects.add(why))
        .keySet()
        .forEach(file -> effects.add("has " + file));
    if (service.isOn("reschedule", false)) {
      effects.add("may be rescheduled");
    }
    effects.addAll(
        IneffectiveLabels.of(service, ScalingPolicy.ServiceDefaults.STANDARD.labelsOf(service)));
    return effects;
  }
}
