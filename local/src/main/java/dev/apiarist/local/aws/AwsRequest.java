package dev.apiarist.local.aws;

import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request to an AWS service.
 *
 * @param operation the operation, such as {@code SendMessage}
 */
public record AwsRequest(String service, String operation, HttpCall http, AwsCaller caller) {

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
    requireKnown(name(), body.keySet(), known);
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
    for (String field : fields.keySet()) {
      if (!known.contains(field.replaceAll("\\.(member|entry)\\.\\d+", ""))) {
        throw AwsException.unsupported("parameter " + field + " of " + name());
      }
    }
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

  /** Refuses the first parameter of an operation that is not a known one. */
  public static void requireKnown(String operation, Set<String> given, Collection<String> known) {
    for (String parameter : given) {
      if (!known.contains(parameter)) {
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
