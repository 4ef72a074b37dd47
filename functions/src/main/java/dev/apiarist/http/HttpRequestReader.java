package dev.apiarist.http;

import dev.apiarist.cluster.Node;
import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import dev.apiarist.request.AlertLabels;
import dev.apiarist.request.AlertNotification;
import dev.apiarist.request.DatasourceAlerts;
import dev.apiarist.request.IntegerParser;
import dev.apiarist.request.InvalidRequestException;
import dev.apiarist.request.RequestFields;
import dev.apiarist.request.RequestFingerprint;
import dev.apiarist.request.ResourceIdKind;
import dev.apiarist.request.ScaleRequest;
import dev.apiarist.request.ScaleRequest.Direction;
import dev.apiarist.request.ScaleRequest.Origin;
import dev.apiarist.request.ScaleRequest.Source;
import dev.apiarist.store.DecisionKind;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads requests to the HTTP API as Docker Scaler does:
 *
 * <ul>
 *   <li>Each query parameter overrides the same field in the body's {@code groupLabels}
 *       (Alertmanager, version 4).
 *   <li>Unlike in Docker Scaler, a notification's {@code commonLabels} count too if a required
 *       field would be missing.
 *   <li>The labels {@code group} and {@code by} of a notification's alerts count too.
 *   <li>A body that is not a JSON object counts as empty.
 *   <li>A field of the wrong type counts as absent. Only {@code to} and {@code force}, which Docker
 *       Scaler does not have, are checked.
 *   <li>Letter case of the body's keys is ignored.
 * </ul>
 */
public final class HttpRequestReader {
  private final QueryString query;
  private final boolean readable;
  private final Map<String, @Nullable Object> body;
  private final Map<String, @Nullable Object> labels;
  private final List<String> required;
  private final Origin origin;

  private final Map<String, String> inputs = new LinkedHashMap<>();

  private HttpRequestReader(DecisionKind kind, QueryString query, String text, String... required) {
    Optional<Map<String, @Nullable Object>> read = read(text);
    this.query = query;
    this.required = List.of(required);
    this.readable = read.isPresent();
    this.body = read.orElseGet(Map::of);
    this.labels = lowerCase(Json.objectAt(lowerCase(body), "grouplabels"));
    if (isNotification() && missing().isPresent()) {
      RequestFields.addCommonLabels(labels, body);
    }
    this.origin = origin(kind);
  }

  /** Reads {@code POST /v1/scale-nodes}. */
  public static ScaleRequest nodes(QueryString query, String body) {
    HttpRequestReader reader =
        new HttpRequestReader(DecisionKind.SCALE_NODES, query, body, "scale", "type");
    String type = reader.text("type");
    reader.describe("service", "group");
    reader.inputs.put("type", type);
    return reader.read(
        () -> {
          reader.addBodyHint("{\"groupLabels\":{\"scale\":\"up\",\"type\":\"worker\"}}");
          Direction direction = reader.direction("");
          if (!type.equals("worker") && !type.equals("manager")) {
            throw new InvalidRequestException(
                "Incorrect node type: " + type + ", type can only be worker or manager");
          }
          if (query.has("to")) {
            throw new InvalidRequestException("to is only possible for services: use by for nodes");
          }
          return new ScaleRequest.Nodes(
                  reader.origin,
                  Node.Role.of(type),
                  direction,
                  reader.number("by"),
                  reader.text("group"),
                  reader.text("service"),
                  reader.text("node_id"))
              .withForce(reader.force());
        });
  }

  /** Reads {@code POST /v1/scale-service}. */
  public static ScaleRequest service(QueryString query, String body) {
    HttpRequestReader reader =
        new HttpRequestReader(DecisionKind.SCALE_SERVICE, query, body, "scale", "service");
    String service = reader.text("service");
    reader.describe("service");
    return reader.read(
        () -> {
          reader.addBodyHint("{\"groupLabels\":{\"service\":\"web\",\"scale\":\"up\"}}");
          if (service.isEmpty()) {
            throw new InvalidRequestException("No service name in request");
          }
          Direction direction = reader.direction(" in request");
          return new ScaleRequest.Replicas(
              reader.origin, service, direction, reader.number("by"), reader.to());
        });
  }

  /**
   * Reads {@code POST /v1/replicate}. Here the body may also contain the ID outside of its labels.
   *
   * @param pathId the ID in the path after {@code /v1/replicate/}; empty text if it has none
   * @param app the only service that the sender may scale; empty text for any
   */
  public static ScaleRequest replicate(String pathId, QueryString query, String body, String app) {
    HttpRequestReader reader = new HttpRequestReader(DecisionKind.REPLICATE, query, body);
    Map<ResourceIdKind, String> ids = new EnumMap<>(ResourceIdKind.class);
    ids.put(ResourceIdKind.EITHER, pathId);
    ids.put(ResourceIdKind.CONTAINER, reader.textOrTopLevel(ResourceIdKind.CONTAINER.word()));
    ids.put(ResourceIdKind.TASK, reader.textOrTopLevel(ResourceIdKind.TASK.word()));
    ids.values().removeIf(String::isEmpty);
    reader.origin.addTo(reader.inputs);
    ids.forEach((kind, id) -> reader.inputs.put(kind.word(), id));
    if (!app.isEmpty()) {
      reader.inputs.put("requestedBy", "app of " + app);
    }
    return reader.read(
        () -> {
          if (ids.size() != 1) {
            throw new InvalidRequestException(
                ids.isEmpty()
                    ? "No container or task ID in request"
                    : "More than one container or task ID in request: give one");
          }
          ResourceIdKind kind = ids.keySet().iterator().next();
          return new ScaleRequest.Replicate(reader.origin, kind, kind.check(ids.get(kind)), app);
        });
  }

  private ScaleRequest read(Supplier<ScaleRequest> fields) {
    boolean isReplicate = origin.name().equals(DecisionKind.REPLICATE.word());
    if (Json.textAt(body, "", "status").equals("resolved")
        && (!isReplicate || origin.source() == Source.ALERTMANAGER)) {
      return new ScaleRequest.NoChange(origin, ScaleRequest.NoChange.RESOLVED, inputs);
    }
    if (DatasourceAlerts.areAllOf(body)) {
      return new ScaleRequest.NoChange(origin, DatasourceAlerts.IGNORED, inputs);
    }
    try {
      ScaleRequest request = fields.get();
      return isNotification() ? addAlertLabels(request) : request;
    } catch (InvalidRequestException invalid) {
      return new ScaleRequest.Invalid(origin, String.valueOf(invalid.getMessage()), inputs);
    }
  }

  private ScaleRequest addAlertLabels(ScaleRequest request) {
    String by = query.get("by").strip();
    // A step of 0 in the URL asks for the default. One that is no number is reported.
    boolean replacesStep = !by.isEmpty() && IntegerParser.parse(by).orElse(0) == 0;
    boolean hasGroup = !query.get("group").isEmpty() || !query.get("node_id").isEmpty();
    return new AlertNotification(body)
        .addLabels(
            request,
            alert ->
                new AlertLabels(
                    hasGroup ? "" : alert.group(),
                    replacesStep ? by : alert.by(),
                    alert.ifPending()));
  }

  /** A bare {@code force} in the URL counts as true. The labels of alerts do not count. */
  private boolean force() {
    if (query.has("force")) {
      return RequestFields.force(
          origin, query.get("force").isEmpty() ? "true" : query.get("force"));
    }
    return !isNotification()
        && RequestFields.force(origin, Objects.toString(labels.get("force"), ""));
  }

  /** Tells Alertmanager's notifications from requests that only have {@code groupLabels}. */
  private boolean isNotification() {
    return !Json.textAt(body, "", "groupKey").isEmpty() || body.containsKey("alerts");
  }

  private Origin origin(DecisionKind kind) {
    String groupKey = Json.textAt(body, "", "groupKey");
    Source source = isNotification() ? Source.ALERTMANAGER : Source.REQUEST;
    String named = kind == DecisionKind.REPLICATE ? textOrTopLevel("request-id") : "";
    Optional<String> identity = Optional.empty();
    if (source == Source.REQUEST && !named.isEmpty()) {
      identity = Optional.of(RequestFingerprint.of("request\n" + named));
    } else if (!groupKey.isEmpty()) {
      identity = Optional.of(RequestFingerprint.ofAlerts(groupKey, body));
    }
    Origin read = new Origin(source, kind.word(), identity, "", Optional.empty());
    return isNotification() ? read.sentBy(new AlertNotification(body).sender()) : read;
  }

  private Direction direction(String suffix) {
    String word = text("scale");
    String error = word.isEmpty() ? "No scale direction" : "Incorrect scale direction";
    return Direction.of(word).orElseThrow(() -> new InvalidRequestException(error + suffix));
  }

  private void describe(String... more) {
    inputs.put("scale", text("scale"));
    OptionalLong by = number("by");
    inputs.put("by", by.isPresent() ? String.valueOf(by.getAsLong()) : "default");
    for (String name : more) {
      if (!text(name).isEmpty()) {
        inputs.put(name, text(name));
      }
    }
    origin.addTo(inputs);
  }

  /** The journal gets a hint about an unreadable body; the response is Docker Scaler's. */
  private void addBodyHint(String example) {
    if (!readable) {
      inputs.put("body", "ignored: not a JSON object such as " + example);
    } else if (isNotification()) {
      missing()
          .ifPresent(
              field ->
                  inputs.put(
                      "body",
                      "its alerts do not have the same label "
                          + field
                          + ": add it to group_by in Alertmanager's configuration"));
    }
  }

  private Optional<String> missing() {
    return required.stream().filter(field -> text(field).isEmpty()).findFirst();
  }

  private String text(String key) {
    String value = query.get(key);
    return value.isEmpty() ? Json.textAt(labels, "", key) : value;
  }

  private String textOrTopLevel(String key) {
    String value = query.get(key);
    return value.isEmpty()
        ? Json.textAt(body, Json.textAt(body, "", "groupLabels", key), key)
        : value;
  }

  private OptionalLong to() {
    String value = query.get("to");
    return RequestFields.to(value.isEmpty() ? Objects.toString(labels.get("to"), "") : value);
  }

  /** Accepts text too, unlike Docker Scaler, because Alertmanager's labels are always text. */
  private OptionalLong number(String key) {
    OptionalLong value = IntegerParser.parse(query.get(key).strip());
    if (value.isEmpty()) {
      value =
          switch (labels.get(key)) {
            case Integer number -> OptionalLong.of(Math.max(0, number));
            case Long number -> OptionalLong.of(Math.max(0, number));
            case BigInteger number when number.signum() > 0 && number.bitLength() <= Long.SIZE ->
                OptionalLong.of(Long.MAX_VALUE);
            case String text when !text.startsWith("-") -> IntegerParser.parse(text);
            case null, default -> OptionalLong.empty();
          };
    }
    return value.orElse(0) == 0
        ? OptionalLong.empty()
        : OptionalLong.of(Math.abs(Math.max(value.getAsLong(), -Long.MAX_VALUE)));
  }

  private static Optional<Map<String, @Nullable Object>> read(String body) {
    if (body.isBlank()) {
      return Optional.of(Map.of());
    }
    try {
      return body.charAt(0) == '\uFEFF' ? Optional.empty() : Optional.of(Json.parseObject(body));
    } catch (JsonException malformed) {
      return Optional.empty();
    }
  }

  private static Map<String, @Nullable Object> lowerCase(Map<String, @Nullable Object> object) {
    Map<String, @Nullable Object> lower = new LinkedHashMap<>();
    object.forEach((key, value) -> lower.put(key.toLowerCase(Locale.ROOT), value));
    return lower;
  }
}
