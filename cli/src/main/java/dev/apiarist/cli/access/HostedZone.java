package dev.apiarist.cli.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.aws.XmlElement;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A zone of Route 53. Names have no dot at their end.
 *
 * @param nameServers empty for a private zone
 */
public record HostedZone(String id, String name, boolean isPrivate, List<String> nameServers) {
  /** A record's name, such as {@code *.example.com}, and its type. */
  public record DnsRecord(String name, String type) {}

  /** Reads a zone. AWS answers {@code NoSuchHostedZone} if there is none. */
  public static HostedZone read(AwsAccess aws, String id) {
    XmlElement answer = get(aws, "GetHostedZone", id);
    XmlElement zone = answer.child("HostedZone");
    return new HostedZone(
        id,
        plain(zone.text("Name")),
        zone.child("Config").text("PrivateZone").equals("true"),
        answer.child("DelegationSet").child("NameServers").children().stream()
            .map(XmlElement::text)
            .toList());
  }

  public boolean contains(String domain) {
    return isWithin(domain, name);
  }

  /** Returns the name at which the zone hands a domain to other name servers, if it does so. */
  public Optional<String> delegation(AwsAccess aws, String domain) {
    if (domain.equals(name)) {
      return Optional.empty();
    }
    String subdomain = domain.substring(0, domain.length() - name.length() - 1);
    String child = subdomain.substring(subdomain.lastIndexOf('.') + 1) + "." + name;
    return records(aws, child).stream()
        .filter(it -> it.type().equals("NS") && isWithin(domain, it.name()))
        .map(DnsRecord::name)
        .findFirst();
  }

  /**
   * Reads the records of a domain and its subdomains. Route 53 lists them together
   * (https://docs.aws.amazon.com/Route53/latest/APIReference/API_ListResourceRecordSets.html).
   */
  public List<DnsRecord> records(AwsAccess aws, String domain) {
    List<DnsRecord> records = new ArrayList<>();
    String query = "name=" + encode(domain);
    XmlElement page;
    do {
      page = get(aws, "ListResourceRecordSets", id + "/rrset?" + query);
      for (XmlElement set : page.child("ResourceRecordSets").children()) {
        records.add(new DnsRecord(plain(set.text("Name")), set.text("Type")));
      }
      query = nextPage(page);
    } while (isWithin(plain(page.text("NextRecordName")), domain));
    return records.stream().filter(it -> isWithin(it.name(), domain)).distinct().toList();
  }

  private static String nextPage(XmlElement page) {
    String identifier = page.text("NextRecordIdentifier");
    return "name=%s&type=%s%s"
        .formatted(
            encode(page.text("NextRecordName")),
            page.text("NextRecordType"),
            identifier.isEmpty() ? "" : "&identifier=" + encode(identifier));
  }

  private static String encode(String value) {
    return URLEncoder.encode(value, UTF_8).replace("+", "%20");
  }

  private static XmlElement get(AwsAccess aws, String operation, String path) {
    return aws.clients()
        .forSlowCalls()
        .aws()
        .restXml("route53", operation, "2013-04-01/hostedzone/" + path);
  }

  private static boolean isWithin(String child, String parent) {
    return ("." + child).endsWith("." + parent);
  }

  /** Route 53 writes an asterisk as its octal code. */
  private static String plain(String name) {
    return name.replace("\\052", "*").replaceFirst("\\.$", "");
  }
}
