package dev.apiarist.cli.release.needs;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.json.Json;
import java.util.Map;

/** A queue in the caller's account and region. */
public record SqsQueue(AwsAccess aws, String name) {
  public String describe() {
    return "the queue " + name;
  }

  public boolean exists() {
    return MissingResource.exists(
        describe(), this::url, "QueueDoesNotExist", "AWS.SimpleQueueService.NonExistentQueue");
  }

  String url() {
    return Json.textAt(call("GetQueueUrl", Map.of("QueueName", name)), "", "QueueUrl");
  }

  /** Deletes it with its messages. */
  public void delete() {
    var _ = call("DeleteQueue", Map.of("QueueUrl", url()));
  }

  private Object call(String operation, Map<String, ?> request) {
    return aws.json("sqs", "1.0", "AmazonSQS." + operation, request);
  }
}
