package dev.apiarist.cli.stack.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Stored;
import dev.apiarist.cluster.Hash;
import dev.apiarist.cluster.Workload.Kind;
import dev.apiarist.json.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A release as a config of the swarm: gzipped JSON, because a config holds at most 500 KB.
 *
 * <p>Version 0.4 wrote only {@code services}, and takes every config whose label is a number for a
 * success. So the label of any other release also has its state, as in {@code 7-failed}.
 *
 * <p>Observed kinds have configs of their own, because releases expire and earlier versions rewrite
 * them. Versions 0.4 and 0.5 ignore their label, such as {@code kinds-1a2b3c4d}.
 */
final class ReleaseFormat {
  static final String LABEL = "apiarist.release";

  private static final String KINDS = "kinds-";
  private static final String STORED_REPEATING_JOB = "SLEEPING_JOB";
  private static final Pattern VALUE =
      Pattern.compile("([1-9]\\d{0,17})(?:-(unfinished|failed|withdrawn))?");

  private ReleaseFormat() {}

  static String label(Release release) {
    return release.number() + (release.hasSucceeded() ? "" : "-" + release.state().word());
  }

  /** Returns 0 for a config that is no release. */
  static long number(Stored config) {
    Matcher label = VALUE.matcher(config.label(LABEL));
    return label.matches() ? Long.parseLong(label.group(1)) : 0;
  }

  static Optional<Release> read(Stored config) {
    Matcher label = VALUE.matcher(config.label(LABEL));
    if (!label.matches()) {
      return Optional.empty();
    }
    Map<String, @Nullable Object> json = unpack(config);
    Map<String, Release.Entry> services = new TreeMap<>();
    for (String name : Json.objectAt(json, "services").keySet()) {
      services.put(
          name,
          new Release.Entry(
              new Spec(Json.objectAt(json, "services", name)),
              Kind.read(Json.textAt(json, "", "kinds", name)),
              Set.copyOf(Json.textsAt(json, "dependsOn", name)),
              Json.textsAt(json, "oldFaults").contains(name)));
    }
    Release.Origin origin =
        new Release.Origin(
            Instant.parse(Json.textAt(json, config.createdAt().toString(), "time")),
            Json.textAt(json, "", "author"),
            Boolean.TRUE.equals(json.get("hasCheck")),
            Boolean.TRUE.equals(json.get("sentLogin")));
    String state = Objects.requireNonNullElse(label.group(2), "succeeded").toUpperCase(Locale.ROOT);
    return Optional.of(
        new Release(
            number(config),
            Release.State.valueOf(state),
            origin,
            services,
            Json.textAt(json, "", "cause"),
            !json.containsKey("kinds")));
  }

  static String write(Release release) {
    Map<String, Object> specs = new TreeMap<>();
    Map<String, Object> kinds = new TreeMap<>();
    Map<String, Object> dependsOn = new TreeMap<>();
    release
        .services()
        .forEach(
            (name, it) -> {
              specs.put(name, it.spec().json());
              it.seenKind()
                  .ifPresent(kind -> kinds.put(name, kind.name().toLowerCase(Locale.ROOT)));
              dependsOn.put(name, it.dependsOn().stream().sorted().toList());
            });
    List<String> oldFaults =
        release.services().values().stream()
            .filter(Release.Entry::hasOldFault)
            .map(it -> it.spec().name())
            .toList();
    Release.Origin origin = release.origin();
    return pack(
        Json.object(
            "services", specs,
            "kinds", kinds,
            "dependsOn", dependsOn,
            "oldFaults", oldFaults,
            "cause", release.cause(),
            "time", origin.time().toString(),
            "author", origin.author(),
            "hasCheck", origin.hasCheck(),
            "sentLogin", origin.sentLogin()));
  }

  static String labelOfKinds(Map<String, ObservedKind> kinds) {
    return KINDS + HexFormat.of().formatHex(Hash.sha256(String.join(" ", kinds.keySet())), 0, 4);
  }

  /** Returns none for a config with another purpose. */
  static Map<String, ObservedKind> readKinds(Stored config) {
    Map<String, ObservedKind> kinds = new TreeMap<>();
    if (config.label(LABEL).startsWith(KINDS)) {
      Map<String, @Nullable Object> json = unpack(config);
      for (String name : json.keySet()) {
        kinds.put(
            name,
            new ObservedKind(
                readKind(Json.textAt(json, "", name, "kind")),
                readKind(Json.textAt(json, "", name, "guess")),
                Boolean.TRUE.equals(Json.at(json, name, "restartsCompletedTasks"))));
      }
    }
    return kinds;
  }

  static String writeKinds(Map<String, ObservedKind> kinds) {
    Map<String, Object> json = new TreeMap<>();
    kinds.forEach(
        (name, it) ->
            json.put(
                name,
                Json.object(
                    "kind", writeKind(it.kind()),
                    "guess", writeKind(it.guess()),
                    "restartsCompletedTasks", it.restartsCompletedTasks())));
    return pack(json);
  }

  private static Kind readKind(String stored) {
    return stored.equals(STORED_REPEATING_JOB) ? Kind.REPEATING_JOB : Kind.valueOf(stored);
  }

  private static String writeKind(Kind kind) {
    return kind == Kind.REPEATING_JOB ? STORED_REPEATING_JOB : kind.name();
  }

  static String pack(Object content) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream zip = new GZIPOutputStream(Base64.getEncoder().wrap(packed))) {
      zip.write(Json.write(content).getBytes(UTF_8));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return packed.toString(UTF_8);
  }

  static Map<String, @Nullable Object> unpack(Stored config) {
    byte[] data = Base64.getDecoder().decode(config.data());
    try (InputStream zip = new GZIPInputStream(new ByteArrayInputStream(data))) {
      return Json.parseObject(zip);
    } catch (IOException damaged) {
      throw new CommandException(
          "a saved release is damaged. To remove it: docker config rm " + config.name(), damaged);
    }
  }
}
