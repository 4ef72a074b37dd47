package dev.apiarist.cli.preflight;

import static dev.apiarist.cluster.DependencyException.unless;

import dev.apiarist.cli.access.HostedZone;
import dev.apiarist.cli.access.HostedZone.DnsRecord;
import dev.apiarist.infra.config.IngressConfig;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks that the stack can create the domain's records and certificate in its zone. */
record DomainChecks(Target target, IngressConfig ingress, String domain) {
  static List<Finding> run(Target target) {
    Optional<IngressConfig> ingress = target.config.ingress().filter(it -> it.zone().isPresent());
    return ingress.isEmpty()
        ? List.of()
        : new DomainChecks(target, ingress.get(), ingress.get().domain().orElseThrow()).check();
  }

  /** A load balancer can use only a certificate of its own region. */
  static List<Finding> certificate(Target target) {
    Optional<String> region = target.config.ingress().flatMap(IngressConfig::certificateRegion);
    if (region.isEmpty() || region.get().equals(target.region())) {
      return List.of();
    }
    return List.of(
        Finding.problem(
                "ingress.certificate is in %s, but the cluster is in %s."
                    .formatted(region.get(), target.region()))
            .fix(
                "request a certificate from ACM in " + target.region(),
                "set ingress.certificate to its ARN"));
  }

  private List<Finding> check() {
    String id = ingress.zone().orElseThrow();
    Optional<HostedZone> found = unless("NoSuchHostedZone", () -> HostedZone.read(target.aws, id));
    if (found.isEmpty()) {
      return List.of(wrongZone("The account has no hosted zone %s.".formatted(id)));
    }
    HostedZone zone = found.get();
    if (!zone.contains(domain)) {
      return List.of(
          wrongZone(
              "The zone %s is for %s, and cannot contain %s.".formatted(id, zone.name(), domain)));
    }
    Optional<String> delegated = zone.delegation(target.aws, domain);
    if (delegated.isPresent()) {
      return List.of(
          wrongZone(
              "The zone %s delegates %s to other name servers, so nobody would see its records for %s."
                  .formatted(id, delegated.get(), domain)));
    }
    if (zone.isPrivate() && createsCertificate()) {
      return List.of(
          wrongZone(
                  "The zone %s is private, so the deployment would wait in vain for the certificate of %s."
                      .formatted(id, domain))
              .fix("if public DNS has ACM's record already, deploy with --skip-preflight"));
    }
    List<Finding> findings = new ArrayList<>(records(zone));
    if (zone.isPrivate()) {
      findings.add(
          Finding.note(
              "The zone %s is private, so only its VPCs resolve %s.".formatted(id, domain)));
    }
    return findings;
  }

  private boolean createsCertificate() {
    return ingress.certificate().isEmpty()
        && ingress.ports().stream().anyMatch(ingress::terminatesTls);
  }

  private Finding wrongZone(String text) {
    return orWithoutZone(
        Finding.problem(text)
            .fix(
                "set ingress.zone to the ID of the public zone that contains " + domain,
                "to list your zones, " + target.run("route53 list-hosted-zones")));
  }

  /** The stack creates two A records. The physical ID of a record is its name. */
  private List<Finding> records(HostedZone zone) {
    List<DnsRecord> records =
        zone.records(target.aws, domain).stream()
            .filter(it -> List.of(domain, "*." + domain).contains(it.name()))
            .toList();
    List<DnsRecord> conflicts =
        records.stream()
            .filter(it -> it.type().matches("A|CNAME"))
            .filter(it -> !target.own("AWS::Route53::RecordSet").contains(it.name()))
            .toList();
    if (!conflicts.isEmpty()) {
      String text =
          "The cluster creates the records %s and *.%s, but the zone already has %s."
              .formatted(domain, domain, describe(conflicts));
      return List.of(
          orWithoutZone(Finding.problem(text))
              .fix("delete these records, if nothing uses them any more"));
    }
    List<DnsRecord> ipv6 = records.stream().filter(it -> it.type().equals("AAAA")).toList();
    return ipv6.isEmpty()
        ? List.of()
        : List.of(
            Finding.warning(
                    "Clients with IPv6 will not reach the cluster, because the zone has %s."
                        .formatted(describe(ipv6)))
                .fix("delete these records when the cluster serves the domain"));
  }

  private static String describe(List<DnsRecord> records) {
    return records.stream()
        .map(it -> "%s (%s)".formatted(it.name(), it.type()))
        .collect(Collectors.joining(" and "));
  }

  /** Adds the fixes that leave DNS to the user. A domain needs a zone or a certificate. */
  private Finding orWithoutZone(Finding finding) {
    String point =
        "point the domain to the stack's output DefaultDNSTarget when the cluster is ready";
    if (ingress.certificate().isPresent()) {
      return finding.fix(Finding.remove("ingress.zone"), point);
    }
    List<String> withCertificate =
        List.of(
            "request a certificate for %s and *.%s from ACM in %s"
                .formatted(domain, domain, target.region()),
            "replace ingress.zone with ingress.certificate, which is its ARN",
            point);
    return finding.fix(createsCertificate() ? withCertificate : List.of()).fix(withoutDomain());
  }

  private List<String> withoutDomain() {
    List<String> keys = new ArrayList<>(List.of("ingress.zone", "ingress.domain"));
    if (Json.at(target.config.settings(), "ingress", "http2") != null) {
      keys.add("ingress.http2");
    }
    List<String> steps = new ArrayList<>(List.of("start without the domain and HTTPS"));
    keys.forEach(key -> steps.add(Finding.remove(key)));
    return steps;
  }
}
