package dev.apiarist.handler;

import dev.apiarist.http.BearerTokens;
import dev.apiarist.http.RequestSettings;
import dev.apiarist.http.WebhookSettings;
import dev.apiarist.json.Json;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.Section;
import dev.apiarist.settings.ServiceRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The environment variables of a function: the names of its cluster's resources, and the settings
 * from {@code apiarist.yaml} that it needs. Errors contain the name of the variable, and for
 * settings also the key and its value.
 */
public final class EnvironmentVariables {
  private final Map<String, String> variables;
  private final Section settings;

  public EnvironmentVariables(Map<String, String> variables) {
    this.variables = Map.copyOf(variables);
    this.settings =
        Section.lenient(
            "APIARIST_SETTINGS", Json.parseObject(optional("APIARIST_SETTINGS").orElse("{}")));
  }

  public static EnvironmentVariables ofProcess() {
    return new EnvironmentVariables(System.getenv());
  }

  Map<String, String> variables() {
    return variables;
  }

  /** Returns the settings. They contain only what the user wrote. */
  Section settings() {
    return settings;
  }

  CapacitySettings capacity() {
    return CapacitySettings.readDeployed(settings);
  }

  RequestSettings requests() {
    return new RequestSettings(
        cluster(),
        BearerTokens.ofDigests(optional("APIARIST_WEBHOOK_TOKEN_SHA256").orElse("")),
        BearerTokens.ofDigests(optional("APIARIST_ALERT_TOKEN_SHA256").orElse("")),
        optional("APIARIST_DEFAULT_WORKER_GROUP").orElse(""),
        settings.section("webhook", WebhookSettings::read),
        settings.section("services", ScalingPolicy.ServiceDefaults::read),
        optional("APIARIST_INGRESS_ADDRESS").orElse(""),
        texts("APIARIST_INGRESS_PORTS"),
        ServiceRole.readAll(settings()));
  }

  /** Fails when the variable is missing or blank. */
  String text(String name) {
    return optional(name)
        .orElseThrow(
            () -> new IllegalStateException("environment variable " + name + " is missing"));
  }

  Optional<String> optional(String name) {
    return Optional.ofNullable(variables.get(name)).filter(value -> !value.isBlank());
  }

  String cluster() {
    return text("APIARIST_CLUSTER");
  }

  /** Returns a JSON list of strings; empty if it is missing. */
  List<String> texts(String name) {
    return Json.textsAt(Json.parse(optional(name).orElse("[]")));
  }
}
