package dev.apiarist.notification;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Remedies;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Mails alarms and abandoned launches with their causes, whatever the filter selects. Decisions
 * that arrive together share a mail.
 *
 * @param topic the topic to which {@code notify.email} subscribes
 */
public record MailTarget(SnsTopicTarget.Topic topic, String cluster) implements NotificationTarget {
  /** Keeps a batch of 100 decisions below SNS's 256 KiB. */
  private static final int LONGEST_TEXT = 800;

  private static final int LONGEST_SUBJECT = 90;

  @Override
  public String name() {
    return "email";
  }

  @Override
  public boolean wants(Decision decision, NotificationFilter filter) {
    return decision.is(DecisionKind.ALARM)
        || (decision.is(DecisionKind.JOIN) && decision.outcome() == Outcome.FAILED);
  }

  @Override
  public void deliver(List<Notification> notifications, Consumer<Notification> delivered) {
    List<Decision> worstFirst =
        notifications.stream()
            .map(Notification::decision)
            .sorted(Comparator.comparing(it -> it.outcome() != Outcome.FAILED))
            .toList();
    topic.publish(subject(worstFirst), Remedies.forCluster(cluster, body(worstFirst)));
    notifications.forEach(delivered);
  }

  private String subject(List<Decision> decisions) {
    String count = decisions.size() > 1 ? " (1 of " + decisions.size() + ")" : "";
    String whole = "Apiarist " + cluster + count + ": " + text(decisions.getFirst());
    return SnsTopicTarget.asSubject(
        whole.length() > LONGEST_SUBJECT ? whole.substring(0, LONGEST_SUBJECT) + "..." : whole);
  }

  private String body(List<Decision> decisions) {
    return decisions.stream()
            .map(it -> it.at().truncatedTo(ChronoUnit.SECONDS) + " " + text(it) + "\n\n")
            .collect(Collectors.joining())
        + "For the present problems and their remedies, run: ./apiarist doctor";
  }

  private static String text(Decision decision) {
    return Excerpt.of(
        Excerpt.printable(decision.named(decision.subject() + ": " + decision.reason())),
        LONGEST_TEXT);
  }
}
