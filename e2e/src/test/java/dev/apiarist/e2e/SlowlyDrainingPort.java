package dev.apiarist.e2e;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cluster.group.TargetGroupSettings;
import dev.apiarist.local.elb.ElasticLoadBalancing;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets a local load balancer drain for as long as on AWS. Its clock is faster than that of the
 * routers. Only a new listener gets the changed attributes of its target group.
 */
final class SlowlyDrainingPort {
  private SlowlyDrainingPort() {}

  /** The cluster must have one target group. */
  static URI open(AwsAccess aws, String cluster) throws IOException {
    String group = arn(aws, cluster, "TargetGroup");
    int port = freePort();
    call(aws, "ModifyTargetGroupAttributes", attributes(group));
    call(
        aws,
        "CreateListener",
        Map.of(
            "LoadBalancerArn",
            arn(aws, cluster, "LoadBalancer"),
            "Port",
            Integer.toString(port),
            "Protocol",
            "TCP",
            "DefaultActions.member.1.Type",
            "forward",
            "DefaultActions.member.1.TargetGroupArn",
            group));
    return URI.create("http://127.0.0.1:" + port);
  }

  private static Map<String, String> attributes(String group) {
    Map<String, String> attributes = TargetGroupSettings.attributes("TCP");
    attributes.computeIfPresent(
        "target_health_state.unhealthy.draining_interval_seconds",
        (_, seconds) -> Integer.toString(Integer.parseInt(seconds) * ElasticLoadBalancing.SPEED));
    Map<String, String> request = new HashMap<>(Map.of("TargetGroupArn", group));
    int index = 1;
    for (var attribute : attributes.entrySet()) {
      request.put("Attributes.member." + index + ".Key", attribute.getKey());
      request.put("Attributes.member." + index + ".Value", attribute.getValue());
      index++;
    }
    return request;
  }

  private static String arn(AwsAccess aws, String cluster, String type) {
    return aws.stack(cluster).resources().stream()
        .filter(it -> it.type().equals("AWS::ElasticLoadBalancingV2::" + type))
        .findFirst()
        .orElseThrow()
        .physicalId();
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  private static void call(AwsAccess aws, String action, Map<String, String> parameters) {
    var _ = aws.query("elasticloadbalancing", "2015-12-01", action, parameters);
  }
}
