package dev.apiarist.local.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.apiarist.SavedFormats;
import dev.apiarist.aws.AwsClients;
import dev.apiarist.bootstrap.BackupChanges;
import dev.apiarist.bootstrap.SwarmJoiner;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.TestEndpoint;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.FirstManagerLease;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads the tables of the released versions with the functions' classes. */
@ParameterizedClass
@EnumSource(SavedFormats.class)
class SavedTableTest {
  private static final String TABLE = "saved";
  private static final Instant NOW = Instant.parse("2026-12-24T12:00:00Z");
  private final DynamoDb dynamo = DynamoDb.start();
  private final TestEndpoint endpoint = new TestEndpoint(dynamo);
  private final SavedFormats version;
  private final List<@Nullable Object> items;

  SavedTableTest(SavedFormats version) {
    this.version = version;
    items = Json.listAt(version.json("table.json"));
    dynamo.call(
        "CreateTable",
        Json.parseObject(
            """
            {"TableName": "saved", "BillingMode": "PAY_PER_REQUEST",
             "AttributeDefinitions": [{"AttributeName": "pk", "AttributeType": "S"},
               {"AttributeName": "sk", "AttributeType": "S"}],
             "KeySchema": [{"AttributeName": "pk", "KeyType": "HASH"},
               {"AttributeName": "sk", "KeyType": "RANGE"}]}
            """));
    items.forEach(item -> dynamo.call("PutItem", Json.object("TableName", TABLE, "Item", item)));
  }

  @AfterEach
  void close() {
    endpoint.close();
    dynamo.close();
  }

  private AwsClients aws() {
    return endpoint.functionClients(InstantSource.fixed(NOW));
  }

  private List<@Nullable Object> items(String partition) {
    return items.stream().filter(item -> text(item, "pk").startsWith(partition)).toList();
  }

  private static String text(@Nullable Object item, String attribute) {
    return Json.textAt(item, "", attribute, "S");
  }

  @Test
  void hasEveryDecisionInTheJournal() {
    List<Decision> journal = aws().journal(TABLE).recent(1000);

    assertThat(journal)
        .extracting(it -> it.kind() + it.subject().name() + it.outcome() + it.reason())
        .containsExactlyInAnyOrderElementsOf(
            items("journal#").stream()
                .map(
                    it ->
                        text(it, "kind")
                            + text(it, "subject")
                            + text(it, "outcome")
                            + text(it, "reason"))
                .toList());
    assertThat(journal)
        .filteredOn(it -> it.kind().equals("scale-nodes") && it.subject().name().equals("web"))
        .allSatisfy(it -> assertThat(it.inputs()).containsKey("group"));
    assertThat(journal)
        .filteredOn(it -> it.is(DecisionKind.SCALE_NODES))
        .extracting(Decision::subject)
        .contains(Subject.group("web"));
    assertThat(journal)
        .filteredOn(it -> it.is(DecisionKind.ENROLL) && it.inputs().containsKey("group"))
        .extracting(it -> it.subject().type())
        .containsOnly(Subject.Type.NODE);
    assertThat(journal)
        .filteredOn(it -> it.is(DecisionKind.REBALANCE))
        .extracting(it -> it.subject().type())
        .containsOnly(Subject.Type.SERVICE);
    if (version == SavedFormats.V3) {
      assertThat(journal)
          .filteredOn(it -> it.outcome() == Decision.Outcome.FAILED)
          .filteredOn(it -> it.is(DecisionKind.REMOVAL) || it.is(DecisionKind.RELIEF))
          .extracting(it -> it.subject().type(), Decision::concerns)
          .containsExactlyInAnyOrder(
              tuple(Subject.Type.NODE, Set.of(Subject.service("db"))),
              tuple(Subject.Type.NODE, Set.of(Subject.service("a"))));
    }
  }

  /**
   * A restore finds the changes since its backup, and the nodes that have joined, by their texts.
   */
  @Test
  void hasTheJoinsAndTheChangesThatARestoreLooksFor() {
    List<Decision> journal = aws().journal(TABLE).recent(1000);

    assertThat(journal)
        .filteredOn(SwarmJoiner::isJoin)
        .hasSameSizeAs(
            items.stream()
                .filter(it -> text(it, "reason").startsWith("it is joining through "))
                .toList());
    assertThat(journal)
        .flatMap(BackupChanges::in)
        .isEqualTo(version.inputs(DecisionKind.BACKUP, "changed"));
  }

  @Test
  void hasTheHostnamesOfItsDecisions() {
    assertThat(aws().journal(TABLE).recent(1000))
        .filteredOn(it -> !it.hostnames().isEmpty())
        .hasSameSizeAs(items.stream().filter(it -> Json.at(it, "hostnames") != null).toList());
  }

  @Test
  void keepsTheSwarmOfTheFirstManager() {
    FirstManagerLease lease = aws().firstManagerLease(TABLE);

    assertThat(lease.current().flatMap(FirstManagerLease.Lease::swarmId)).isPresent();
    assertThat(
            lease.acquire(
                new InstanceId("i-00000000000000002"), Optional.empty(), NOW, Duration.ZERO))
        .isFalse();
  }

  @Test
  void keepsLeasesAndLocks() {
    assertThat(items("claim#")).isNotEmpty();
    for (Object lease : items("claim#")) {
      String key = text(lease, "pk").substring("claim#".length());
      assertThat(aws().leases(TABLE).holder(key, NOW)).as(key).contains(text(lease, "author"));
    }
    for (Object lock : items("lock#capacity#")) {
      String key = text(lock, "pk").substring("lock#".length());
      assertThat(aws().locks(TABLE).take(key, NOW, Duration.ofSeconds(1), Duration.ZERO))
          .hasValueSatisfying(it -> assertThat(it.note()).isEqualTo(text(lock, "note")));
    }
    assertThat(aws().controllerLease(TABLE).take("another", NOW, NOW.plusSeconds(1))).isEmpty();
  }

  @Test
  void hasEveryFactOfTheController() {
    for (Object note : items("notes#")) {
      String list = text(note, "pk").substring("notes#".length());
      assertThat(aws().leases(TABLE).notes(list, NOW))
          .containsEntry(text(note, "sk"), text(note, "note"));
    }
  }
}
