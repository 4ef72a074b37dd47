package dev.apiarist.cli.release.needs;

import dev.apiarist.cli.access.DeployedSettings;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.LoadSource;
import dev.apiarist.json.Json;
import dev.apiarist.settings.KeySuggestion;
import dev.apiarist.settings.Section;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the lines that a cluster's file lacks for a stack.
 *
 * @param groups the names of its groups, and those in the labels of its nodes
 * @param template its deployed template; empty if the caller may not read it
 */
public record ClusterGaps(Set<String> groups, Optional<String> template) {
  private static final Pattern IN_GROUP =
      Pattern.compile(
          "\\s*node\\.labels\\." + Pattern.quote(LabelKeys.GROUP) + "\\s*==\\s*(\\S+)\\s*");

  public List<String> of(List<Spec> specs) {
    List<Service> services = specs.stream().map(Spec::service).toList();
    Set<String> lines = new LinkedHashSet<>();
    services.stream()
        .flatMap(it -> groupsOf(it).stream())
        .filter(it -> !groups.contains(it))
        .forEach(it -> lines.add("groups: {%s: {min: 1, max: 3}}".formatted(it)));
    if (template.isPresent()) {
      missingQueues(services).ifPresent(lines::add);
      lines.addAll(missingRoles(services));
      if (lacksVolumes(services)) {
        lines.add("storage: {volumes: true}");
      }
    }
    return List.copyOf(lines);
  }

  /** Returns the line that gives the load balancer a certificate for a host, if it lacks one. */
  public Optional<String> ofHttps(String host) {
    if (template.isEmpty()) {
      return Optional.empty();
    }
    if (resources("AWS::ElasticLoadBalancingV2::Listener").stream()
        .allMatch(it -> Json.listAt(it, "Certificates").isEmpty())) {
      return Optional.of("ingress: {domain: %s, zone: ID_OF_ITS_ZONE}".formatted(host));
    }
    // The names in a certificate of the user are unknown.
    return resources("AWS::CertificateManager::Certificate").stream()
        .map(it -> Json.textAt(it, "", "DomainName"))
        .filter(it -> !host.matches("([^.]+\\.)?" + Pattern.quote(it)))
        .findFirst()
        .map(
            it ->
                "ingress: {certificate: ARN}   # one that also covers %s. The present one covers %s and *.%2$s"
                    .formatted(host, it));
  }

  /** Returns the ARN of a role that the user has created, as far as the template is known. */
  public Optional<String> ownArnOf(String role) {
    return template
        .map(_ -> Json.textAt(setting("roles"), "", role, "arn"))
        .filter(it -> !it.isEmpty());
  }

  private static List<String> groupsOf(Service service) {
    return service.constraints().stream()
        .map(IN_GROUP::matcher)
        .filter(Matcher::matches)
        .map(it -> it.group(1))
        .toList();
  }

  private Optional<String> missingQueues(List<Service> services) {
    List<String> listed = Json.textsAt(setting("services"), "queues");
    List<String> missing =
        services.stream()
            .flatMap(it -> Queues.of(it).stream())
            .map(LoadSource.Queue::name)
            .filter(it -> !listed.contains(it))
            .distinct()
            .toList();
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    String typo =
        KeySuggestion.nearest(missing.getFirst(), listed)
            .map("   # unless the label apiarist.queue means %s"::formatted)
            .orElse("");
    String all = Stream.concat(listed.stream(), missing.stream()).collect(Collectors.joining(", "));
    return Optional.of("services: {queues: [%s]}%s".formatted(all, typo));
  }

  private List<String> missingRoles(List<Service> services) {
    List<String> lines = new ArrayList<>();
    for (Service service : services) {
      Optional<String> role = Queues.roleOf(service);
      if (role.isPresent() && !setting("roles").containsKey(role.get())) {
        List<String> where = groupsOf(service);
        lines.add(
            "roles: {%s: {%s}}".formatted(role.get(), where.isEmpty() ? "" : "groups: " + where));
      }
    }
    return lines;
  }

  private boolean lacksVolumes(List<Service> services) {
    return services.stream()
            .anyMatch(it -> !it.currentRevision().template().blockMounts().isEmpty())
        && !Section.lenient("storage", setting("storage")).isTrue("volumes", false);
  }

  private Map<String, @Nullable Object> setting(String section) {
    return new DeployedSettings(template.orElseThrow()).section(section);
  }

  private List<Map<String, @Nullable Object>> resources(String type) {
    return Json.objectAt(Json.parseOrNull(template.orElseThrow()), "Resources").values().stream()
        .filter(it -> type.equals(Json.at(it, "Type")))
        .map(it -> Json.objectAt(it, "Properties"))
        .toList();
  }
}
