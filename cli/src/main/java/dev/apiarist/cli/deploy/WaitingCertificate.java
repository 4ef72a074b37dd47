package dev.apiarist.cli.deploy;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.ClusterStack.StackEvent;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.HostedZone;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Explains a certificate that ACM does not issue. CloudFormation waits for it without a word. */
final class WaitingCertificate {
  private static final String TYPE = "AWS::CertificateManager::Certificate";

  /** ACM usually issues a certificate within this time. */
  private static final Duration USUAL = Duration.ofMinutes(5);

  private static final String WAITS =
      "The certificate has waited for 5 minutes, and the cluster waits for it. ACM must find its record in public DNS.";
  private static final String THEN =
      "  The deployment then continues. A CAA record of the domain must allow amazon.com.";

  private final AwsAccess aws;
  private final String cluster;
  private boolean isExplained;

  WaitingCertificate(AwsAccess aws, String cluster) {
    this.aws = aws;
    this.cluster = cluster;
  }

  /**
   * Returns the lines of the explanation once, when the certificate is late.
   *
   * @param events the oldest first
   */
  List<String> explain(List<StackEvent> events, Instant now) {
    List<StackEvent> own = events.stream().filter(it -> it.resource().type().equals(TYPE)).toList();
    if (isExplained
        || own.isEmpty()
        || !own.stream().allMatch(it -> it.resource().status().endsWith("ATE_IN_PROGRESS"))
        || now.isBefore(own.getFirst().at().plus(USUAL))) {
      return List.of();
    }
    isExplained = true;
    String advice =
        zone(own.getFirst().resource().logicalId())
            .map(WaitingCertificate::advice)
            .orElse(
                "Check that ingress.zone is public, and that the domain's registrar has its name servers.");
    return List.of(WAITS, "  " + advice, THEN);
  }

  private static String advice(HostedZone zone) {
    return zone.isPrivate()
        ? "The zone %s is private. Copy its CNAME record for acm-validations.aws to the domain's public DNS."
            .formatted(zone.id())
        : "Check that the registrar or the parent zone of %s has these name servers: %s."
            .formatted(zone.name(), String.join(", ", zone.nameServers()));
  }

  /** Reads the zone that the stack's template names; empty if the user may not. */
  private Optional<HostedZone> zone(String certificate) {
    try {
      return Json.listAt(
              Json.parse(aws.stack(cluster).template()),
              "Resources",
              certificate,
              "Properties",
              "DomainValidationOptions")
          .stream()
          .map(it -> HostedZone.read(aws, Json.textAt(it, "", "HostedZoneId")))
          .findFirst();
    } catch (DependencyException | CommandException | JsonException unknown) {
      return Optional.empty();
    }
  }
}
