package dev.apiarist.local.dynamodb;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.settings.PackagedText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The expressions of one request, which share its placeholders for names and values. */
final class Expressions {
  private static final String NAMES = "ExpressionAttributeNames";
  private static final String VALUES = "ExpressionAttributeValues";
  private static final int MAX_BYTES = 4096;
  private static final Pattern TOKEN = Pattern.compile("[#:]?\\w+|<>|<=|>=|\\S");

  /** Valid in DynamoDB: nested paths, arithmetic, and more operators. */
  private static final Set<String> UNSUPPORTED =
      Set.of(".", "[", "+", "-", "BETWEEN", "IN", "NOT", "DELETE");

  /** From https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/ReservedWords.html. */
  static final Set<String> RESERVED_WORDS =
      Set.of(PackagedText.of(Expressions.class, "reserved-words.txt").split("\\s+", 0));

  private final Map<String, @Nullable Object> request;
  private final Map<String, String> names;
  private final Map<String, Object> values;
  private final Set<String> unused = new TreeSet<>();

  Expressions(Map<String, @Nullable Object> request) {
    this.request = request;
    this.names = Json.texts(Json.objectAt(request, NAMES));
    this.values = Attributes.decode(Json.objectAt(request, VALUES));
    for (String member : List.of(NAMES, VALUES)) {
      if (request.containsKey(member) && Json.objectAt(request, member).isEmpty()) {
        throw DynamoDb.invalid(member + " must not be empty");
      }
      unused.addAll(Json.objectAt(request, member).keySet());
    }
  }

  /** Parses the whole expression in a member of the request. Empty if the member is absent. */
  <T> Optional<T> parse(String member, Function<Tokens, T> grammar) {
    if (!(request.get(member) instanceof String expression)) {
      return Optional.empty();
    }
    Tokens tokens = new Tokens(member, expression);
    if (Attributes.valueSize(expression) > MAX_BYTES) {
      throw tokens.invalid("Expression size has exceeded the maximum allowed size");
    }
    T parsed = grammar.apply(tokens);
    if (!tokens.peek().isEmpty()) {
      throw tokens.unexpected();
    }
    return Optional.of(parsed);
  }

  /** Refuses placeholders that no parsed expression has used. */
  void requireAllUsed() {
    if (!unused.isEmpty()) {
      throw DynamoDb.invalid(
          "Value provided in %s unused in expressions: keys: {%s}"
              .formatted(
                  values.keySet().containsAll(unused) ? VALUES : NAMES, String.join(", ", unused)));
    }
  }

  /** An attribute or a value in an expression. */
  interface Operand {
    /** Null if the item lacks the attribute. */
    @Nullable Object of(Map<String, Object> item);
  }

  /** The tokens of one expression that have not been read yet. */
  final class Tokens {
    private final String member;
    private final Deque<String> rest = new ArrayDeque<>();
    private final Set<String> attributes = new HashSet<>();

    private Tokens(String member, String expression) {
      this.member = member;
      TOKEN.matcher(expression).results().map(MatchResult::group).forEach(rest::add);
    }

    /** The next token; empty at the end. */
    String peek() {
      return Objects.requireNonNullElse(rest.peek(), "");
    }

    /** Reads a symbol or a keyword if it comes next. */
    boolean accept(String token) {
      boolean found = peek().equalsIgnoreCase(token);
      if (found) {
        rest.remove();
      }
      return found;
    }

    /** Reads a function's name and its opening parenthesis if they come next. */
    boolean acceptCall(String function) {
      boolean found = peek().equals(function) && accept(function);
      if (found) {
        expect("(");
      }
      return found;
    }

    void expect(String token) {
      if (!accept(token)) {
        throw unexpected();
      }
    }

    Operand operand() {
      if (peek().startsWith(":")) {
        Object value = value();
        return _ -> value;
      }
      String attribute = attribute();
      return item -> item.get(attribute);
    }

    Object value() {
      if (!peek().startsWith(":")) {
        throw unexpected();
      }
      return resolve(values, rest.remove());
    }

    String attribute() {
      if (!peek().matches("#\\w+|[a-zA-Z]\\w*") || UNSUPPORTED.contains(keyword())) {
        throw unexpected();
      }
      boolean reserved = RESERVED_WORDS.contains(keyword());
      String token = rest.remove();
      if (peek().equals("(")) {
        throw AwsException.unsupported("the function " + token + " here in " + member);
      }
      if (reserved) {
        throw invalid("Attribute name is a reserved keyword; reserved keyword: " + token);
      }
      String attribute = token.startsWith("#") ? resolve(names, token) : token;
      attributes.add(attribute);
      return attribute;
    }

    /** The attributes that the expression has named so far. */
    Set<String> attributes() {
      return attributes;
    }

    private <T> T resolve(Map<String, T> placeholders, String placeholder) {
      T found = placeholders.get(placeholder);
      if (found == null) {
        throw invalid("A placeholder used in the expression is not defined: " + placeholder);
      }
      unused.remove(placeholder);
      return found;
    }

    private String keyword() {
      return peek().toUpperCase(Locale.ROOT);
    }

    AwsException unexpected() {
      return UNSUPPORTED.contains(keyword())
          ? AwsException.unsupported("\"" + peek() + "\" in " + member)
          : invalid("Syntax error; token: \"" + (rest.isEmpty() ? "<EOF>" : peek()) + "\"");
    }

    AwsException invalid(String reason) {
      return DynamoDb.invalid("Invalid " + member + ": " + reason);
    }
  }
}
