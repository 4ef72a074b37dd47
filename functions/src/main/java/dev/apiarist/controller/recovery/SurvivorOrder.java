package dev.apiarist.controller.recovery;

import static dev.apiarist.store.ControllerMemory.CLUSTER;

import dev.apiarist.json.Json;
import dev.apiarist.pass.FormerManagers;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An operator's order to recover from a surviving manager. The command renews it while it waits, so
 * it expires soon after an interruption.
 *
 * @param lost the managers that will never run again, as in {@link FormerManagers}
 */
public record SurvivorOrder(String id, List<String> lost, boolean isDryRun) {
  static final Kind<SurvivorOrder> ORDER =
      Kind.of("SURVIVOR_ORDER", Duration.ofSeconds(30), SurvivorOrder::read, SurvivorOrder::tree);
  private static final Kind<Answer> ANSWER =
      Kind.of("SURVIVOR_ANSWER", Duration.ofHours(1), Answer::read, Answer::tree);

  /** The controller's last word: {@code WAITING}, {@code REFUSED} or {@code DONE}. */
  public record Answer(Outcome outcome, String text) {
    static Answer waiting(String text) {
      return new Answer(Outcome.WAITING, text);
    }

    public boolean isFinal() {
      return outcome != Outcome.WAITING;
    }

    private static Answer read(Map<String, @Nullable Object> tree) {
      return new Answer(
          Outcome.valueOf(Json.textAt(tree, "", "outcome")), Json.textAt(tree, "", "text"));
    }

    private Map<String, @Nullable Object> tree() {
      return Json.object("outcome", outcome.name(), "text", text);
    }
  }

  /** Returns the order that is in force and has no final answer. */
  static Optional<SurvivorOrder> open(ControllerMemory memory) {
    return memory
        .get(ORDER, CLUSTER)
        .filter(it -> it.answer(memory).filter(Answer::isFinal).isEmpty());
  }

  public void renew(ControllerMemory memory) {
    memory.renew(ORDER, CLUSTER, this);
  }

  public Optional<Answer> answer(ControllerMemory memory) {
    return memory.fetch(ANSWER, id);
  }

  void answer(ControllerMemory memory, Answer answer) {
    memory.put(ANSWER, id, answer);
  }

  private static SurvivorOrder read(Map<String, @Nullable Object> tree) {
    return new SurvivorOrder(
        Json.textAt(tree, "", "id"),
        Json.textsAt(tree, "lost"),
        Boolean.TRUE.equals(tree.get("dryRun")));
  }

  private Map<String, @Nullable Object> tree() {
    return Json.object("id", id, "lost", lost, "dryRun", isDryRun);
  }
}
