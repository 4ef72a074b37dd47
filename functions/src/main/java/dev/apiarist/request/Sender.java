package dev.apiarist.request;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The alarm, alert or caller that has sent a request.
 *
 * @param phrase for people, such as {@code alarm high-cpu}
 * @param id the same for all its requests: an alarm's ARN, or a hash of Alertmanager's group of
 *     alerts. Empty text if its failures are no problem of the cluster
 * @param revision changes with an alarm's description; empty text for other senders
 */
public record Sender(String phrase, String id, String revision) {
  /** The input of a decision that has the phrase of an alarm or alert. */
  public static final String INPUT = "sender";

  private static final int MAX_PHRASE = 270;

  public Sender {
    phrase = Excerpt.of(Excerpt.printable(phrase), MAX_PHRASE);
  }

  /** Reads it from the members of a stored fact. */
  static Sender read(Map<String, @Nullable Object> fact) {
    return new Sender(
        Json.textAt(fact, "", "sender"),
        Json.textAt(fact, "", "id"),
        Json.textAt(fact, "", "revision"));
  }

  boolean isAlarm() {
    return id.startsWith("arn:");
  }

  /**
   * Whether it is an alarm that CloudWatch lists for the cluster: one in the account and region of
   * its actions.
   */
  boolean isListable(Set<String> actions) {
    return isAlarm() && actions.stream().anyMatch(it -> location(it).equals(location(id)));
  }

  /** Returns the region and the account of an ARN. */
  private static List<String> location(String arn) {
    return Stream.of(arn.split(":", -1)).skip(3).limit(2).toList();
  }

  public static Sender named(String phrase) {
    return new Sender(phrase, "", "");
  }

  /**
   * Apiarist's alarms for people get no ID. If one of them is sent to a cluster and counted as a
   * problem, that problem would raise it again.
   */
  static Sender ofAlarm(String arn, String name, String description) {
    String phrase = "alarm " + name;
    boolean isOwn =
        name.startsWith("apiarist-") && !AlarmRequestReader.isMeantAsRequest(description);
    if (isOwn || !arn.startsWith("arn:")) {
      return named(phrase);
    }
    // CloudWatch's events are JSON, and its lists are XML, which changes line breaks.
    return new Sender(
        phrase, arn, RequestFingerprint.of(description.strip().replaceAll("\\s+", " ")));
  }
}
