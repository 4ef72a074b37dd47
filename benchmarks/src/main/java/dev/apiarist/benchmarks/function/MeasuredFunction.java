package dev.apiarist.benchmarks.function;

import dev.apiarist.cluster.Hash;
import dev.apiarist.local.iam.Identities;
import dev.apiarist.local.iam.RolePolicies;
import dev.apiarist.local.lambda.FunctionHost;
import dev.apiarist.local.lambda.FunctionSettings;
import dev.apiarist.local.lambda.LambdaFunction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates functions with the stack's settings that run in the local cloud and call fake services.
 */
final class MeasuredFunction {
  static final String ARN = "arn:aws:lambda:eu-west-1:123456789012:function:bench";

  /** The webhook's token. */
  static final String TOKEN = "example-token";

  static final Identities IDENTITIES = new Identities("123456789012", new RolePolicies());

  private MeasuredFunction() {}

  /**
   * Creates a function without starting it.
   *
   * @param directory receives the log and the unpacked artifact
   * @param launcher a prefix for the command that starts the JVM
   */
  static LambdaFunction of(
      Path artifact, String handler, FakeServices services, Path directory, List<String> launcher) {
    return new LambdaFunction(
        new FunctionSettings(
            "bench",
            ARN,
            artifact,
            handler,
            variables(services, handler),
            Duration.ofMinutes(1),
            1769,
            "bench",
            Optional.empty()),
        new FunctionHost(directory, "eu-west-1", services.awsUri(), IDENTITIES, 1, launcher));
  }

  private static Map<String, String> variables(FakeServices services, String handler) {
    Map<String, String> all = new LinkedHashMap<>();
    all.put("APIARIST_CLUSTER", FakeServices.CLUSTER);
    all.put("APIARIST_TABLE", "apiarist-" + FakeServices.CLUSTER);
    if (!handler.contains("Enroll")) {
      all.put("APIARIST_USAGE_TABLE", "apiarist-" + FakeServices.CLUSTER + "-usage");
    }
    all.put("APIARIST_PARAMETERS", "/apiarist/" + FakeServices.CLUSTER);
    all.put("APIARIST_EVENTS_QUEUE_URL", services.awsUri() + "/queue");
    all.put("APIARIST_DEFAULT_WORKER_GROUP", "web");
    all.put("APIARIST_WEBHOOK_TOKEN_SHA256", HexFormat.of().formatHex(Hash.sha256(TOKEN)));
    all.put(
        "APIARIST_SETTINGS",
        """
        {"webhook": {"requestsPerMinute": "60000"}, "notify": {"alertmanager": "%s"}}
        """
            .formatted(services.awsUri()));
    return all;
  }
}
