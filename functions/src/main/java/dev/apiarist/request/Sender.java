package dev.apiarist.request;

import dev.apiarist.cluster.Excerpt;
import java.util.regex.Pattern;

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

  /** Also matches a mistyped request. */
  private static final Pattern MEANT_AS_REQUEST = Pattern.compile("(?im)^\\s*apiarist\\s*:");

  public Sender {
    phrase = Excerpt.of(Excerpt.printable(phrase), MAX_PHRASE);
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
    boolean isOwn = name.startsWith("apiarist-") && !MEANT_AS_REQUEST.matcher(description).find();
    if (isOwn || !arn.startsWith("arn:")) {
      return named(phrase);
    }
    // CloudWatch's events are JSON, and its lists are XML, which changes line breaks.
    return new Sender(
        phrase, arn, RequestFingerprint.of(description.strip().replaceAll("\\s+", " ")));
  }
}
