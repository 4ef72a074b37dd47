package dev.apiarist.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.snapshot.SwarmReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both swarms have the manager {@code boss} and the workers {@code w1} and {@code w2}. */
class AdoptedConfigurationTest {
  /** {@code wiki_db} has a local volume, and is pinned by a node label. */
  private final Map<String, @Nullable Object> wiki = read("data-label.json");

  /** {@code shop} and {@code import} select one worker each by the engine label {@code duty}. */
  private final Map<String, @Nullable Object> shop = read("engine-labels.json");

  AdoptedConfigurationTest() throws IOException {}

  private static Map<String, @Nullable Object> read(String file) throws IOException {
    try (InputStream in =
        Objects.requireNonNull(
            AdoptedConfigurationTest.class.getResourceAsStream("/dev/apiarist/cli/" + file))) {
      return Json.parseObject(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  private static String adopt(Map<String, @Nullable Object> swarm) {
    SwarmReader reader = new SwarmReader();
    for (String list : List.of("nodes", "services", "tasks")) {
      Json.listAt(swarm, list).forEach(it -> reader.accept(list, it));
    }
    return AdoptedConfiguration.withoutAws("shop", reader.state());
  }

  /** Sets a member of an element of a list. The path has slashes. */
  private static void set(
      Map<String, @Nullable Object> swarm, String list, int index, String path, String json) {
    Map<String, @Nullable Object> parent = Json.objectAt(Json.listAt(swarm, list).get(index));
    List<String> keys = List.of(path.split("/"));
    for (String key : keys.subList(0, keys.size() - 1)) {
      parent = Json.objectAt(parent, key);
    }
    parent.put(keys.getLast(), Json.parse(json.replace('\'', '"')));
  }

  private static void constrain(
      Map<String, @Nullable Object> swarm, int service, String constraint) {
    set(
        swarm,
        "services",
        service,
        "Spec/TaskTemplate/Placement",
        "{'Constraints': ['" + constraint + "']}");
  }

  @Test
  void leavesOutALabelThatPinsData() {
    assertThat(adopt(wiki))
        .doesNotContain("tags:")
        .contains("groups:\n  workers:\n    min: 0\n    max: 6\n")
        .contains("# - No new node gets the label wiki.db-here=true: it pins wiki_db to its data.")
        .contains(
            "No new node could run wiki_db: it needs node.labels.wiki.db-here == true, and keeps files")
        .doesNotContain("wiki_web");
  }

  @ParameterizedTest
  @CsvSource({
    "/srv/wiki, false, false",
    "/srv/wiki, true, true",
    "/var/run/docker.sock, false, true"
  })
  void aWritableBindMountIsDataToo(String source, boolean isReadOnly, boolean keepsLabel) {
    String mounts =
        "[{'Type': 'bind', 'Source': '%s', 'ReadOnly': %s}]".formatted(source, isReadOnly);
    set(wiki, "services", 0, "Spec/TaskTemplate/ContainerSpec/Mounts", mounts);

    assertThat(adopt(wiki).contains("docker.wiki.db-here")).isEqualTo(keepsLabel);
  }

  @Test
  void onlyReportsUnneededNodes() {
    assertThat(adopt(shop)).contains("capacity:\n  scaleDown: advise");
  }

  @Test
  void keepsOtherValuesOfThatLabel() {
    set(wiki, "nodes", 2, "Spec/Labels", "{'wiki.db-here': 'never'}");
    constrain(wiki, 1, "node.labels.wiki.db-here == never");

    assertThat(adopt(wiki))
        .containsOnlyOnce("tags:")
        .contains("{\"docker.wiki.db-here\":\"never\"}");
  }

  @Test
  void warnsOfDataThatNothingPins() {
    constrain(wiki, 0, "node.role == worker");

    assertThat(adopt(wiki))
        .contains("Pin it: docker service update --constraint-add node.hostname==w1 wiki_db")
        .contains("the labels that no service uses: wiki.db-here");
  }

  @Test
  void hasAGroupForEachValueOfAnEngineLabel() {
    assertThat(adopt(shop))
        .containsSubsequence(
            "  front:", "{\"docker.duty\":\"front\"}", "  batch:", "{\"docker.duty\":\"batch\"}")
        .doesNotContain("availability", "Before you deploy");
  }

  @Test
  void addsAGroupForALabelThatOnlyAManagerHas() {
    set(shop, "nodes", 0, "Spec/Labels", "{'edge': 'true'}");
    constrain(shop, 0, "node.labels.edge == true");

    assertThat(adopt(shop))
        .containsSubsequence("groups:", "  edge:", "{\"docker.edge\":\"true\"}")
        .doesNotContain("availability");
  }

  @Test
  void activeManagersGetTheLabelsOfTheirServices() {
    set(shop, "nodes", 0, "Spec/Labels", "{'edge': 'true'}");
    constrain(shop, 0, "node.labels.edge == true', 'node.role == manager");

    assertThat(adopt(shop))
        .containsSubsequence("availability: active # for shop", "docker.edge", "groups:")
        .doesNotContain("could run");
  }

  @Test
  void managersStayDrainedForAServiceThatWouldLoseItsData() {
    constrain(wiki, 0, "node.role == manager");

    assertThat(adopt(wiki))
        .doesNotContain("availability")
        .contains("could run wiki_db: it needs node.role == manager, and keeps files on its node");
  }

  @Test
  void hasAGroupForEachArchitecture() {
    set(wiki, "nodes", 2, "Description/Platform/Architecture", "'aarch64'");

    assertThat(adopt(wiki)).containsSubsequence("t3.medium", "  workers-2:", "t4g.medium");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "Placement | {'Constraints': ['node.hostname==w1']} | it needs node.hostname==w1",
        "Placement | {'Platforms': [{'OS': 'windows'}]} | its image is for another platform",
        "LogDriver | {'Name': 'loki'} | it needs the plugin loki",
        "Resources | {'Reservations': {'NanoCPUs': 9000000000}} | it reserves more than t3.medium"
      })
  void namesAServiceThatNoGroupCouldRun(String member, String json, String why) {
    set(wiki, "services", 1, "Spec/TaskTemplate/" + member, json);

    assertThat(adopt(wiki)).contains("No new node could run wiki_web: " + why);
  }

  @ParameterizedTest
  @CsvSource({"26.1.5+dfsg1, 26.1", "28.2.2, 28.3", "29.2.0, 29.2.0", "29.2.1, 29.2", "25.0.8,"})
  void installsTheNewestDockerOfTheSwarm(String newest, @Nullable String installed) {
    for (int node = 0; node < 3; node++) {
      set(
          shop,
          "nodes",
          node,
          "Description/Engine/EngineVersion",
          node == 1 ? "'" + newest + "'" : "'20.10.24'");
    }

    assertThat(adopt(shop).lines().filter(it -> it.startsWith("  docker: ")).toList())
        .isEqualTo(installed == null ? List.of() : List.of("  docker: \"" + installed + "\""));
    assertThat(adopt(shop).contains("Encrypted networks of Docker " + newest))
        .isEqualTo(List.of("28.2.2", "29.2.0").contains(newest));
  }
}
