package dev.apiarist.cli.access;

import dev.apiarist.cli.release.site.PageCheck;
import dev.apiarist.cli.release.site.Proof;
import dev.apiarist.cli.release.site.Site;
import dev.apiarist.cli.stack.fake.SimulatedTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Makes calls in a process of its own, because the SDK reads the environment of the process. */
final class AwsProcess {
  private AwsProcess() {}

  /** Returns all that the process prints. It has no variables but those given. */
  static String run(Map<String, String> shell, String... calls) {
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                AwsProcess.class.getName())
            .redirectErrorStream(true);
    builder.command().addAll(List.of(calls));
    builder.environment().clear();
    builder.environment().putAll(shell);
    if (!shell.containsKey("AWS_EC2_METADATA_SERVICE_ENDPOINT")) {
      builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
    }
    try (var output = builder.start().inputReader(StandardCharsets.UTF_8)) {
      return output.readAllAsString();
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /** Connects as the check of a release does, to a load balancer on this machine. */
  private static String reach(URI address) {
    Site site = new Site.OnAws(address, Optional.of("localhost"));
    new PageCheck(site, "/", Set.of(), Set.of(), Proof.NEW_PAGE, new SimulatedTime())
        .requireConnection();
    return "reached";
  }

  public static void main(String[] calls) {
    HttpsSettings.apply(System.getenv());
    AwsAccess aws = new AwsAccess(System.getenv());
    for (String call : calls) {
      try {
        System.out.println(
            switch (call) {
              case "stack" -> aws.stack("bees").status();
              case "ec2" -> aws.describe("DescribeVpcs", "vpcSet").size() + " VPCs";
              case "chosen" -> aws.withProfile("default").describe("DescribeVpcs", "vpcSet");
              case "unasked" -> aws.clientsIfLoggedIn().isPresent() ? "logged in" : "not logged in";
              case "site" -> reach(URI.create(System.getenv("SITE")));
              default -> WebhookClient.of(System.getenv()).post(call);
            });
      } catch (RuntimeException failed) {
        System.out.println(failed.getMessage());
      }
    }
  }
}
