package dev.apiarist.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.apiarist.SavedFormats;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.use.UsageHistory;
import dev.apiarist.cluster.use.UsageReading;
import dev.apiarist.cluster.use.UsageReports.Report;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.json.Json;
import dev.apiarist.node.surge.ServiceEvacuator;
import dev.apiarist.pass.UsageStore;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.store.ControllerMemory.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** Every fact that a released version stored is read without loss. */
class SavedFactsTest {
  /** All kinds of all classes. */
  private static final List<Kind<?>> KINDS =
      new ClassFileImporter()
              .withImportOption(new ImportOption.DoNotIncludeTests())
              .importPackages("dev.apiarist")
              .stream()
              .flatMap(type -> type.getFields().stream())
              .filter(field -> field.getRawType().isEquivalentTo(Kind.class))
              .filter(field -> field.getModifiers().contains(JavaModifier.STATIC))
              .<Kind<?>>map(
                  field ->
                      (Kind<?>)
                          ReflectionSupport.tryToReadFieldValue(field.reflect(), null)
                              .getNonNullOrThrow(IllegalStateException::new))
              .toList();

  /** Leaves out the one kind that is meant to replace the fact of another. */
  static Stream<Kind<?>> kinds() {
    return KINDS.stream().filter(kind -> !kind.equals(ServiceEvacuator.EVACUATION_ABANDONED));
  }

  /** The JSON of facts that no saved table has yet, as first written, by the name of their kind. */
  private static final Map<String, @Nullable Object> ADDED =
      Json.parseObject(
          """
          {
            "LEFT_BY_RESTORE": {}, "FREED": {}, "PULLING": {},
            "LATE_SLEEP": {"since": "2027-01-09T12:00:00Z", "why": "it is being updated"},
            "CREDIT_EXCESS": {"since": "2027-01-09T12:00:00Z", "dollars": 0.25},
            "DISK_MARKED": {"for": ""}, "WITHOUT_DATA": {}, "DISKS_REVIEWED": {}, "NO_KEPT_DISKS": {},
            "KEPT_DISK": {"id": "vol-1", "zone": "us-east-1a", "gibibytes": 30, "tags": {"apiarist:node": "n1"},
              "deletedAt": "2027-01-22T12:00:00Z", "reason": ""}
          }
          """);

  /** Facts that only a deleted rule needed. They expire unread within a day. */
  private static final Set<String> RETIRED = Set.of("FOR_RELIEF");

  private static Stream<@Nullable Object> items() {
    return Stream.of(SavedFormats.values())
        .flatMap(version -> Json.listAt(version.json("table.json")).stream());
  }

  private static List<Map<String, @Nullable Object>> saved(Kind<?> kind) {
    if (ADDED.containsKey(kind.name())) {
      return List.of(Json.objectAt(ADDED, kind.name()));
    }
    // Each service has its own list for the log of a run.
    String list = kind.name().equals("RUN_LOG") ? "run-log#.+" : kind.list();
    return items()
        .filter(item -> Json.textAt(item, "", "pk", "S").matches("notes#" + list))
        .filter(item -> Json.textAt(item, "", "sk", "S").startsWith(kind.name() + "#"))
        .map(item -> Json.parseObject(Json.textAt(item, "", "note", "S")))
        .filter(fact -> !kind.equals(ServiceEvacuator.EVACUATION) || !fact.containsKey("givenUp"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("kinds")
  <T> void isReadAndWrittenAgain(Kind<T> kind) {
    assertThat(saved(kind)).isNotEmpty();
    for (Map<String, @Nullable Object> fact : saved(kind)) {
      String written = Json.write(kind.writer().apply(kind.reader().apply(fact)));

      // A node template without plugins has Docker's own.
      fact.remove("plugins", List.of());
      if (fact.get("template") instanceof Map<?, ?> template) {
        template.remove("plugins", List.of());
      }
      SavedFormats.assertKept(fact, Json.parseObject(written));
    }
  }

  @Test
  void hasANameOfItsOwn() {
    assertThat(kinds().map(Kind::name)).doesNotHaveDuplicates();
    assertThat(ADDED.keySet()).isSubsetOf(kinds().map(Kind::name).toList());
  }

  @Test
  void belongsToAKind() {
    assertThat(kinds().map(Kind::name))
        .containsAll(
            items()
                .map(item -> Json.textAt(item, "", "sk", "S").split("#", 2)[0])
                .filter(name -> name.matches("[A-Z_]+") && !RETIRED.contains(name))
                .toList());
  }

  @Test
  void remembersAnAbandonedEvacuation() {
    assertThat(ServiceEvacuator.EVACUATION_ABANDONED.reader().apply(Map.of("givenUp", true)))
        .isTrue();
    saved(ServiceEvacuator.EVACUATION)
        .forEach(
            started ->
                assertThat(ServiceEvacuator.EVACUATION_ABANDONED.reader().apply(started))
                    .isFalse());
  }

  /** The history is compressed text, and its reader skips lines that it does not understand. */
  @ParameterizedTest
  @EnumSource(from = "V3")
  void keepsTheHistoryOfUse(SavedFormats version) throws IOException {
    ClusterSnapshot then = version.snapshot("snapshot.json");
    TestCluster cluster = new TestCluster("demo", new MutableClock(then.takenAt()));
    for (Object item : Json.listAt(version.json("table.json"))) {
      cluster.leases.putNote(
          Json.textAt(item, "", "pk", "S").replace("notes#", ""),
          Json.textAt(item, "", "sk", "S"),
          Json.textAt(item, "", "note", "S"),
          then.takenAt(),
          Duration.ofHours(1));
    }
    UsageStore store = cluster.clients().usageStore();
    Map<NodeId, Report> reports = new HashMap<>();
    then.usage()
        .nodes()
        .forEach(
            (node, use) ->
                reports.put(
                    node,
                    new Report(then.takenAt(), use.current(), Map.of(), Set.of(), use.disk())));

    UsageHistory history = store.history();

    assertThat(
            history
                .usage(new UsageReading(reports, then.swarm(), then.takenAt()), UsePolicy.DEFAULT)
                .with(history.extend(store.curves(), then.swarm(), then.takenAt())))
        .usingRecursiveComparison()
        .ignoringFields("tasks")
        .isEqualTo(then.usage());
  }
}
