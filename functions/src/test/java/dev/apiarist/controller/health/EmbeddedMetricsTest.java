package dev.apiarist.controller.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cluster.Resources;
import dev.apiarist.controller.EmfRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmbeddedMetricsTest {
  private static final Instant AT = Instant.parse("2026-11-21T07:59:16.572Z");
  private static final GroupMetrics WEB =
      new GroupMetrics("web", 3, 1, 5, 0, 2, new Resources(3, 7), new Resources(1, 7), 4);
  private static final GroupMetrics EMPTY =
      new GroupMetrics("gpu", 0, 0, 0, 0, 0, Resources.NONE, Resources.NONE, 0);

  private final List<String> log = new ArrayList<>();

  @Test
  void writesOneLinePerGroup() {
    publish(new ClusterMetrics(List.of(WEB), List.of()), 10);

    assertThat(log)
        .containsExactly(
            """
            {"_aws":{"Timestamp":1795247956572,"CloudWatchMetrics":[{"Namespace":"Apiarist/demo",\
            "Dimensions":[["Group"]],"Metrics":[{"Name":"Nodes","Unit":"Count"},\
            {"Name":"NodesLaunching","Unit":"Count"},{"Name":"NodesTerminating","Unit":"Count"},\
            {"Name":"NodesDrained","Unit":"Count"},{"Name":"NodesDown","Unit":"Count"},\
            {"Name":"PendingTasks","Unit":"Count"},\
            {"Name":"ReservedCpu","Unit":"Percent"},{"Name":"ReservedMemory","Unit":"Percent"},\
            {"Name":"FreeCpu","Unit":"Percent"},{"Name":"FreeMemory","Unit":"Percent"}]}]},\
            "Group":"web","Nodes":3,"NodesLaunching":1,"NodesTerminating":5,"NodesDrained":0,"NodesDown":2,\
            "PendingTasks":4,"ReservedCpu":33.33,"ReservedMemory":100.0,"FreeCpu":66.67,\
            "FreeMemory":0.0}\
            """);
  }

  @Test
  void leavesOutWhatItsUserDoesNotWantWithoutComplaint() {
    EmbeddedMetrics few = new EmbeddedMetrics("Apiarist/demo", "gpu"::equals, 0, log::add);

    assertThat(few.publish(new ClusterMetrics(List.of(WEB, EMPTY), services(3)), AT)).isZero();
    assertThat(log).singleElement().asString().contains("\"Group\":\"gpu\"");
  }

  @Test
  void writesOneLinePerService() {
    publish(
        new ClusterMetrics(
            List.of(),
            List.of(
                new ClusterMetrics.ServiceMetrics("agent", OptionalInt.empty(), 5),
                new ClusterMetrics.ServiceMetrics("shop_web", OptionalInt.of(3), 2))),
        10);

    assertThat(log).hasSize(2);
    assertThat(log.getFirst())
        .contains("\"Service\":\"agent\"", "\"RunningTasks\":5")
        .doesNotContain("DesiredTasks");
    assertThat(log.getLast())
        .contains("[[\"Service\"]]", "\"DesiredTasks\":3", "\"RunningTasks\":2");
  }

  @Test
  void followsTheFormatForAllMetrics() {
    List<ClusterMetrics.ServiceMetrics> services = services(200);

    assertThat(publish(new ClusterMetrics(List.of(WEB, EMPTY), services), 500)).isZero();
    assertThat(log).hasSize(202).allSatisfy(EmfRules::check);
  }

  @Test
  void writesOnlyTheFirstServicesByNameUpToTheLimit() {
    assertThat(publish(new ClusterMetrics(List.of(WEB), services(5)), 2)).isEqualTo(3);
    assertThat(log).hasSize(3);
    assertThat(log.get(1)).contains("\"service-100\"");
    assertThat(log.get(2)).contains("\"service-101\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"Unit\":\"Count\"|\"Unit\":\"Nodes\"",
        "\"Group\":\"web\"|\"Group\":\"\"",
        "\"Group\":\"web\"|\"Group\":7",
        "\"Nodes\":3|\"Nodes\":\"3\"",
        "\"Nodes\":3,|",
        "[[\"Group\"]]|[]",
        "\"Timestamp\":1795247956572,|",
        "Apiarist/demo|AWS/Apiarist",
        "\"Name\":\"NodesDown\"|\"Name\":\"Nodes\""
      })
  void detectsInvalidLines(String right, String wrong) {
    publish(new ClusterMetrics(List.of(WEB), List.of()), 10);
    String line = log.getFirst();
    assertThat(line).contains(right);

    assertThatThrownBy(() -> EmfRules.check(line.replace(right, wrong == null ? "" : wrong)))
        .isInstanceOf(AssertionError.class);
  }

  private int publish(ClusterMetrics metrics, int maxServices) {
    return new EmbeddedMetrics("Apiarist/demo", _ -> true, maxServices, log::add)
        .publish(metrics, AT);
  }

  private static List<ClusterMetrics.ServiceMetrics> services(int count) {
    return IntStream.range(100, 100 + count)
        .mapToObj(
            number -> new ClusterMetrics.ServiceMetrics("service-" + number, OptionalInt.of(1), 1))
        .toList();
  }
}
