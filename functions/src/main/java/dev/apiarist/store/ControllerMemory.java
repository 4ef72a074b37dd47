package dev.apiarist.store;

import dev.apiarist.json.Json;
import dev.apiarist.json.NoteText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the controller remembers between passes: start times, decisions, and facts that cannot be
 * read again. Other functions and the operator's commands add facts for it. Lists are read when
 * they are first needed. A fact may be lost, so none may be all that protects data.
 */
public final class ControllerMemory {
  /** The subject of facts about the whole cluster. */
  public static final String CLUSTER = "cluster";

  private final Optional<LeaseStore> leases;
  private final Instant now;
  private final Map<String, Map<String, String>> lists = new HashMap<>();

  /** Creates the memory without reading anything. */
  public ControllerMemory(LeaseStore leases, Instant now) {
    this(Optional.of(leases), now);
  }

  private ControllerMemory(Optional<LeaseStore> leases, Instant now) {
    this.leases = leases;
    this.now = now;
  }

  /** Returns a memory without facts, for a cluster that is known only from a snapshot. */
  public static ControllerMemory empty(Instant now) {
    return new ControllerMemory(Optional.empty(), now);
  }

  private Map<String, String> facts(Kind<?> kind) {
    return lists.computeIfAbsent(
        kind.list, list -> new HashMap<>(leases.map(it -> it.notes(list, now)).orElse(Map.of())));
  }

  /** Returns the subjects that have a fact of this kind. */
  public List<String> subjects(Kind<?> kind) {
    List<String> subjects = new ArrayList<>();
    for (String key : facts(kind).keySet()) {
      if (key.startsWith(kind.prefix())) {
        subjects.add(key.substring(kind.prefix().length()));
      }
    }
    return subjects;
  }

  /** Returns a copy of the whole list that has this kind, to tell later whether it has changed. */
  public Map<String, String> listOf(Kind<?> kind) {
    return new HashMap<>(facts(kind));
  }

  public boolean has(Kind<?> kind, String subject) {
    return facts(kind).containsKey(kind.prefix() + subject);
  }

  public <T> Optional<T> get(Kind<T> kind, String subject) {
    return Optional.ofNullable(facts(kind).get(kind.prefix() + subject)).map(kind::parse);
  }

  /** Reads a fact from the store at every call, without reading its list. */
  public <T> Optional<T> fetch(Kind<T> kind, String subject) {
    return leases.flatMap(it -> it.note(kind.list, kind.prefix() + subject, now)).map(kind::parse);
  }

  /** Stores a fact. An unchanged fact is not written again. */
  public <T> void put(Kind<T> kind, String subject, T value) {
    String key = kind.prefix() + subject;
    String text = kind.write(value);
    if (!text.equals(facts(kind).put(key, text))) {
      leases.orElseThrow().putNote(kind.list, key, text, now, kind.lifetime);
    }
  }

  /** Stores a fact for its whole lifetime, even an unchanged one, without reading its list. */
  public <T> void renew(Kind<T> kind, String subject, T value) {
    String text = kind.write(value);
    leases.orElseThrow().putNote(kind.list, kind.prefix() + subject, text, now, kind.lifetime);
    lists.remove(kind.list);
  }

  /** Returns how long a condition has lasted. A new condition starts now and is stored. */
  public Duration age(Kind<Instant> kind, String subject) {
    return Duration.between(since(kind, subject, now), now);
  }

  /** Whether a condition has lasted for this time. A new condition starts now and is stored. */
  public boolean hasLasted(Duration time, Kind<Instant> kind, String subject) {
    return age(kind, subject).compareTo(time) >= 0;
  }

  /** Returns when a condition started. A new condition starts now and is stored. */
  public Instant since(Kind<Instant> kind, String subject, Instant now) {
    Optional<Instant> start = get(kind, subject);
    if (start.isEmpty()) {
      put(kind, subject, now);
    }
    return start.orElse(now);
  }

  /** Stores that a condition starts now, even if it has started before. */
  public void restart(Kind<Instant> kind, String subject) {
    put(kind, subject, now);
  }

  public void forget(Kind<?> kind, String subject) {
    String key = kind.prefix() + subject;
    if (facts(kind).remove(key) != null) {
      leases.orElseThrow().removeNote(kind.list, key);
    }
  }

  /** Removes all facts of a kind except those of matching subjects. */
  public void retain(Kind<?> kind, Predicate<String> kept) {
    subjects(kind).stream().filter(kept.negate()).forEach(subject -> forget(kind, subject));
  }

  /**
   * A kind of facts, with the type of its values. Each kind is a constant of the class that owns
   * its meaning.
   *
   * @param name part of the stored key, so it never changes
   * @param list the list that is read as a whole when one of its facts is needed
   * @param reader reads a value from its JSON, also as earlier versions wrote it
   */
  public record Kind<T>(
      String name,
      String list,
      Duration lifetime,
      Function<Map<String, @Nullable Object>, T> reader,
      Function<T, Map<String, @Nullable Object>> writer) {
    public static Kind<Instant> since(String name, Duration lifetime) {
      return time(name, lifetime, "since");
    }

    public static Kind<Instant> time(String name, Duration lifetime, String key) {
      return of(
          name,
          lifetime,
          tree -> Instant.parse(Json.textAt(tree, "", key)),
          time -> Map.of(key, time.toString()));
    }

    public static Kind<String> text(String name, Duration lifetime, String key) {
      return of(name, lifetime, tree -> Json.textAt(tree, "", key), text -> Map.of(key, text));
    }

    public static Kind<Boolean> flag(String name, Duration lifetime, String key) {
      return of(
          name, lifetime, tree -> Boolean.TRUE.equals(tree.get(key)), set -> Map.of(key, set));
    }

    /** Facts of this kind have no value. */
    public static Kind<Boolean> present(String name, Duration lifetime) {
      return of(name, lifetime, tree -> true, present -> Map.of());
    }

    public static Kind<Map<String, String>> texts(String name, Duration lifetime) {
      return of(name, lifetime, Json::texts, TreeMap::new);
    }

    public static Kind<Map<String, @Nullable Object>> tree(String name, Duration lifetime) {
      return of(name, lifetime, tree -> tree, tree -> tree);
    }

    public static <T> Kind<T> of(
        String name,
        Duration lifetime,
        Function<Map<String, @Nullable Object>, T> reader,
        Function<T, Map<String, @Nullable Object>> writer) {
      return new Kind<>(name, "nodes", lifetime, reader, writer);
    }

    /** Returns this kind in another list than {@code nodes}, which every pass reads. */
    public Kind<T> in(String otherList) {
      return new Kind<>(name, otherList, lifetime, reader, writer);
    }

    private T parse(String text) {
      return reader.apply(Json.parseObject(NoteText.unpack(text)));
    }

    private String write(T value) {
      return NoteText.pack(Json.write(writer.apply(value)));
    }

    private String prefix() {
      return name + "#";
    }
  }
}
