package dev.apiarist.cli.stack;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cluster.Hash;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.json.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The last two successful releases of a stack. Each is a config of the swarm with the services'
 * specifications, because any change of a service overwrites Swarm's own previous one.
 */
record Releases(Engine engine, String stack) {
  private static final String LABEL = "apiarist.release";

  /**
   * The number of a config that says: a deployment or rollback has begun, and has not succeeded. It
   * names the release to which a rollback leads.
   */
  private static final long UNFINISHED = 0;

  record Release(long number, Map<String, @Nullable Object> specs) {
    /** Whether these services run as in this release, with any replicas. */
    boolean isRunBy(Map<String, Object> services) {
      return services.entrySet().stream()
          .allMatch(
              it ->
                  specs.containsKey(it.getKey())
                      && Specs.matches(Json.objectAt(specs, it.getKey()), it.getValue()));
    }

    /** Whether it also has the same services, and the replicas that Apiarist does not set. */
    boolean isExactly(Map<String, Object> services) {
      return specs.keySet().equals(services.keySet())
          && services.entrySet().stream()
              .allMatch(
                  it ->
                      Specs.changes(
                              Specs.next(Json.objectAt(specs, it.getKey()), it.getValue()),
                              Json.at(it.getValue(), "Spec"))
                          .isEmpty());
    }
  }

  /** Returns the newest first. */
  List<Release> all() {
    return configs().descendingMap().entrySet().stream()
        .filter(it -> it.getKey() != UNFINISHED)
        .map(it -> new Release(it.getKey(), Json.objectAt(unpack(it.getValue()), "services")))
        .toList();
  }

  /**
   * Returns the release before an unfinished deployment, or the target of an unfinished rollback.
   */
  Optional<Long> unfinished() {
    return Optional.ofNullable(configs().get(UNFINISHED))
        .map(it -> Json.longAt(unpack(it), 0, "target"));
  }

  void begin(long target) {
    if (!unfinished().equals(Optional.of(target))) {
      finish();
      create(UNFINISHED, Map.of("target", target));
    }
  }

  void finish() {
    remove(UNFINISHED);
  }

  /** Saves these services, unless they are the newest release. */
  void save(Map<String, Object> services) {
    List<Release> all = all();
    if (!services.isEmpty() && (all.isEmpty() || !all.getFirst().isExactly(services))) {
      Map<String, Object> specs = new TreeMap<>(services);
      specs.replaceAll((_, it) -> Json.objectAt(it, "Spec"));
      create(all.isEmpty() ? 1 : all.getFirst().number() + 1, Map.of("services", specs));
      all.stream().skip(1).forEach(it -> remove(it.number()));
    }
  }

  void remove(long number) {
    Optional.ofNullable(configs().get(number))
        .ifPresent(it -> engine.send("DELETE", "/configs/" + Json.at(it, "ID")).json());
  }

  /** Removes the versions of configs and secrets that no release and no service uses. */
  void removeUnused(Terminal out) {
    String used = Json.write(all().stream().map(Release::specs).toList());
    for (String kind : Versions.KINDS) {
      engine
          .named(kind, stack)
          .forEach(
              (name, it) -> {
                String id = Json.textAt(it, "", "ID");
                // Swarm refuses while any service uses it.
                if (Json.at(it, "Spec", "Labels", Versions.LABEL) != null
                    && !used.contains(id)
                    && engine.send("DELETE", "/" + kind + "/" + id).status() < 300) {
                  out.line("removed " + name + ", which is no longer used");
                }
              });
    }
  }

  private NavigableMap<Long, Object> configs() {
    NavigableMap<Long, Object> configs = new TreeMap<>();
    for (Object config : engine.named("configs", stack).values()) {
      String number = Json.textAt(config, "", "Spec", "Labels", LABEL);
      if (number.matches("\\d{1,18}")) {
        configs.put(Long.parseLong(number), config);
      }
    }
    return configs;
  }

  /** Compresses the data, because a config holds at most 500 KB. */
  private void create(long number, Object content) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream zip = new GZIPOutputStream(Base64.getEncoder().wrap(packed))) {
      zip.write(Json.write(content).getBytes(UTF_8));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    String name =
        "apiarist-release-%s-%d"
            .formatted(HexFormat.of().formatHex(Hash.sha256(stack), 0, 6), number);
    Object labels = Map.of(StackDeployment.NAMESPACE, stack, LABEL, Long.toString(number));
    Object spec = Map.of("Name", name, "Labels", labels, "Data", packed.toString(UTF_8));
    engine.post("/configs/create", "", spec).json();
  }

  private static Map<String, @Nullable Object> unpack(Object config) {
    String data = Json.textAt(config, "", "Spec", "Data");
    try (InputStream zip =
        new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(data)))) {
      return Json.parseObject(zip);
    } catch (IOException damaged) {
      throw new CommandException(
          "a config with the label " + LABEL + " is damaged: remove it", damaged);
    }
  }
}
