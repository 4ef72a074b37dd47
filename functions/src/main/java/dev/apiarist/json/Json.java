package dev.apiarist.json;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes JSON as plain trees of {@link Map} (in insertion order), {@link List}, {@link
 * String}, {@link Number}, {@link Boolean} and {@code null}.
 *
 * <p>Reading and writing a document preserves everything: unknown fields, their order, and numbers
 * of any size ({@code BigInteger}, {@code BigDecimal}).
 *
 * <p>It uses jackson-core's streaming parser, because data binding alone doubles the cold start of
 * a function (docs/adr/0002-cold-start.md).
 */
public final class Json {
  private static final int MAX_DEPTH = 100;
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
          .build();

  private Json() {}

  /**
   * Reads exactly one value.
   *
   * @throws JsonException when the text is not one JSON value, or is nested deeper than 100 levels
   */
  public static @Nullable Object parse(String text) {
    return read(() -> FACTORY.createParser(text), Json::readDocument);
  }

  /** Like {@link #parse(String)}, but returns null for a text that is not JSON. */
  public static @Nullable Object parseOrNull(String text) {
    try {
      return parse(text);
    } catch (JsonException notJson) {
      return null;
    }
  }

  /** Reads exactly one value like {@link #parse(String)}, which must be an object. */
  public static Map<String, @Nullable Object> parseObject(String text) {
    return requireObject(parse(text));
  }

  /** Does the same with a UTF-8 stream, which is not closed. */
  public static Map<String, @Nullable Object> parseObject(InputStream in) {
    return requireObject(read(() -> FACTORY.createParser(in), Json::readDocument));
  }

  /**
   * Reads a large JSON object from a UTF-8 stream, which is not closed. The elements of some of its
   * lists are read one by one, so that these lists are never in memory as a whole. Every other
   * member is read as one tree.
   *
   * @param lists the receivers of list elements by member name, called in the order of the text
   * @param others returns the receiver of any other member, including one in {@code lists} that is
   *     not a list. Without one, the member is not read into memory
   * @return the names of all members
   * @throws JsonException as {@link #parseObject(InputStream)}; some elements may already have been
   *     received
   */
  public static Set<String> readMembers(
      InputStream in,
      Map<String, Consumer<@Nullable Object>> lists,
      Function<String, @Nullable Consumer<@Nullable Object>> others) {
    Set<String> names = new LinkedHashSet<>();
    read(
        () -> FACTORY.createParser(in),
        parser -> {
          requireStart(parser, JsonToken.START_OBJECT, "expected a JSON object");
          while (parser.nextToken() != JsonToken.END_OBJECT) {
            String key = parser.currentName();
            names.add(key);
            Consumer<@Nullable Object> elements = lists.get(key);
            if (parser.nextToken() == JsonToken.START_ARRAY && elements != null) {
              while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.accept(readValue(parser));
              }
            } else {
              Consumer<@Nullable Object> receiver = others.apply(key);
              if (receiver == null) {
                parser.skipChildren();
              } else {
                receiver.accept(readValue(parser));
              }
            }
          }
          requireEnd(parser);
          return names;
        });
    return names;
  }

  /**
   * Reads a large JSON list from a UTF-8 stream, which is not closed, one element at a time.
   *
   * @throws JsonException when it is not exactly one JSON list; some elements may already have been
   *     received
   */
  public static void readList(InputStream in, Consumer<@Nullable Object> elements) {
    read(
        () -> FACTORY.createParser(in),
        parser -> {
          requireStart(parser, JsonToken.START_ARRAY, "expected a JSON list");
          while (parser.nextToken() != JsonToken.END_ARRAY) {
            elements.accept(readValue(parser));
          }
          requireEnd(parser);
          return null;
        });
  }

  public static String write(@Nullable Object tree) {
    StringWriter out = new StringWriter();
    try (JsonGenerator generator = FACTORY.createGenerator(out)) {
      writeValue(generator, tree);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return out.toString();
  }

  /**
   * Returns the object at a path of keys. If there is none, returns a new empty object that is not
   * part of the tree.
   */
  public static Map<String, @Nullable Object> objectAt(@Nullable Object tree, String... path) {
    Object found = at(tree, path);
    return found instanceof Map<?, ?> ? asObject(found) : new LinkedHashMap<>();
  }

  @SuppressWarnings("unchecked")
  public static List<@Nullable Object> listAt(@Nullable Object tree, String... path) {
    Object found = at(tree, path);
    return found instanceof List<?> ? (List<@Nullable Object>) found : List.of();
  }

  /** Returns a list, where a single value may stand in its place, as in a policy of IAM. */
  public static List<?> oneOrMany(@Nullable Object value) {
    return switch (value) {
      case null -> List.of();
      case List<?> list -> list;
      default -> List.of(value);
    };
  }

  /** Returns the strings of the list at a path of keys; empty when there is no list. */
  public static List<String> textsAt(@Nullable Object tree, String... path) {
    return listAt(tree, path).stream()
        .filter(String.class::isInstance)
        .map(String.class::cast)
        .toList();
  }

  public static String textAt(@Nullable Object tree, String fallback, String... path) {
    return at(tree, path) instanceof String text ? text : fallback;
  }

  public static long longAt(@Nullable Object tree, long fallback, String... path) {
    return at(tree, path) instanceof Number number ? number.longValue() : fallback;
  }

  public static @Nullable Object at(@Nullable Object tree, String... path) {
    @Nullable Object found = tree;
    for (String key : path) {
      if (!(found instanceof Map<?, ?> object)) {
        return null;
      }
      found = object.get(key);
    }
    return found;
  }

  /** Returns the members of an object that are strings, such as labels. */
  public static Map<String, String> texts(Map<String, @Nullable Object> object) {
    Map<String, String> texts = new LinkedHashMap<>();
    object.forEach(
        (key, value) -> {
          if (value instanceof String text) {
            texts.put(key, text);
          }
        });
    return texts;
  }

  public static Map<String, @Nullable Object> object(@Nullable Object... members) {
    Map<String, @Nullable Object> object = new LinkedHashMap<>();
    for (int i = 0; i < members.length; i += 2) {
      object.put(String.valueOf(members[i]), members[i + 1]);
    }
    return object;
  }

  /** Casts a value that is known to be an object. */
  @SuppressWarnings("unchecked")
  public static Map<String, @Nullable Object> asObject(Object object) {
    return (Map<String, @Nullable Object>) object;
  }

  private static Map<String, @Nullable Object> requireObject(@Nullable Object tree) {
    if (tree instanceof Map<?, ?>) {
      return asObject(tree);
    }
    throw new JsonException("expected a JSON object", null);
  }

  private interface Source {
    JsonParser open() throws IOException;
  }

  private interface Reader {
    @Nullable Object read(JsonParser parser) throws IOException;
  }

  private static @Nullable Object read(Source source, Reader reader) {
    try (JsonParser parser = source.open().disable(JsonParser.Feature.AUTO_CLOSE_SOURCE)) {
      try {
        return reader.read(parser);
      } catch (JacksonException malformed) {
        throw new JsonException(malformed, parser.currentLocation().getLineNr());
      }
    } catch (IOException unreadable) {
      throw new JsonException("not valid JSON", unreadable);
    }
  }

  private static void requireStart(JsonParser parser, JsonToken start, String otherwise)
      throws IOException {
    JsonToken first = parser.nextToken();
    if (first != start) {
      throw new JsonException(first == null ? "empty" : otherwise, null);
    }
  }

  private static void requireEnd(JsonParser parser) throws IOException {
    if (parser.nextToken() != null) {
      throw new JsonException("more than one JSON value", null);
    }
  }

  private static @Nullable Object readDocument(JsonParser parser) throws IOException {
    if (parser.nextToken() == null) {
      throw new JsonException("empty", null);
    }
    Object tree = readValue(parser);
    requireEnd(parser);
    return tree;
  }

  private static @Nullable Object readValue(JsonParser parser) throws IOException {
    JsonToken token = parser.currentToken();
    return switch (token) {
      case START_OBJECT -> readObject(parser);
      case START_ARRAY -> readList(parser);
      case VALUE_STRING -> parser.getText();
      case VALUE_NUMBER_INT -> parser.getNumberValue();
      case VALUE_NUMBER_FLOAT -> readDecimal(parser);
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      case END_OBJECT, END_ARRAY, FIELD_NAME, NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT ->
          throw new JsonException("unexpected " + token, null);
    };
  }

  private static BigDecimal readDecimal(JsonParser parser) throws IOException {
    try {
      return parser.getDecimalValue();
    } catch (NumberFormatException tooLarge) {
      throw new JsonParseException(parser, "Number out of range", tooLarge);
    }
  }

  private static Map<String, @Nullable Object> readObject(JsonParser parser) throws IOException {
    Map<String, @Nullable Object> object = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String key = parser.currentName();
      parser.nextToken();
      object.put(key, readValue(parser));
    }
    return object;
  }

  private static List<@Nullable Object> readList(JsonParser parser) throws IOException {
    List<@Nullable Object> list = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      list.add(readValue(parser));
    }
    return list;
  }

  private static void writeValue(JsonGenerator generator, @Nullable Object value)
      throws IOException {
    switch (value) {
      case null -> generator.writeNull();
      case Map<?, ?> object -> {
        generator.writeStartObject();
        for (Map.Entry<?, ?> entry : object.entrySet()) {
          generator.writeFieldName(String.valueOf(entry.getKey()));
          writeValue(generator, entry.getValue());
        }
        generator.writeEndObject();
      }
      case List<?> list -> {
        generator.writeStartArray();
        for (Object element : list) {
          writeValue(generator, element);
        }
        generator.writeEndArray();
      }
      case Number number -> generator.writeNumber(number.toString());
      case Boolean truth -> generator.writeBoolean(truth);
      case Object text -> generator.writeString(text.toString());
    }
  }
}
