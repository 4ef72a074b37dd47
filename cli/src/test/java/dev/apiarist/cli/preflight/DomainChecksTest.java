package dev.apiarist.cli.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.FakeAws;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.json.Json;
import dev.apiarist.local.account.ImitatedAccount;
import dev.apiarist.local.account.ImitatedAccount.Trait;
import dev.apiarist.local.aws.HttpAnswer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DomainChecksTest {
  private static final String ZONE = "Z0123456789ABC";
  private static final String CERTIFICATE =
      "arn:aws:acm:us-east-1:000000000000:certificate/11111111-1111-1111-1111-111111111111";

  private final Map<String, Object> ingress =
      new HashMap<>(Map.of("group", "web", "domain", "shop.example.com", "zone", ZONE));

  private static ClusterConfig config(Map<String, Object> ingress) {
    return ConfigReader.parse(
        "bees.yaml",
        "{cluster: bees, groups: {web: {min: 1, max: 1}}, ingress: " + Json.write(ingress) + "}");
  }

  private static List<Finding> check(Map<String, Object> ingress, Trait... traits) {
    try (ImitatedAccount account = new ImitatedAccount(Set.of(traits))) {
      return Preflight.run(new AwsAccess(account.shell()), config(ingress)).findings();
    }
  }

  /** Returns the one problem, after each fix that edits the file has removed it. */
  private Finding problem(Trait trait) {
    List<Finding> findings = check(ingress, trait);
    assertThat(findings).extracting(Finding::level).containsExactly(Finding.Level.PROBLEM);
    List<Map<String, Object>> edited =
        findings.getFirst().fixes().stream()
            .map(this::follow)
            .filter(it -> !it.equals(ingress))
            .toList();
    assertThat(edited).isNotEmpty().allSatisfy(it -> assertThat(check(it, trait)).isEmpty());
    return findings.getFirst();
  }

  private Map<String, Object> follow(List<String> fix) {
    Map<String, Object> edited = new HashMap<>(ingress);
    for (String step : fix) {
      edited.remove(step.replace("remove: ingress.", ""));
      if (step.startsWith("replace ingress.zone with ingress.certificate")) {
        edited.remove("zone");
        edited.put("certificate", CERTIFICATE);
      }
    }
    return edited;
  }

  @ParameterizedTest
  @CsvSource({
    "shop.example.com, Z0000000000000, FIXED_POLICIES, has no hosted zone Z0000000000000",
    "badexample.com, Z0123456789ABC, FIXED_POLICIES, cannot contain badexample.com",
    "shop.example.com, Z0123456789ABC, PRIVATE_ZONE, is private",
    "shop.example.com, Z0123456789ABC, USED_DOMAIN, has shop.example.com (A) and *.shop.example.com (CNAME)"
  })
  void stopsAndAdvisesFilesThatAreAccepted(String domain, String zone, Trait trait, String text) {
    ingress.putAll(Map.of("domain", domain, "zone", zone, "http2", true));

    assertThat(problem(trait).describe()).contains(text, "ingress.certificate");
  }

  @Test
  void advisesNoCertificateWithoutPort443() {
    ingress.put("ports", List.of(80));

    assertThat(problem(Trait.USED_DOMAIN).describe()).doesNotContain("certificate");
  }

  @Test
  void keepsTheUsersCertificate() {
    ingress.put("certificate", CERTIFICATE);

    assertThat(problem(Trait.USED_DOMAIN).describe()).doesNotContain("ingress.domain");
    assertThat(check(ingress, Trait.PRIVATE_ZONE))
        .extracting(Finding::level)
        .containsExactly(Finding.Level.NOTE);
  }

  @ParameterizedTest
  @CsvSource({"example.com", "hop.example.com", "new.shop.example.com"})
  void ignoresTheRecordsOfOtherNames(String domain) {
    ingress.put("domain", domain);

    assertThat(check(ingress, Trait.USED_DOMAIN)).isEmpty();
  }

  @Test
  void doesNotStopIfTheZoneCannotBeRead() {
    try (FakeAws aws = new FakeAws()) {
      assertThat(text(aws)).contains("Not checked: the domain.", "Problems: 0.");
    }
  }

  @Test
  void acceptsTheClustersOwnRecordsButWarnsOfOneForIpv6() {
    try (FakeAws aws = new FakeAws()) {
      String path = "GET /2013-04-01/hostedzone/" + ZONE;
      aws.on(path, _ -> xml("<HostedZone><Name>example.com.</Name></HostedZone>"));
      String record =
          "<ResourceRecordSet><Name>shop.example.com.</Name><Type>%s</Type></ResourceRecordSet>";
      aws.on(
          path + "/rrset",
          _ ->
              xml(
                  "<ResourceRecordSets>"
                      + record.formatted("A")
                      + record.formatted("AAAA")
                      + "</ResourceRecordSets>"));
      aws.answer(
          "ListStackResources",
          """
          {"StackResourceSummaries": [{"ResourceType": "AWS::Route53::RecordSet", "LogicalResourceId": "Record",
            "PhysicalResourceId": "shop.example.com", "ResourceStatus": "CREATE_COMPLETE"}]}
          """);

      assertThat(text(aws)).contains("Warning: Clients with IPv6").doesNotContain("already has");
    }
  }

  @ParameterizedTest
  @CsvSource({"shop.example.com, 1", "eu.shop.example.com, 1", "eshop.example.com, 0"})
  void stopsIfTheZoneDelegatesTheDomain(String domain, int problems) {
    ingress.put("domain", domain);
    try (FakeAws aws = new FakeAws()) {
      String path = "GET /2013-04-01/hostedzone/" + ZONE;
      aws.on(path, _ -> xml("<HostedZone><Name>example.com.</Name></HostedZone>"));
      aws.on(
          path + "/rrset",
          _ ->
              xml(
                  "<ResourceRecordSets><ResourceRecordSet><Name>shop.example.com.</Name><Type>NS</Type></ResourceRecordSet></ResourceRecordSets>"));

      assertThat(text(aws).lines().filter(it -> it.contains("delegates shop.example.com")))
          .hasSize(problems);
    }
  }

  private String text(FakeAws aws) {
    return Preflight.run(new AwsAccess(aws.shell()).withRegion("eu-west-1"), config(ingress))
        .text();
  }

  private static HttpAnswer xml(String members) {
    return HttpAnswer.text(200, "text/xml", "<Response>" + members + "</Response>");
  }

  @Test
  void stopsForACertificateOfAnotherRegion() {
    ingress.remove("zone");
    ingress.put("certificate", CERTIFICATE.replace("us-east-1", "eu-west-1"));

    assertThat(check(ingress))
        .singleElement()
        .extracting(Finding::describe)
        .asString()
        .startsWith("Problem: ingress.certificate is in eu-west-1");
  }
}
