package dev.apiarist.local.aws;

import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request to an AWS service.
 *
 * @param operation the operation, such as {@code SendMessage}
 */
public record AwsRequest(String service, String operation, HttpCall http, AwsCaller caller) {
  private static final String INDEX = "\\.(member|entry)\\.\\d+";

  /** A filter of EC2. A resource must have one of its values. */
  public record Filter(String name, List<String> values) {}

  /**
   * The JSON body.
   *
   * @throws AwsException 400 {@code SerializationException} when it is not a JSON object
   */
  public Map<String, @Nullable Object> json() {
    if (http.body().size() == 0) {
      return Json.parseObject("{}");
    }
    try {
      return Json.parseObject(http.text());
    } catch (JsonException malformed) {
      throw new AwsException(400, "SerializationException", "the body is not a JSON object");
    }
  }

  /**
   * The JSON body, if it has only known members.
   *
   * @throws AwsException as {@link #json()}, and 400 with the name of an unknown member
   */
  public Map<String, @Nullable Object> json(Set<String> known) {
    Map<String, @Nullable Object> body = json();
    requireKnown(name(), body.keySet(), known::contains);
    return body;
  }

  /**
   * The fields of a Query request, from the body and the query string, without Action and Version.
   */
  public Map<String, String> form() {
    Map<String, String> fields = UrlEncoding.decodeForm(http.text());
    fields.putAll(UrlEncoding.decodeForm(http.rawQuery()));
    fields.remove("Action");
    fields.remove("Version");
    return fields;
  }

  /**
   * The fields of a Query request, if it has only known fields.
   *
   * @param known field names without list indexes: {@code Filters.Name} for {@code
   *     Filters.member.1.Name}
   * @throws AwsException 400 with the name of an unknown field
   */
  public Map<String, String> form(Set<String> known) {
    return known(form(), known);
  }

  /** Returns the fields if all are known, as for {@link #form(Set)}. */
  public Map<String, String> known(Map<String, String> fields, Set<String> known) {
    requireKnown(name(), fields.keySet(), it -> known.contains(it.replaceAll(INDEX, "")));
    return fields;
  }

  /** The members of a list in a Query request, in order. */
  public static List<String> list(Map<String, String> form, String name) {
    List<String> members = new ArrayList<>();
    for (int index = 1; form.containsKey(name + ".member." + index); index++) {
      members.add(form.getOrDefault(name + ".member." + index, ""));
    }
    return members;
  }

  /**
   * The prefixes of the numbered structures that have a field, such as {@code Targets.member.1.}.
   */
  public static List<String> prefixes(Map<String, String> form, String list, String field) {
    return Stream.iterate(1, index -> index + 1)
        .map(index -> list + "." + index + ".")
        .takeWhile(prefix -> form.containsKey(prefix + field))
        .toList();
  }

  /** The values of a numbered parameter of EC2. */
  public static List<String> values(Map<String, String> form, String name) {
    return form.entrySet().stream()
        .filter(it -> it.getKey().startsWith(name + "."))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** The filters of a request to EC2. */
  public static List<Filter> filters(Map<String, String> form) {
    return prefixes(form, "Filter", "Name").stream()
        .map(it -> new Filter(form.getOrDefault(it + "Name", ""), values(form, it + "Value")))
        .toList();
  }

  /** Refuses the first field of a Query request whose name and value are not supported. */
  public void requireFields(BiPredicate<String, String> isSupported) {
    for (Map.Entry<String, String> field : form().entrySet()) {
      if (!isSupported.test(field.getKey(), field.getValue())) {
        throw AwsException.unsupported("parameter " + field + " of " + name());
      }
    }
  }

  /** Refuses the first parameter of an operation that is not a known one. */
  public static void requireKnown(String operation, Set<String> given, Predicate<String> isKnown) {
    for (String parameter : given) {
      if (!isKnown.test(parameter)) {
        throw AwsException.unsupported("parameter " + parameter + " of " + operation);
      }
    }
  }

  /** Starts the answer to a Query request, inside the element for its result. */
  public XmlWriter result(String namespace) {
    return new XmlWriter(operation + "Response", namespace).open(operation + "Result");
  }

  /** Service and operation, for messages. */
  public String name() {
    return service + ":" + operation;
  }

  /** The error for an unsupported operation. */
  public AwsException unsupported() {
    return AwsException.unsupported("operation " + name());
  }
}
