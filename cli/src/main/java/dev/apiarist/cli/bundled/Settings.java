package dev.apiarist.cli.bundled;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.store.StackLogin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Chooses the variables of a stack file, and notes what changes and what is kept. The caller's
 * value wins, and an empty one restores the default.
 */
public final class Settings {
  /** Every image that a stack file has had as its default. Never remove one. */
  static final Set<String> DEFAULT_IMAGES =
      Set.of(
          "gcr.io/cadvisor/cadvisor:v0.52.1",
          "ghcr.io/google/cadvisor:0.56.2",
          "ghcr.io/google/cadvisor:0.60.6",
          "grafana/grafana:12.1.0",
          "grafana/grafana:12.4.15",
          "haproxy:3.2-alpine",
          "prom/alertmanager:v0.28.1",
          "prom/alertmanager:v0.33.1",
          "prom/node-exporter:v1.9.1",
          "prom/node-exporter:v1.11.1",
          "prom/prometheus:v3.5.0",
          "prom/prometheus:v3.13.5",
          "python:3.13-slim",
          "timberio/vector:0.57.0-alpine",
          "victoriametrics/victoria-logs:v1.52.2",
          "victoriametrics/victoria-logs:v1.53.0");

  private static final String URL = "WEBHOOK_URL";
  private static final String TOKEN = "WEBHOOK_TOKEN";

  private final Map<String, String> caller;
  private final Map<String, String> defaults;
  private final Map<String, String> webhook;
  private final ParameterStore parameters;
  private final Map<String, String> unstored = new TreeMap<>();
  private final Map<String, String> chosen = new TreeMap<>();
  private final List<String> lines = new ArrayList<>();

  /**
   * @param caller the variables of the caller's shell
   * @param webhook the variables with the cluster's URL and tokens
   */
  Settings(
      Map<String, String> caller,
      Map<String, String> defaults,
      Map<String, String> webhook,
      ParameterStore parameters) {
    this.parameters = parameters;
    this.caller = caller;
    this.defaults = defaults;
    this.webhook = webhook;
  }

  Map<String, String> variables() {
    return Map.copyOf(chosen);
  }

  /** Returns the changes, the kept values that are no defaults, and the warnings. */
  List<String> report() {
    return lines.stream().map(Excerpt::printable).toList();
  }

  /** Keeps the deployed value unless the caller sets one, and returns the result. */
  String keep(String name, Optional<String> deployed) {
    return derive(name, deployed, deployed.orElse(defaultOf(name)));
  }

  /**
   * Chooses a password, and never shows it: the given one, or else the stored one, or else a new
   * one.
   */
  String password(String name, StackLogin login, Optional<String> given) {
    Optional<String> stored = login.password(parameters);
    String value = given.or(() -> stored).orElseGet(StackLogin::newPassword);
    chosen.put(name, value);
    if (!stored.equals(Optional.of(value))) {
      unstored.put(login.parameter(), value);
      lines.add(stored.isEmpty() ? "stores its password" : "changes its password");
    }
    return value;
  }

  /** Must precede the deployment, so that no task has a password that nobody knows. */
  void storePasswords() {
    unstored.forEach(parameters::putSecret);
  }

  /** Takes a derived value unless the caller sets one, and returns the result. */
  String derive(String name, Optional<String> deployed, String derived) {
    return set(
        name,
        deployed,
        fromCaller(name).map(it -> it.isEmpty() ? defaultOf(name) : it).orElse(derived));
  }

  /** An earlier default moves on. Any other image keeps its digest, even if its tag has moved. */
  Image keepImage(String name, DeployedService service) {
    Optional<String> earlierDefault =
        service.image().map(Image::name).filter(DEFAULT_IMAGES::contains);
    if (earlierDefault.isPresent() && !service.isImagePinned()) {
      return new Image(derive(name, earlierDefault, defaultOf(name)));
    }
    return new Image(keep(name, service.image().map(Image::reference)));
  }

  /**
   * Takes the URL and the tokens from the cluster. A shell often has those of another cluster, so
   * the caller's URL counts only together with this cluster's token.
   */
  void deriveWebhook(DeployedService service) {
    chosen.putAll(webhook);
    String url = webhook.getOrDefault(URL, "");
    Optional<String> other = fromCaller(URL).filter(it -> !it.isEmpty() && !it.equals(url));
    if (other.isPresent()
        && fromCaller(TOKEN).equals(Optional.of(webhook.getOrDefault(TOKEN, "")))) {
      chosen.put(URL, other.get());
    } else if (other.isPresent()) {
      warn("your WEBHOOK_URL is ignored, because your WEBHOOK_TOKEN is not this cluster's");
    }
    // A URL may contain a password.
    if (service.variable(URL).filter(it -> !it.equals(chosen.get(URL))).isPresent()) {
      lines.add("changes WEBHOOK_URL");
    }
  }

  Optional<String> fromCaller(String name) {
    return Optional.ofNullable(caller.get(name)).map(String::strip);
  }

  /** Returns a value with its spaces, unless it is empty. */
  Optional<String> secretFromCaller(String name) {
    return Optional.ofNullable(caller.get(name)).filter(it -> !it.isEmpty());
  }

  String defaultOf(String name) {
    return defaults.getOrDefault(name, "");
  }

  /** Takes a value, whatever the caller has set, and returns it. */
  String set(String name, Optional<String> deployed, String value) {
    chosen.put(name, value);
    if (deployed.isPresent() && !deployed.get().equals(value)) {
      lines.add("changes %s from %s to %s".formatted(name, shown(deployed.get()), shown(value)));
    } else if (!value.equals(defaultOf(name))) {
      lines.add("%s %s=%s".formatted(deployed.isPresent() ? "keeps" : "sets", name, value));
    }
    return value;
  }

  /** Sets a variable that is no setting of the user. */
  void setInternal(String name, String value) {
    chosen.put(name, value);
  }

  /** Warns of a value that widens access, unless the caller has just asked for it. */
  void warnIfKept(String name, String consequence) {
    if (fromCaller(name).isEmpty()) {
      warn(
          "with %1$s=%2$s, %3$s. To undo that, run the command with %1$s="
              .formatted(name, chosen.get(name), consequence));
    }
  }

  void note(String text) {
    lines.add(text);
  }

  void warn(String text) {
    lines.add("warning: " + text);
  }

  private static String shown(String value) {
    return value.isEmpty() ? "unset" : value;
  }
}
