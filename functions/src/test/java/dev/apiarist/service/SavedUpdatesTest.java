package dev.apiarist.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.cluster.Service;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.SwarmReader;
import dev.apiarist.store.DecisionKind;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads what version 0.5 recorded about the updates of services. */
class SavedUpdatesTest {
  /** With another hash, every service would look changed. */
  @Test
  void aServiceKeepsItsHash() {
    Object saved = SavedFormats.V5.json("last-update.json");
    Service service = SwarmReader.readService(Json.objectAt(saved, "service"));
    ServiceUpdate last =
        ServiceUpdate.read(Json.parseObject(Json.textAt(saved, "", "notes", "LAST_UPDATE#s1")));

    assertThat(service.specs().current()).isEqualTo(last.spec());
  }

  @Test
  void theActionsKeepTheirWords() {
    assertThat(SavedFormats.V5.inputs(DecisionKind.UPDATE, "action"))
        .hasSize(5)
        .isSubsetOf(
            Stream.of(ServiceUpdate.Action.values()).map(ServiceUpdate.Action::word).toList());
  }
}
