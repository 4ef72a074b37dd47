package dev.apiarist.cli.access;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Version;
import dev.apiarist.routing.ServiceRoutes;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Knows which service labels the functions of a cluster lack. They drop the routes of a service
 * with such a label, because it may limit access.
 */
public final class KnownLabels {
  /**
   * The labels that each version has added. docs/upgrade.md has the same list. It begins with 0.4,
   * because all earlier versions call themselves 0.1.0.
   */
  static final Map<String, MinorVersion> ADDED =
      table(
          """
          0.4 autoscale cron warmUp
          0.5 errorAlarm kind migration resumed runTimeout runUntil
          0.6 accept dataPin protocol redirectStatus repeatRequests reuseConnections
          0.7 sleepAfter
          0.8 dataPinLimit disposable
          """);

  /** For a swarm without Apiarist, where no label costs a route. */
  public static final KnownLabels ALL = new KnownLabels(() -> MinorVersion.read(Version.current()));

  /** The last version without {@link Version#TAG}. */
  private static final MinorVersion ASSUMED = new MinorVersion(0, 6);

  private static final Pattern LABEL = Pattern.compile(Pattern.quote(LabelKeys.PREFIX) + "(\\w+)");

  private final Map<String, MinorVersion> added;
  private final Supplier<Optional<MinorVersion>> source;
  private boolean hasAsked;
  private Optional<MinorVersion> version = Optional.empty();

  /**
   * @param source returns the version of the functions; empty if it is unknown. It is asked at most
   *     once, and only if a label depends on it
   */
  public KnownLabels(Supplier<Optional<MinorVersion>> source) {
    this(ADDED, source);
  }

  KnownLabels(Map<String, MinorVersion> added, Supplier<Optional<MinorVersion>> source) {
    this.added = added;
    this.source = source;
  }

  public static KnownLabels of(Cluster cluster) {
    return new KnownLabels(() -> MinorVersion.of(cluster));
  }

  /** Returns why a service would have no route on this cluster, and what to do. */
  public Optional<String> refusal(Service service) {
    if (!ServiceRoutes.exist(service)) {
      return Optional.empty();
    }
    return service.labels().keySet().stream()
        .filter(it -> it.startsWith(LabelKeys.PREFIX))
        .sorted()
        .flatMap(it -> whyUnknown(it).stream())
        .findFirst()
        .map(it -> "it would have no route, because " + it + ". Or remove the label");
  }

  /** Returns why the functions may not know a label that a text names, and what to do. */
  public Optional<String> whyUnknown(String text) {
    return LABEL
        .matcher(text)
        .results()
        .map(it -> it.group(1))
        .filter(this::isUnknown)
        .findFirst()
        .map(this::explain);
  }

  private boolean isUnknown(String name) {
    MinorVersion first = added.get(name);
    return first != null && first.isAfter(version().orElse(ASSUMED));
  }

  private String explain(String name) {
    String need =
        "the label %s%s needs Apiarist %s".formatted(LabelKeys.PREFIX, name, added.get(name));
    if (version().isPresent()) {
      return "%s, and the cluster runs %s. First update the cluster with ./apiarist deploy"
          .formatted(need, version().get());
    }
    return need
        + ", and the cluster does not show that version. First update the cluster with ./apiarist deploy, and use AWS credentials and a context from ./apiarist connect";
  }

  private Optional<MinorVersion> version() {
    if (!hasAsked) {
      hasAsked = true;
      version = source.get();
    }
    return version;
  }

  private static Map<String, MinorVersion> table(String lines) {
    Map<String, MinorVersion> table = new TreeMap<>();
    for (String line : lines.lines().toList()) {
      MinorVersion version = MinorVersion.read(line).orElseThrow();
      Stream.of(line.split(" ")).skip(1).forEach(it -> table.put(it, version));
    }
    return table;
  }
}
