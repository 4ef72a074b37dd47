package dev.apiarist.cli.access;

import dev.apiarist.aws.XmlElement;
import dev.apiarist.cluster.DependencyException;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the cluster's mail reaches somebody. SNS deletes a subscription that nobody confirms,
 * each reader can end it, and no deployment restores it
 * (https://docs.aws.amazon.com/sns/latest/dg/sns-delete-subscription-topic.html).
 */
public record MailSubscription(Cluster cluster) {
  /** Empty if the cluster sends no mail, or if a subscription is confirmed. */
  public String note() {
    try {
      return Optional.ofNullable(cluster.stack().outputs().get("MailTopicArn"))
          .filter(topic -> !isConfirmed(topic))
          .map(this::advice)
          .orElse("");
    } catch (DependencyException | UnknownNameException failed) {
      return "Note: it is unknown whether notify.email is confirmed: "
          + failed.getMessage()
          + "\n\n";
    }
  }

  public boolean isConfirmed(String topic) {
    XmlElement answer =
        cluster
            .aws()
            .aws()
            .query("sns", "2010-03-31", "GetTopicAttributes", Map.of("TopicArn", topic));
    return answer.child("Attributes").children().stream()
        .anyMatch(
            it -> it.text("key").equals("SubscriptionsConfirmed") && !it.text("value").equals("0"));
  }

  private String advice(String topic) {
    return """
    Warning: no alarm reaches notify.email, because its subscription is not confirmed
      -> open the link in AWS's mail. For a new link: aws sns subscribe --region %s --topic-arn %s --protocol email --notification-endpoint ADDRESS

    """
        .formatted(cluster.aws().region(), topic);
  }
}
