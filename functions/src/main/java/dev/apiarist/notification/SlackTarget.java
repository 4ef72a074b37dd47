package dev.apiarist.notification;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.json.Json;
import dev.apiarist.store.Decision;
import dev.apiarist.store.LeaseKeys;
import dev.apiarist.store.LeaseStore;
import dev.apiarist.store.Remedies;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sends decisions to a Slack channel through an incoming webhook. Slack accepts one message per
 * second, so all pending decisions go into one message, which shows the first ten. If the last
 * message is less than a second old, the delivery fails and is tried again later.
 *
 * @param webhook supplies the secret URL for each message
 */
public record SlackTarget(
    JsonHttpClient http,
    Supplier<URI> webhook,
    String cluster,
    LeaseStore leases,
    InstantSource clock)
    implements NotificationTarget {
  private static final Duration MESSAGE_INTERVAL = Duration.ofSeconds(1);
  private static final int MOST_SHOWN = 10;

  /**
   * Length after escaping. A Slack block holds 3,000 characters, and each block shows two texts.
   */
  private static final int LONGEST_TEXT = 1400;

  @Override
  public String name() {
    return "slack";
  }

  @Override
  public void deliver(List<Notification> notifications, Consumer<Notification> delivered) {
    URI url = webhook.get();
    String owner = Long.toHexString(ThreadLocalRandom.current().nextLong());
    if (!leases.renew(LeaseKeys.SLACK_PAUSED, owner, clock.instant(), MESSAGE_INTERVAL)) {
      throw new DependencyException(ErrorCode.THROTTLED, "Slack accepts one message per second");
    }
    JsonHttpClient.Reply reply =
        http.post(url, Remedies.forCluster(cluster, message(notifications)));
    if (reply.status() == 429) {
      Duration pause = reply.retryAfter().orElse(MESSAGE_INTERVAL);
      boolean _ = leases.renew(LeaseKeys.SLACK_PAUSED, owner, clock.instant(), pause);
      throw new DependencyException(
          ErrorCode.THROTTLED, "Slack asks to wait " + pause.toSeconds() + " s");
    }
    reply.requireSuccess();
    notifications.forEach(delivered);
  }

  private String message(List<Notification> notifications) {
    List<Object> blocks = new ArrayList<>();
    for (Notification notification :
        notifications.subList(0, Math.min(notifications.size(), MOST_SHOWN))) {
      blocks.add(block("section", "text", block("plain_text", "text", paragraph(notification))));
      blocks.add(block("context", "elements", List.of(text(when(notification.decision().at())))));
    }
    int more = notifications.size() - MOST_SHOWN;
    if (more > 0) {
      String rest = "and " + more + " more: see `./apiarist journal`";
      blocks.add(block("context", "elements", List.of(text(rest))));
    }
    Decision first = notifications.getFirst().decision();
    // Desktop notifications show this text.
    String text =
        escaped(first.kind() + " " + first.named(first.subject() + ": " + first.reason()));
    return Json.write(Json.object("text", text, "blocks", blocks));
  }

  private static String paragraph(Notification notification) {
    Decision decision = notification.decision();
    return "%s %s: %s\n%s"
        .formatted(
            decision.kind(),
            escaped(decision.named(decision.subject().name())),
            // Alerts are firing or resolved.
            decision.inputs().getOrDefault("status", decision.outcome().word()),
            escaped(decision.named(decision.reason())));
  }

  private String when(Instant at) {
    return cluster + ", " + at.truncatedTo(ChronoUnit.SECONDS);
  }

  private static Map<String, ?> block(String type, String name, Object content) {
    return Json.object("type", type, name, content);
  }

  private static Map<String, ?> text(String markdown) {
    return block("mrkdwn", "text", markdown);
  }

  /**
   * Escapes Slack's three control characters in one line of text, so that a text cannot mention
   * {@code <!channel>}.
   */
  private static String escaped(String original) {
    String text = Excerpt.printable(original);
    StringBuilder escaped = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      String next =
          switch (text.charAt(i)) {
            case '&' -> "&amp;";
            case '<' -> "&lt;";
            case '>' -> "&gt;";
            default -> text.substring(i, i + 1);
          };
      if (escaped.length() + next.length() > LONGEST_TEXT) {
        return escaped.append('…').toString();
      }
      escaped.append(next);
    }
    return escaped.toString();
  }
}
