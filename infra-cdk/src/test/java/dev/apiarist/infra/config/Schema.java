package dev.apiarist.infra.config;

import dev.apiarist.json.Json;
import dev.apiarist.settings.Section;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Generates the JSON Schema of {@code apiarist.yaml}. Keys, former names and choices come from the
 * readers. Types and descriptions come from the tables that {@link DocumentationTest} checks.
 *
 * <p>The readers take every scalar as text, but editors convert it. So a text may be a number, and
 * a number may have quotes.
 */
final class Schema {
  private static final List<String> SCALAR = List.of("string", "number", "boolean");
  private static final Pattern BOUNDS = Pattern.compile("(-?\\d+) to (\\d+)");

  private Schema() {}

  static String generate() throws IOException {
    Map<String, @Nullable Object> root =
        Json.object("$schema", "http://json-schema.org/draft-07/schema#", "title", "apiarist.yaml");
    root.putAll(section());
    root.put("patternProperties", Json.object("^(x-.*|<<)$", true));
    Map<String, List<String>> rows = DocumentedKeys.rows();
    DocumentedKeys.read()
        .forEach((path, key) -> add(root, path, key, Objects.requireNonNull(rows.get(path), path)));
    // The short form of a variable is its name.
    Json.objectAt(root, "properties", "environment", "additionalProperties")
        .put("type", List.of("object", "string", "boolean"));
    Json.objectAt(root, "properties", "notify")
        .putAll(
            Json.object(
                "type", List.of("object", "string", "null"), "pattern", "^[nN][oO][nN][eE]$"));
    // A file has at least one group, which is not empty.
    root.putAll(Json.object("type", "object", "required", List.of("groups")));
    Map<String, @Nullable Object> filled = Json.object("type", "object", "minProperties", 1);
    Json.objectAt(root, "properties", "groups").putAll(filled);
    Json.objectAt(root, "properties", "groups", "additionalProperties").putAll(filled);
    return write(root, "") + "\n";
  }

  private static Map<String, @Nullable Object> section() {
    return Json.object(
        "type",
        List.of("object", "null"),
        "additionalProperties",
        false,
        "patternProperties",
        Json.object("^<<$", true),
        "properties",
        new LinkedHashMap<>());
  }

  private static void add(
      Map<String, @Nullable Object> root, String path, Section.Key key, List<String> row) {
    List<String> names = List.of(path.split("\\."));
    Map<String, @Nullable Object> section = root;
    for (String name : KnownKeys.parent(names)) {
      boolean isChosen = name.startsWith("<");
      Map<String, @Nullable Object> owner =
          isChosen ? section : Json.objectAt(section, "properties");
      String member = isChosen ? "additionalProperties" : name;
      if (!(owner.get(member) instanceof Map<?, ?>)) {
        owner.put(member, section());
      }
      section = Json.objectAt(owner, member);
    }
    Map<String, @Nullable Object> properties = Json.objectAt(section, "properties");
    properties.put(names.getLast(), describe(key, row));
    List<Object> spellings = new ArrayList<>(List.of(required(names.getLast())));
    for (String former : key.formerNames()) {
      Map<String, @Nullable Object> alias =
          Json.object(
              "description", "Another name of " + names.getLast() + ".", "doNotSuggest", true);
      alias.putAll(type(row.getFirst(), key.range()));
      properties.put(former, alias);
      spellings.add(required(former));
    }
    if (row.get(1).equals("(required)")) {
      // An empty section counts as missing.
      section.put("if", Json.object("minProperties", 1));
      if (section.put("then", Json.object("anyOf", spellings)) != null) {
        throw new IllegalStateException(path + " is the second required key of its section");
      }
    }
  }

  private static Object required(String name) {
    return Json.object("required", List.of(name));
  }

  private static Map<String, @Nullable Object> describe(Section.Key key, List<String> row) {
    String fallback = row.get(1);
    String description =
        "%s\nValues: %s.\n%s."
            .formatted(
                row.getLast().replaceAll("\\[([^\\]]+)]\\([^)]+\\)", "$1"),
                row.get(2),
                fallback.equals("(required)")
                    ? "Required"
                    : "Default: " + fallback.replaceAll("^\\(|\\)$", ""));
    Map<String, @Nullable Object> schema = Json.object("description", description.replace("`", ""));
    // No "default": editors would insert such keys, and some of them exclude others.
    schema.putAll(type(row.getFirst(), key.range()));
    return schema;
  }

  private static Map<String, @Nullable Object> type(String type, String range) {
    if (type.contains(" or ")) {
      return Json.object(
          "anyOf",
          Pattern.compile(" or ").splitAsStream(type).map(one -> type(one, range)).toList());
    }
    return switch (type) {
      case "text" -> Json.object("type", SCALAR);
      case "list of text" -> Json.object("type", "array", "items", type("text", ""));
      case "map of text" ->
          Json.object("type", List.of("object", "null"), "additionalProperties", type("text", ""));
      case "integer" -> number("integer", "^[+-]?[0-9]+$", range);
      case "number" -> number("number", "^[0-9]+(\\.[0-9]+)?$", range);
      case "duration" -> text("^(?=.)([0-9]+d)?([0-9]+h)?([0-9]+m)?([0-9]+s)?$");
      case "size" -> text("^[0-9]+[MGT]iB$");
      case "share" -> text("^[0-9]{1,3}%$");
      case "switch", "choice" -> choice(List.of(range.replace("`", "").split(", | or ")));
      default -> throw new IllegalArgumentException("the schema has no type " + type);
    };
  }

  private static Map<String, @Nullable Object> text(String pattern) {
    return Json.object("type", "string", "pattern", pattern);
  }

  private static Map<String, @Nullable Object> number(String type, String quoted, String range) {
    Map<String, @Nullable Object> schema =
        Json.object("type", List.of(type, "string"), "pattern", quoted);
    Matcher bounds = BOUNDS.matcher(range);
    if (bounds.matches()) {
      schema.put("minimum", Long.valueOf(bounds.group(1)));
      schema.put("maximum", Long.valueOf(bounds.group(2)));
    }
    return schema;
  }

  /** Editors offer the first form. The others allow upper case and each spelling of a switch. */
  private static Map<String, @Nullable Object> choice(List<String> words) {
    List<String> spellings = new ArrayList<>(words);
    List<Object> forms = new ArrayList<>();
    forms.add(Json.object("enum", words.stream().map(Schema::value).toList()));
    if (words.contains("on") || words.contains("true")) {
      spellings.addAll(List.of("true", "false", "on", "off", "yes", "no", "t", "f", "1", "0"));
      forms.add(Json.object("type", List.of("boolean", "integer"), "minimum", 0, "maximum", 1));
    }
    String pattern = spellings.stream().distinct().collect(Collectors.joining("|", "^(", ")$"));
    forms.add(
        text(
            Pattern.compile("[a-z]")
                .matcher(pattern)
                .replaceAll(it -> "[$0" + it.group().toUpperCase(Locale.ROOT) + "]")));
    return Json.object("anyOf", forms);
  }

  /** Writes one line for each key of the configuration. */
  private static String write(@Nullable Object tree, String indent) {
    if (!(tree instanceof Map<?, ?> map)
        || !Json.write(tree).contains("\"description\"")
        || map.containsKey("description")) {
      return Json.write(tree);
    }
    String inner = indent + "  ";
    return map.entrySet().stream()
        .map(it -> inner + Json.write(it.getKey()) + ": " + write(it.getValue(), inner))
        .collect(Collectors.joining(",\n", "{\n", "\n" + indent + "}"));
  }

  private static @Nullable Object value(String text) {
    if (text.matches("\\[.+]")) {
      return List.of(text.substring(1, text.length() - 1).split(", "));
    }
    return text.matches("\\d+|true|false|\\[]|\\{}") ? Json.parse(text) : text;
  }
}
