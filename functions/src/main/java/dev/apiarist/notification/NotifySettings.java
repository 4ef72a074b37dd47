package dev.apiarist.notification;

import dev.apiarist.settings.Addresses;
import dev.apiarist.settings.KeySuggestion;
import dev.apiarist.settings.Section;
import dev.apiarist.store.DecisionKind;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The section {@code notify} of the settings: the targets of notifications, and their filter.
 *
 * @param alertmanager Alertmanager's URL
 * @param alertDuration how long an alert stays active
 * @param slack the name of the SSM parameter with the URL of an incoming webhook
 * @param topic the ARN of an SNS topic
 * @param eventBus the name or ARN of an event bus
 * @param email the address that gets the cluster's alarms
 */
public record NotifySettings(
    Optional<URI> alertmanager,
    Duration alertDuration,
    Optional<String> slack,
    Optional<String> topic,
    Optional<String> eventBus,
    Optional<String> email,
    NotificationFilter filter) {
  /** The words that {@code kinds} accepts. */
  public static final List<String> KINDS =
      Stream.of(DecisionKind.values()).map(DecisionKind::word).toList();

  public static NotifySettings read(Section section) {
    return new NotifySettings(
        section.text("alertmanager", "ALERTMANAGER_ADDRESS").map(NotifySettings::requireAddress),
        section.duration(
            "alertDuration", Duration.ofSeconds(10), Duration.ofSeconds(1), Duration.ofDays(1)),
        section.text("slack").map(NotifySettings::requireParameter),
        section.value("topic", NotifySettings::requireTopic),
        section.value(
            "eventBus",
            Section.matching(
                "(arn:aws[a-z-]*:events:[a-z0-9-]+:\\d{12}:event-bus/)?[A-Za-z0-9._/-]{1,256}",
                "is not the name of an event bus, such as default, or its ARN")),
        section.value(
            "email",
            Section.matching(Addresses.EMAIL, "is not an address such as ops@example.com")),
        new NotificationFilter(readResults(section), readKinds(section)));
  }

  private static Set<NotificationResult> readResults(Section section) {
    List<String> results =
        section.texts("results", List.of("changed", "failed", "refused", "at-maximum"));
    List<String> all =
        Stream.of(NotificationResult.values()).map(NotificationResult::word).toList();
    if (results.isEmpty() || !all.containsAll(results)) {
      throw new IllegalArgumentException(
          "results: " + results + ": name at least one of " + String.join(", ", all));
    }
    return Stream.of(NotificationResult.values())
        .filter(result -> results.contains(result.word()))
        .collect(Collectors.toSet());
  }

  private static Set<String> readKinds(Section section) {
    Set<String> kinds = new HashSet<>();
    for (String kind : section.texts("kinds", List.of())) {
      if (!KINDS.contains(kind)) {
        String hint =
            KeySuggestion.forSetting(kind, KINDS)
                .map(meant -> "; did you mean \"" + meant + "\"?")
                .orElse(": name some of " + String.join(", ", KINDS));
        throw new IllegalArgumentException(
            "kinds: " + kind + ": is not a kind of decisions" + hint);
      }
      kinds.add(kind);
    }
    return kinds;
  }

  /** Whether decisions are reported. */
  public boolean isEnabled() {
    return alertmanager.isPresent()
        || slack.isPresent()
        || topic.isPresent()
        || eventBus.isPresent();
  }

  /** Whether the cluster needs the function {@code notify}, which also sends the mail. */
  public boolean hasTarget() {
    return isEnabled() || email.isPresent();
  }

  /** Whether the cluster's alarms reach a target. Mail ignores the filter. */
  public boolean sendsAlarms() {
    return email.isPresent() || (isEnabled() && filter.passesAlarms());
  }

  /** Some messages do not contain the value, which may be secret. */
  private static URI requireAddress(String address) {
    String notAnAddress =
        "alertmanager: %s: is not an address such as http://alertmanager.internal:9093"
            .formatted(address);
    URI url;
    try {
      url = URI.create(address);
    } catch (IllegalArgumentException malformed) {
      throw new IllegalArgumentException(notAnAddress, malformed);
    }
    require(
        url.getUserInfo() == null,
        "alertmanager: must not contain a user or password, because this file is not secret:"
            + " restrict access by network instead");
    require(
        List.of("http", "https").contains(String.valueOf(url.getScheme()))
            && url.getHost() != null
            && url.getPort() <= 65535
            && url.getQuery() == null
            && url.getFragment() == null,
        notAnAddress);
    require(
        !address.matches(".*/api/v[12](/.*)?"),
        "alertmanager: %s: remove /api and the rest of the path, which are added automatically"
            .formatted(address));
    return url;
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  private static String requireParameter(String parameter) {
    require(
        parameter.matches("(/[A-Za-z0-9_.-]+){1,15}"),
        "slack: is not the name of a parameter such as /team/slack-webhook. The webhook's URL"
            + " is secret and must be in a parameter: aws ssm put-parameter --type SecureString"
            + " --name /team/slack-webhook --value https://hooks.slack.com/...");
    return parameter;
  }

  private static String requireTopic(String topic) {
    require(!topic.endsWith(".fifo"), "is a FIFO topic: use a standard topic");
    return Section.matching(
            "arn:aws[a-z-]*:sns:[a-z0-9-]+:\\d{12}:[A-Za-z0-9_-]{1,256}",
            "is not the ARN of a topic such as arn:aws:sns:eu-west-1:123456789012:ops")
        .apply(topic);
  }
}
