package dev.apiarist.settings;

import dev.apiarist.json.Json;
import dev.apiarist.settings.Quantities.Quantity;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A section of the settings: a part of {@code apiarist.yaml}, of a function's environment or of a
 * snapshot.
 *
 * <p>One call reads a key. It has the name, the default, the lowest and highest value, and former
 * names. These calls are the only list of keys. All methods throw {@link SettingException} for an
 * invalid value.
 */
public final class Section {
  private final String path;
  private final Map<String, @Nullable Object> values;
  private final boolean isStrict;
  private final @Nullable Consumer<Key> listener;

  /** The names that were read, in this order, and the present name of each. */
  private final Map<String, String> known = new LinkedHashMap<>();

  private Section(
      String path,
      Map<String, @Nullable Object> values,
      boolean isStrict,
      @Nullable Consumer<Key> listener) {
    this.path = path;
    this.isStrict = isStrict;
    this.values = values;
    this.listener = listener;
  }

  /**
   * A key that was read.
   *
   * @param fallback the default as users write it; empty if there is none
   * @param range the range or choice of values; empty if other rules apply
   */
  public record Key(String path, String fallback, String range, List<String> formerNames) {}

  /**
   * Returns a section of stored settings. They stay valid when a highest value is lowered.
   *
   * @param path the beginning of messages; may be empty
   */
  public static Section of(String path, Map<String, @Nullable Object> values) {
    return new Section(path, values, true, null);
  }

  /**
   * Returns settings that another version may have written. Unknown keys are ignored, because an
   * update changes the code of a function and its variables one after the other. A renamed key is
   * refused, because its successor's default could do what the user has switched off.
   */
  public static Section lenient(String path, Map<String, @Nullable Object> values) {
    return new Section(path, values, false, null);
  }

  /** Returns the settings of a file, and reports each key that is read from them. */
  public static Section listing(Map<String, @Nullable Object> values, Consumer<Key> listener) {
    return new Section("", values, true, listener);
  }

  public Section section(String name) {
    known.put(name, name);
    Object value = values.get(name);
    if (value != null && !(value instanceof Map<?, ?>)) {
      String hint = value instanceof List<?> ? ", but a list: write key: value" : "";
      throw new SettingException(pathOf(name) + ": is not a section with keys" + hint);
    }
    return new Section(
        pathOf(name), value == null ? Map.of() : Json.asObject(value), isStrict, listener);
  }

  public <T> T section(String name, Function<Section, T> reader) {
    return section(name).read(reader);
  }

  /** Reads a nested section; empty if it has no keys. */
  public <T> Optional<T> optionalSection(String name, Function<Section, T> reader) {
    Section section = section(name);
    return section.values.isEmpty() ? Optional.empty() : Optional.of(section.read(reader));
  }

  /** Reads a nested section whose keys are names that users choose. */
  public <T> Map<String, T> sections(String name, BiFunction<String, Section, T> reader) {
    Section parent = section(name);
    Map<String, T> sections = new LinkedHashMap<>();
    parent
        .values
        .keySet()
        .forEach(key -> sections.put(key, parent.section(key, it -> reader.apply(key, it))));
    return sections;
  }

  /** Reads all keys of this section. Then refuses others, with the keys that the reader knows. */
  public <T> T read(Function<Section, T> reader) {
    try {
      T settings = reader.apply(this);
      refuseUnknownKeys();
      return settings;
    } catch (SettingException complete) {
      throw complete;
    } catch (IllegalArgumentException broken) {
      SettingException refusal = refusal(String.valueOf(broken.getMessage()));
      refusal.initCause(broken);
      throw findMisspelledKey().orElse(refusal);
    }
  }

  public boolean has(String name) {
    known.put(name, name);
    return values.containsKey(name);
  }

  public Set<String> names() {
    return values.keySet();
  }

  public boolean isText(String name) {
    return values.get(name) instanceof String;
  }

  public boolean isList(String name) {
    return values.get(name) instanceof List<?>;
  }

  public Optional<String> text(String name, String... formerNames) {
    return value(name, Function.identity(), formerNames);
  }

  public <T> Optional<T> value(String name, Function<String, T> parser, String... formerNames) {
    return read(name, "", "", parser, formerNames);
  }

  public <T> T value(
      String name, String fallback, Function<String, T> parser, String... formerNames) {
    return read(name, fallback, "", parser, formerNames).orElseGet(() -> parser.apply(fallback));
  }

  public <T> T required(String name, String rule, Function<String, T> parser) {
    return read(name, "", rule, parser).orElseThrow(() -> missing(name, rule));
  }

  public static Function<String, String> matching(String syntax, String rule) {
    return text -> {
      if (!text.matches(syntax)) {
        throw new IllegalArgumentException(rule);
      }
      return text;
    };
  }

  public int integer(String name, int fallback, int lowest, int highest, String... formerNames) {
    return quantity(Quantities.INTEGER, name, fallback, lowest, highest, formerNames);
  }

  public Duration duration(
      String name, Duration fallback, Duration lowest, Duration highest, String... formerNames) {
    return quantity(Quantities.DURATION, name, fallback, lowest, highest, formerNames);
  }

  public <T extends Comparable<T>> T quantity(
      Quantity<T> type, String name, T fallback, T lowest, T highest, String... formerNames) {
    return bounded(type, name, fallback, lowest, highest, formerNames).orElse(fallback);
  }

  public <T extends Comparable<T>> Optional<T> optional(
      Quantity<T> type, String name, T lowest, T highest) {
    return bounded(type, name, null, lowest, highest);
  }

  public <T extends Comparable<T>> T required(
      Quantity<T> type, String name, T lowest, T highest, String... formerNames) {
    return bounded(type, name, null, lowest, highest, formerNames)
        .orElseThrow(() -> missing(name, type.range(lowest, highest)));
  }

  /** Reads a switch that users write as {@code on} or {@code off}. */
  public boolean isOn(String name, boolean fallback, String... formerNames) {
    return choice(name, fallback ? "on" : "off", List.of("off", "on"), formerNames).equals("on");
  }

  /** Reads a switch that users write as {@code true} or {@code false}. */
  public boolean isTrue(String name, boolean fallback) {
    return choice(name, String.valueOf(fallback), List.of("true", "false")).equals("true");
  }

  /**
   * Reads one of several constants. Their names in lower case are the values.
   *
   * @param all all constants
   */
  public <E extends Enum<E>> E choice(String name, E fallback, E[] all, String... formerNames) {
    List<String> words = new ArrayList<>();
    for (E constant : all) {
      words.add(constant.name().toLowerCase(Locale.ROOT));
    }
    String standard = words.get(List.of(all).indexOf(fallback));
    return all[words.indexOf(choice(name, standard, words, formerNames))];
  }

  /** Reads one of several words, in upper or lower case. */
  public String choice(String name, String fallback, List<String> words, String... formerNames) {
    return read(
            name,
            fallback,
            listener == null ? "" : list(words, "`"),
            text -> findWord(text, words),
            formerNames)
        .orElse(fallback);
  }

  private static String findWord(String text, List<String> words) {
    String word = text.toLowerCase(Locale.ROOT);
    if (words.contains(word)) {
      return word;
    }
    return Quantities.readSwitch(text)
        .map(on -> words.contains("true") ? on.toString() : on ? "on" : "off")
        .filter(words::contains)
        .orElseThrow(() -> new IllegalArgumentException("is not " + list(words, "")));
  }

  private static String list(List<String> words, String quote) {
    String all = quote + String.join(quote + ", " + quote, words) + quote;
    int last = all.lastIndexOf(", ");
    return all.substring(0, last) + " or " + all.substring(last + 2);
  }

  public List<String> texts(String name, List<String> fallback, String... formerNames) {
    return values(name, fallback, Function.identity(), formerNames);
  }

  public <T> List<T> values(
      String name, List<String> fallback, Function<String, T> parser, String... formerNames) {
    report(name, fallback.toString(), "", formerNames);
    String used = nameUsed(name, formerNames);
    if (!((values.containsKey(used) ? values.get(used) : fallback) instanceof List<?> list)) {
      throw refusal(used, "is not a list, such as [a, b]");
    }
    List<T> parsed = new ArrayList<>();
    for (Object element : list) {
      String text = scalar(used, element);
      try {
        parsed.add(parser.apply(text));
      } catch (IllegalArgumentException broken) {
        throw refusal(used + ": " + text + ": " + broken.getMessage());
      }
    }
    return parsed;
  }

  /** Returns all texts of a section whose keys are names that users choose. */
  public Map<String, String> texts() {
    values.keySet().forEach(name -> known.put(name, name));
    if (listener != null) {
      listener.accept(new Key(path, "{}", "", List.of()));
    }
    Map<String, String> texts = new LinkedHashMap<>();
    values.forEach((key, value) -> texts.put(key, scalar(key, value)));
    return texts;
  }

  /** Creates the exception for this section. The message can begin with a key. */
  public SettingException refusal(String message) {
    return new SettingException((path.isEmpty() ? "" : path + ": ") + withNameUsed(message));
  }

  /** Creates the exception for a key, with its value. */
  public SettingException refusal(String name, String rule) {
    Object value = values.get(name);
    boolean isText = value != null && !(value instanceof Map<?, ?> || value instanceof List<?>);
    return new SettingException(pathOf(name) + (isText ? ": " + value : "") + ": " + rule);
  }

  /** Creates the exception for this section, at the place of a key. */
  public SettingException refusalAt(String name, String message) {
    return new SettingException(pathOf(name) + ": ", path + ": " + message);
  }

  private <T extends Comparable<T>> Optional<T> bounded(
      Quantity<T> type,
      String name,
      @Nullable T fallback,
      T lowest,
      T highest,
      String... formerNames) {
    return read(
        name,
        fallback == null || listener == null ? "" : type.write(fallback),
        listener == null ? "" : type.range(lowest, highest),
        text -> {
          T value = type.parse(text);
          if (value.compareTo(lowest) < 0 || (listener != null && value.compareTo(highest) > 0)) {
            throw new IllegalArgumentException("is not within " + type.range(lowest, highest));
          }
          return value;
        },
        formerNames);
  }

  private void report(String name, String fallback, String range, String... formerNames) {
    if (listener != null) {
      listener.accept(new Key(pathOf(name), fallback, range, List.of(formerNames)));
    }
  }

  private <T> Optional<T> read(
      String name,
      String fallback,
      String range,
      Function<String, T> parser,
      String... formerNames) {
    report(name, fallback, range, formerNames);
    String used = nameUsed(name, formerNames);
    if (!values.containsKey(used)) {
      return Optional.empty();
    }
    String text = scalar(used, values.get(used));
    try {
      return Optional.of(parser.apply(text));
    } catch (IllegalArgumentException broken) {
      throw refusal(used, String.valueOf(broken.getMessage()));
    }
  }

  /** Returns the name of a key in this section, which can be a former one. */
  private String nameUsed(String name, String... formerNames) {
    known.put(name, name);
    String used = name;
    for (String former : formerNames) {
      known.put(former, name);
      if (values.containsKey(former)) {
        if (values.containsKey(name)) {
          throw refusal(former, "is an alias of " + name + ", which is also set");
        }
        used = former;
      }
    }
    return used;
  }

  /** Uses the former name of the key that a message begins with, if the section has it. */
  private String withNameUsed(String message) {
    for (String used : values.keySet()) {
      String name = known.getOrDefault(used, used);
      if (message.startsWith(name + ": ")) {
        return used + message.substring(name.length());
      }
    }
    return message;
  }

  private String scalar(String name, @Nullable Object value) {
    return switch (value) {
      case String text -> text;
      case Number number -> new BigDecimal(number.toString()).stripTrailingZeros().toPlainString();
      case Boolean truth -> truth.toString();
      case null, default -> throw refusal(name, "has no value or is not a plain text");
    };
  }

  /** Refuses keys that were not read, and lists the others. */
  public void refuseUnknownKeys() {
    Set<String> names = new LinkedHashSet<>(known.values());
    for (String name : values.keySet()) {
      if (!known.containsKey(name)
          && (isStrict || KeySuggestion.successor(name).filter(names::contains).isPresent())) {
        throw unknown(name, names, " (known here: " + String.join(", ", names) + ")");
      }
    }
  }

  private SettingException unknown(String name, Set<String> candidates, String others) {
    String hint =
        KeySuggestion.forSetting(name, candidates)
            .map(meant -> "; did you mean \"" + meant + "\"?")
            .orElse("");
    return refusal(name, "is not a known key" + hint + others);
  }

  /** Finds the cause of a missing value, before all keys are known. */
  private Optional<SettingException> findMisspelledKey() {
    Set<String> unset = new LinkedHashSet<>(known.values());
    unset.removeAll(values.keySet());
    return values.keySet().stream()
        .filter(name -> !known.containsKey(name))
        .filter(name -> KeySuggestion.forSetting(name, unset).isPresent())
        .findFirst()
        .map(name -> unknown(name, unset, ""));
  }

  private SettingException missing(String name, String rule) {
    return findMisspelledKey().orElseGet(() -> refusal(name, "is required: " + rule));
  }

  private String pathOf(String name) {
    return path.isEmpty() ? name : path + "." + name;
  }
}
