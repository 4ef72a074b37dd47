package dev.apiarist.request;

import dev.apiarist.cluster.Node;
import dev.apiarist.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a scale request. They are the same in Alertmanager's group labels, in an alarm's
 * description and in an SNS message: {@code scale}, {@code type}, {@code group}, {@code service},
 * {@code by}, {@code node_id} and {@code force}; or, with {@code type=replicate}, the ID of a
 * {@code container} or of a {@code task}.
 */
public final class RequestFields {
  private static final Set<String> KNOWN =
      Set.of("scale", "type", "group", "service", "by", "node_id", "force", "container", "task");

  private static final String REPLICATE = "replicate";
  private static final List<ResourceIdKind> ID_KINDS =
      List.of(ResourceIdKind.CONTAINER, ResourceIdKind.TASK);

  private RequestFields() {}

  static Map<String, String> parse(String line) {
    Map<String, String> fields = new LinkedHashMap<>();
    for (String field : line.strip().split("\\s+", -1)) {
      int equals = field.indexOf('=');
      if (equals <= 0) {
        throw new InvalidRequestException("\"" + field + "\" is not of the form key=value");
      }
      if (fields.put(field.substring(0, equals), field.substring(equals + 1)) != null) {
        throw new InvalidRequestException(field.substring(0, equals) + " is given twice");
      }
    }
    return fields;
  }

  static void requireKnown(Map<String, ?> fields) {
    for (String field : fields.keySet()) {
      if (!KNOWN.contains(field)) {
        throw new InvalidRequestException(
            "\""
                + field
                + "\" is unknown; known are scale, type, group, service, by, node_id,"
                + " force, container and task");
      }
    }
    boolean replicate = REPLICATE.equals(fields.get("type"));
    for (String field : fields.keySet()) {
      boolean isId = ID_KINDS.stream().anyMatch(kind -> kind.word().equals(field));
      if (isId != replicate && !field.equals("type")) {
        throw new InvalidRequestException(
            replicate
                ? "type=replicate takes a container or a task, not " + field
                : field + " needs type=replicate");
      }
    }
  }

  /** By default, Alertmanager and Grafana group alerts by name only. */
  public static void addCommonLabels(
      Map<String, ? super String> fields, @Nullable Object notification) {
    Json.texts(Json.objectAt(notification, "commonLabels")).forEach(fields::putIfAbsent);
  }

  /**
   * Reads a notification's group labels. Its labels {@code group} and {@code by} may have another
   * purpose, so they are never invalid. An alert cannot force.
   */
  static ScaleRequest request(
      ScaleRequest.Origin origin, Map<String, String> labels, AlertNotification notification) {
    Map<String, String> fields = new LinkedHashMap<>(labels);
    fields.remove("by");
    fields.remove("force");
    if ("service".equals(fields.get("type"))) {
      fields.remove("group");
    }
    return notification.addLabels(request(origin, fields), UnaryOperator.identity());
  }

  static ScaleRequest request(ScaleRequest.Origin origin, Map<String, String> fields) {
    if (REPLICATE.equals(fields.get("type"))) {
      return replicate(origin, fields);
    }
    ScaleRequest.Direction direction = direction(fields.getOrDefault("scale", ""));
    OptionalLong by =
        number(fields.getOrDefault("by", ""), 1, "by is a whole number of at least 1");
    String group = fields.getOrDefault("group", "");
    String service = fields.getOrDefault("service", "");
    String node = fields.getOrDefault("node_id", "");
    String type = fields.getOrDefault("type", "");
    Node.Role role = type.equals("manager") ? Node.Role.MANAGER : Node.Role.WORKER;
    return switch (type) {
      case "node", "worker", "manager" ->
          new ScaleRequest.Nodes(origin, role, direction, by, group, service, node)
              .withForce(force(origin, fields.getOrDefault("force", "")));
      case "service" -> {
        if (service.isEmpty()) {
          throw new InvalidRequestException("type=service needs a service");
        }
        if (!group.isEmpty()) {
          throw new InvalidRequestException("type=service takes no group: only nodes have groups");
        }
        yield new ScaleRequest.Replicas(
            origin, service, direction, by, to(fields.getOrDefault("to", "")));
      }
      case "" ->
          throw new InvalidRequestException(
              "type is missing: type=node, type=manager, type=service or type=replicate");
      default ->
          throw new InvalidRequestException(
              "type is node, worker, manager, service or replicate, not \"" + type + "\"");
    };
  }

  private static ScaleRequest replicate(ScaleRequest.Origin origin, Map<String, String> fields) {
    if (ScaleRequest.Direction.of(fields.getOrDefault("scale", "up"))
        .equals(Optional.of(ScaleRequest.Direction.DOWN))) {
      throw new InvalidRequestException(
          "type=replicate adds a replica: scale=down is not possible");
    }
    List<ResourceIdKind> given =
        ID_KINDS.stream().filter(kind -> fields.containsKey(kind.word())).toList();
    if (given.size() != 1) {
      throw new InvalidRequestException("type=replicate needs either a container or a task");
    }
    ResourceIdKind kind = given.getFirst();
    return new ScaleRequest.Replicate(origin, kind, kind.check(fields.get(kind.word())), "");
  }

  private static ScaleRequest.Direction direction(String field) {
    if (field.isEmpty()) {
      throw new InvalidRequestException("scale is missing: scale=up or scale=down");
    }
    return ScaleRequest.Direction.of(field)
        .orElseThrow(
            () -> new InvalidRequestException("scale is up or down, not \"" + field + "\""));
  }

  /** Reads whether a call may remove nodes whose tasks fit nowhere else. */
  public static boolean force(ScaleRequest.Origin origin, String field) {
    boolean isForced =
        switch (field) {
          case "true", "1" -> true;
          case "false", "0", "" -> false;
          default ->
              throw new InvalidRequestException("force is true or false, not \"" + field + "\"");
        };
    if (isForced && origin.isAlarm()) {
      throw new InvalidRequestException(
          "force is only possible in a plain call, because alarms and alerts repeat their requests");
    }
    return isForced;
  }

  /** Reads the necessary number of replicas; empty if the field is. */
  public static OptionalLong to(String field) {
    return number(field, 0, "to is a whole number");
  }

  private static OptionalLong number(String field, long least, String rule) {
    OptionalLong number = IntegerParser.parse(field);
    if (!field.isEmpty() && (number.isEmpty() || number.getAsLong() < least)) {
      throw new InvalidRequestException(rule + ", not \"" + field + "\"");
    }
    return number;
  }
}
