package dev.apiarist.controller.capacity;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.pass.GroupCapacity;
import dev.apiarist.request.LastingRequest;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Says in the journal when plans remove nodes that somebody else has added, and how to keep them.
 */
record UndoneIncrease(ControllerMemory memory, JournalWriter journal) {
  private static final String RAISE_MINIMUM = "raise the group's min in apiarist.yaml";

  /** Notes the desired capacity of the worker groups that Apiarist has not changed yet. */
  void observe(List<Group> groups) {
    for (Group group : groups) {
      if (group.role() == Node.Role.WORKER
          && !memory.has(GroupCapacity.LAST_WRITTEN, group.shortName())) {
        memory.put(GroupCapacity.LAST_WRITTEN, group.shortName(), group.desired());
      }
    }
  }

  /** Call it when unneeded nodes have begun to leave the group. */
  void report(Group group) {
    byHand(group)
        .or(() -> byRequest(group))
        .ifPresent(
            why ->
                journal.recordOnce(
                    Subject.group(group.pool()),
                    Outcome.DONE,
                    "its unneeded nodes leave, although " + why,
                    Map.of("desired", group.desired())));
  }

  /** Describes an increase that Apiarist has not made, unless a higher minimum explains it. */
  private Optional<String> byHand(Group group) {
    return memory
        .get(GroupCapacity.LAST_WRITTEN, group.shortName())
        .map(own -> Math.max(own, group.min()))
        .filter(own -> own < group.desired())
        .map(
            own ->
                ("somebody has raised its desired capacity from %d to %d. To keep nodes, %s,"
                        + " or let a scheduled action raise MinSize")
                    .formatted(own, group.desired(), RAISE_MINIMUM));
  }

  private Optional<String> byRequest(Group group) {
    return LastingRequest.latest(memory, LastingRequest.ofPool(group.pool()))
        .map(
            it ->
                "%s asked for more at %s. To keep nodes, repeat the request, or %s"
                    .formatted(it.sender().phrase(), Pause.format(it.last()), RAISE_MINIMUM));
  }
}
