package dev.apiarist.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.fake.ServiceDraft;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConditionTest {
  private static final Service SERVICE = draft("shop_web").replicas(3).service();
  private static final String COUNT =
      "count(container_start_time_seconds{container_label_com_docker_swarm_service_name=\"shop_web\"})";
  private static final String TOO_FEW =
      "("
          + COUNT
          + " or max(apiarist_service_running{service=\"shop_web\"})) < 3"
          + " unless on() apiarist_service_running{service=\"shop_web\"} >= 3";
  private static final String TOO_MANY = COUNT + " > 3";

  private static ServiceDraft draft(String name) {
    return new ServiceDraft(new ServiceId("s"), name);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '\'',
      value = {
        "@service_mem_limit:0.8 ;"
            + " container_memory_usage_bytes{container_label_com_docker_swarm_service_name=\"shop_web\"}"
            + " / (container_spec_memory_limit_bytes{container_label_com_docker_swarm_service_name=\"shop_web\"}"
            + " > 0) > 0.8 ; none",
        "@service_mem_limit_nobuff:0.8 ;"
            + " (container_memory_usage_bytes{container_label_com_docker_swarm_service_name=\"shop_web\"}"
            + " - container_memory_cache{container_label_com_docker_swarm_service_name=\"shop_web\"})"
            + " / (container_spec_memory_limit_bytes{container_label_com_docker_swarm_service_name=\"shop_web\"}"
            + " > 0) > 0.8 ; none",
        "@node_mem_limit:0.7 ; 1 - node_memory_MemAvailable_bytes{job=\"shop_web\"} /"
            + " node_memory_MemTotal_bytes{job=\"shop_web\"} > 0.7 ; none",
        "@node_mem_limit_total_above:0.95 ; 1 -"
            + " sum(node_memory_MemAvailable_bytes{job=\"shop_web\"}) /"
            + " sum(node_memory_MemTotal_bytes{job=\"shop_web\"}) > 0.95 ; up node",
        "@node_mem_limit_total_below:0.05 ; 1 -"
            + " sum(node_memory_MemAvailable_bytes{job=\"shop_web\"}) /"
            + " sum(node_memory_MemTotal_bytes{job=\"shop_web\"}) < 0.05 ; down node",
        "@node_fs_limit:0.9 ; 1 -"
            + " node_filesystem_free_bytes{job=\"shop_web\",fstype!~\"aufs|overlay|ramfs|squashfs|tmpfs\"}"
            + " / node_filesystem_size_bytes{job=\"shop_web\",fstype!~\"aufs|overlay|ramfs|squashfs|tmpfs\"}"
            + " > 0.9 ; none",
        "'@resp_time_above:0.1,5m,0.99' ;"
            + " sum(rate(http_server_resp_time_bucket{job=\"shop_web\",le=\"0.1\"}[5m])) /"
            + " sum(rate(http_server_resp_time_count{job=\"shop_web\"}[5m])) < 0.99 ; up service",
        "'@resp_time_below:0.025,5m,0.75' ;"
            + " sum(rate(http_server_resp_time_bucket{job=\"shop_web\",le=\"0.025\"}[5m])) /"
            + " sum(rate(http_server_resp_time_count{job=\"shop_web\"}[5m])) > 0.75 ; down service",
        "'@resp_time_server_error:5m,0.001' ;"
            + " sum(rate(http_server_resp_time_count{job=\"shop_web\",code=~\"5..\"}[5m])) /"
            + " sum(rate(http_server_resp_time_count{job=\"shop_web\"}[5m])) > 0.001 ; errors",
        "@replicas_running ; " + TOO_FEW + " or " + TOO_MANY + " ; up node",
        "@replicas_less_than ; " + TOO_FEW + " ; up node",
        "@replicas_more_than ; " + TOO_MANY + " ; down node",
      })
  void expandsShortcuts(String text, String expression, String labels) {
    Condition condition = Condition.of(text, SERVICE);

    assertThat(condition.expression()).isEqualTo(expression);
    assertThat(condition.labels())
        .containsEntry("receiver", "system")
        .containsEntry("service", "shop_web");
    assertThat(condition.summary()).hasValueSatisfying(summary -> assertThat(summary).isNotBlank());
    assertThat(scaling(condition)).isEqualTo(labels);
  }

  @ParameterizedTest
  @CsvSource({
    "@replicas_less_than, true",
    "@replicas_running, true",
    "@node_mem_limit_total_above:0.8, false",
    "@node_mem_limit:0.8_and_@replicas_running, true",
    "@node_mem_limit:0.8_or_@replicas_running, false",
    "@node_mem_limit:0.8_unless_@replicas_running, false"
  })
  void asksForNodesOnlyWhileATaskLacksRoomIfItCountsReplicas(String text, boolean expected) {
    assertThat(Condition.of(text, SERVICE).labels().get("if_pending"))
        .isEqualTo(expected ? "shop_web" : null);
  }

  @Test
  void readsPercentages() {
    assertThat(Condition.of("@resp_time_above:0.1,5m,99%", SERVICE))
        .isEqualTo(Condition.of("@resp_time_above:0.1,5m,0.99", SERVICE));
  }

  @ParameterizedTest
  @CsvSource({
    "@service_mem_limit:0.8, com.df.scaleMax",
    "@service_mem_limit_nobuff:0.8, apiarist.scaleMax"
  })
  void memoryAlertsScaleAServiceWithAMaximum(String text, String maximum) {
    Service scaled = draft("shop_web").replicas(3).labels(Map.of(maximum, "5")).service();

    assertThat(scaling(Condition.of(text, scaled))).isEqualTo("up service");
  }

  private static String scaling(Condition condition) {
    String type = condition.labels().getOrDefault("type", "none");
    return condition.labels().containsKey("scale")
        ? condition.labels().get("scale") + " " + type
        : type;
  }

  @Test
  void testsEveryShortcut() throws NoSuchMethodException {
    CsvSource rows =
        ConditionTest.class
            .getDeclaredMethod("expandsShortcuts", String.class, String.class, String.class)
            .getAnnotation(CsvSource.class);
    Set<String> tested = new TreeSet<>();
    for (String row : rows.value()) {
      tested.add(row.replace("'", "").split("[: ]", 2)[0]);
    }
    assertThat(Shortcut.values()).extracting(Shortcut::word).hasSameElementsAs(tested);
  }

  @Test
  void keepsPromQlUnchangedAndAddsNoLabels() {
    assertThat(Condition.of("up{job=\"x\"} == 0 and_@not a shortcut", SERVICE))
        .isEqualTo(
            new Condition(
                "up{job=\"x\"} == 0 and_@not a shortcut",
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                Duration.ZERO));
  }

  @Nested
  class WithSeveralShortcuts {
    @Test
    void matchesSeriesOfTheSameShapeByAllLabels() {
      Condition condition =
          Condition.of("@service_mem_limit:0.8_and_@service_mem_limit_nobuff:0.6", SERVICE);

      assertThat(condition.expression()).contains("> 0.8) and (").endsWith("> 0.6)");
    }

    @Test
    void matchesSeriesOfDifferentShapesByNoLabels() {
      Condition condition =
          Condition.of("@service_mem_limit:0.8_unless_@node_mem_limit_total_above:0.9", SERVICE);

      assertThat(condition.expression()).contains("> 0.8) unless on() (1 - sum");
    }

    @Test
    void matchesSeriesOfNodesByInstance() {
      Condition condition = Condition.of("@node_fs_limit:0.8_and_@node_mem_limit:0.9", SERVICE);

      assertThat(condition.expression()).contains("> 0.8) and on(instance) (1 - node_memory");
    }

    @Test
    void joinsConditionsAndSummariesFromLeftToRightWithoutLabels() {
      Condition condition =
          Condition.of(
              "@resp_time_below:0.025,5m,0.75_unless_@resp_time_above:0.1,5m,0.99"
                  + "_or_@replicas_more_than",
              SERVICE);

      assertThat(condition.expression())
          .startsWith("((sum(rate(http_server_resp_time_bucket{job=\"shop_web\",le=\"0.025\"}")
          .contains("> 0.75) unless (sum(")
          .contains("< 0.99)) or (count(");
      assertThat(condition.summary())
          .contains(
              "Response time of the service shop_web is below 0.025 unless Response time of the"
                  + " service shop_web is above 0.1 or The number of running replicas of the"
                  + " service shop_web is more than 3");
      assertThat(condition.labels()).isEmpty();
    }
  }

  @Nested
  class WithAnError {
    @Test
    void refusesAnUnknownShortcutAndListsTheKnownOnes() {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Condition.of("@node_cpu:0.8", SERVICE))
          .withMessageContaining("no shortcut @node_cpu")
          .withMessageContaining("@node_mem_limit_total_above");
    }

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        value = {
          "@node_mem_limit",
          "@node_mem_limit:",
          "@resp_time_above:0.1,5m",
          "@replicas_running:3"
        })
    void refusesAWrongNumberOfValues(String text) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Condition.of(text, SERVICE))
          .withMessageContaining("values, separated by commas");
    }

    @Test
    void refusesReplicaConditionsForAGlobalService() {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Condition.of("@replicas_less_than", draft("agent").service()))
          .withMessageContaining("global");
    }
  }

  @Test
  void supportsServicesNamedLikeAPlaceholder() {
    Service odd = draft("V0").service();

    assertThat(Condition.of("@node_mem_limit:0.5", odd).expression())
        .contains("{job=\"V0\"}")
        .endsWith("> 0.5");
  }
}
