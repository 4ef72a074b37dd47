package dev.apiarist.cli.release.settings;

import static dev.apiarist.settings.Section.matching;

import dev.apiarist.cli.stack.files.Interpolation;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.infra.config.Name;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.settings.Addresses;
import dev.apiarist.settings.Section;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where a release goes, such as production or staging.
 *
 * @param onAws empty for the local cloud
 * @param domains the hosts of its site. The first has no wildcard
 * @param ownVariables those that the user has set for it
 */
public record Destination(
    String name,
    Optional<AwsCluster> onAws,
    String stack,
    List<String> domains,
    Map<String, String> ownVariables,
    Optional<Branch> github) {
  /** The name, and the region, that mean the local cloud. */
  public static final String LOCAL = "local";

  /** The variables that must agree with a key. */
  private static final Set<String> FROM_KEYS =
      Set.of("STACK", "DOMAIN", "HOSTS", "AWS_REGION", "AWS_DEFAULT_REGION");

  /**
   * A cluster on AWS.
   *
   * @param account empty if any account is accepted
   */
  public record AwsCluster(String name, String region, Optional<String> account) {}

  /**
   * The branch on GitHub that deploys.
   *
   * @param repository as {@code OWNER/NAME}
   */
  public record Branch(String repository, String name) {}

  static Destination read(String name, Section section) {
    if (!name.matches("[a-zA-Z][\\w-]{0,39}")) {
      throw section.refusal("is not a name: letters, digits, - and _, first a letter");
    }
    return new Destination(
        name,
        readCluster(name, section),
        section.required("stack", "the stack's name, such as shop", Destination::readStack),
        readDomains(section),
        readVariables(section.section("variables")),
        section.optionalSection("github", Destination::readBranch));
  }

  private static Optional<AwsCluster> readCluster(String name, Section section) {
    String rule = "a region such as eu-central-1, or local";
    String region =
        name.equals(LOCAL)
            ? section.value("region", LOCAL, matching(LOCAL, "local is always the local cloud"))
            : section.required("region", rule, it -> readRegion(it, rule));
    if (region.equals(LOCAL)) {
      for (String key : List.of("cluster", "account", "github")) {
        if (section.names().contains(key)) {
          throw section.refusal(key, "has no effect in the local cloud: remove it");
        }
      }
      return Optional.empty();
    }
    return Optional.of(
        new AwsCluster(
            section.required("cluster", "the cluster's name", it -> new Name(it).value()),
            region,
            section.value("account", Destination::readAccount)));
  }

  private static String readRegion(String text, String rule) {
    return matching(Addresses.REGION + "|" + LOCAL, "is not " + rule)
        .apply(text.toLowerCase(Locale.ROOT));
  }

  /** AWS's console shows it with hyphens. */
  private static String readAccount(String text) {
    return matching("\\d{12}", "is not the ID of an account: 12 digits")
        .apply(text.replace("-", ""));
  }

  /** The name is also a path in Parameter Store, and a part of the name of GitHub's role. */
  private static String readStack(String text) {
    if (StackDeployment.Bundled.isReserved(text) || text.equalsIgnoreCase("apiarist")) {
      throw new IllegalArgumentException("Apiarist reserves this name");
    }
    return matching("[a-zA-Z0-9][\\w-]{0,31}", "is not a name: at most 32 letters, digits, - and _")
        .apply(text);
  }

  private static List<String> readDomains(Section section) {
    List<List<String>> lists =
        section.isList("domain")
            ? section.values("domain", List.of(), Destination::readHosts)
            : section.value("domain", Destination::readHosts).stream().toList();
    List<String> domains = lists.stream().flatMap(List::stream).distinct().toList();
    if (!domains.isEmpty() && domains.getFirst().startsWith("*")) {
      throw section.refusal("domain", "the check needs a first host without *");
    }
    return domains;
  }

  private static List<String> readHosts(String text) {
    return Stream.of(text.split("[,\\s]+", -1))
        .filter(it -> !it.isEmpty())
        .map(Addresses::hostOf)
        .map(matching("(\\*\\.)?" + Addresses.DOMAIN, "is not a domain such as shop.example.com"))
        .toList();
  }

  private static Map<String, String> readVariables(Section section) {
    Map<String, String> variables = new TreeMap<>();
    for (String name : section.names()) {
      if (!name.matches("[A-Za-z_]\\w*")) {
        throw section.refusal(name, "is not the name of a variable");
      }
      if (FROM_KEYS.contains(name)) {
        throw section.refusal(name, "comes from the keys stack, domain and region: remove it");
      }
      variables.put(name, section.value(name, "", Interpolation::literal));
    }
    return variables;
  }

  private static Branch readBranch(Section section) {
    return new Branch(
        section.required(
            "repository",
            "OWNER/NAME",
            matching(Addresses.REPOSITORY, "is not a repository such as my-company/shop")),
        section.required(
            "branch",
            "the only branch that may deploy",
            matching(Addresses.BRANCH, "is not one branch, such as main")));
  }

  /** Returns its rehearsal: the same stack, hosts and variables in the local cloud. */
  public Destination inLocalCloud() {
    return new Destination(name, Optional.empty(), stack, domains, ownVariables, Optional.empty());
  }

  public boolean isLocal() {
    return onAws.isEmpty();
  }

  public String region() {
    return onAws.map(AwsCluster::region).orElse(EndpointsFile.REGION);
  }

  public Map<String, String> regionVariables() {
    return Map.of("AWS_REGION", region(), "AWS_DEFAULT_REGION", region());
  }

  /** Returns the address of its first domain. */
  public Optional<URI> secureAddress() {
    return domains.stream().findFirst().map(it -> URI.create("https://" + it));
  }

  /** Returns the name under which a browser finds it in the local cloud (RFC 6761). */
  public String localHost() {
    return stack.toLowerCase(Locale.ROOT).replace('_', '-') + ".localhost";
  }

  /** Whether both may have the same parameters and queues. */
  public boolean mayShareRegion(Destination other) {
    if (isLocal() || other.isLocal()) {
      return isLocal() && other.isLocal();
    }
    Optional<String> own = onAws.orElseThrow().account();
    Optional<String> others = other.onAws.orElseThrow().account();
    return region().equals(other.region())
        && (own.isEmpty() || others.isEmpty() || own.equals(others));
  }

  public boolean mayShareCluster(Destination other) {
    return mayShareRegion(other)
        && onAws.map(AwsCluster::name).equals(other.onAws.map(AwsCluster::name));
  }

  /** Returns its variables for the stack file. */
  public Map<String, String> variables() {
    List<String> hosts = new ArrayList<>(domains);
    if (isLocal() && !hosts.contains(localHost())) {
      hosts.add(localHost());
    }
    Map<String, String> variables = new TreeMap<>();
    variables.put("STACK", stack);
    variables.put("DOMAIN", domains.isEmpty() ? "" : domains.getFirst());
    variables.put("HOSTS", String.join(",", hosts));
    variables.put("HTTPS_ONLY", domains.isEmpty() ? "" : "true");
    variables.putAll(regionVariables());
    // The kernel of the local cloud may lack virtual addresses.
    variables.put("ENDPOINT_MODE", isLocal() ? "dnsrr" : "vip");
    variables.putAll(ownVariables);
    return variables;
  }
}
