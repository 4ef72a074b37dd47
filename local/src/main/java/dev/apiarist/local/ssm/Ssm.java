package dev.apiarist.local.ssm;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.iam.Identities;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Parameter Store over AWS JSON 1.1, with the limits of the standard tier. A SecureString is
 * returned in plain text only with {@code WithDecryption}.
 *
 * <p>Values are not encrypted, but the permissions are checked. Writing a SecureString with a
 * customer managed key needs {@code kms:Encrypt} for the key, and decrypting it needs {@code
 * kms:Decrypt}. The AWS managed key needs no permission
 * (https://docs.aws.amazon.com/kms/latest/developerguide/services-parameter-store.html).
 */
public final class Ssm implements AwsService {
  private static final int MAX_VALUE_BYTES = 4096;
  private static final int MAX_NAMES = 10;

  private final Map<String, Parameter> parameters = new ConcurrentHashMap<>();
  private final String arnPrefix;
  private final Identities identities;
  private final InstantSource clock;

  /**
   * Creates an empty store.
   *
   * @param arnPrefix {@code arn:aws:ssm:<region>:<account>:parameter}
   */
  public Ssm(String arnPrefix, Identities identities, InstantSource clock) {
    this.arnPrefix = arnPrefix;
    this.identities = identities;
    this.clock = clock;
  }

  @Override
  public String signingName() {
    return "ssm";
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    return switch (request.operation()) {
      case "GetParameter" -> {
        var body = request.json(Set.of("Name", "WithDecryption"));
        Parameter parameter = parameters.get(text(body, "Name"));
        if (parameter == null) {
          throw new AwsException(400, "ParameterNotFound", "The parameter does not exist.");
        }
        yield AwsResponse.json(Map.of("Parameter", json(parameter, decrypt(body), request)));
      }
      case "GetParameters" -> getAll(request);
      case "PutParameter" -> put(request);
      case "DeleteParameters" -> deleteAll(request);
      default -> throw request.unsupported();
    };
  }

  private AwsResponse getAll(AwsRequest request) {
    var body = request.json(Set.of("Names", "WithDecryption"));
    List<Object> found = new ArrayList<>();
    List<Object> missing = new ArrayList<>();
    List<?> names = Json.listAt(body, "Names");
    if (names.isEmpty() || names.size() > MAX_NAMES) {
      throw new AwsException(
          400, "ValidationException", "Names must have 1 to 10 members, not " + names.size());
    }
    for (Object name : names) {
      Parameter parameter = parameters.get(String.valueOf(name));
      if (parameter == null) {
        missing.add(String.valueOf(name));
      } else {
        found.add(json(parameter, decrypt(body), request));
      }
    }
    return AwsResponse.json(Map.of("Parameters", found, "InvalidParameters", missing));
  }

  private AwsResponse put(AwsRequest request) {
    var body =
        request.json(
            Set.of("Name", "Value", "Type", "Overwrite", "Description", "KeyId", "Tier", "Tags"));
    String key = Json.textAt(body, "", "KeyId");
    if (!key.isEmpty()) {
      if (!key.startsWith("arn:")) {
        throw AwsException.unsupported("a KeyId that is not an ARN, of " + request.name());
      }
      identities.authorize(request.caller(), "kms:Encrypt", key);
    }
    Parameter stored =
        store(
            text(body, "Name"),
            Json.textAt(body, "", "Type"),
            text(body, "Value"),
            key,
            Boolean.TRUE.equals(body.get("Overwrite")));
    return AwsResponse.json(Map.of("Version", stored.version(), "Tier", "Standard"));
  }

  private AwsResponse deleteAll(AwsRequest request) {
    List<Object> deleted = new ArrayList<>();
    List<Object> invalid = new ArrayList<>();
    for (Object name : Json.listAt(request.json(Set.of("Names")), "Names")) {
      (parameters.remove(String.valueOf(name)) != null ? deleted : invalid)
          .add(String.valueOf(name));
    }
    return AwsResponse.json(Map.of("DeletedParameters", deleted, "InvalidParameters", invalid));
  }

  private synchronized Parameter store(
      String name, String type, String value, String key, boolean overwrite) {
    Parameter old = parameters.get(name);
    if (old != null && !overwrite) {
      throw new AwsException(
          400,
          "ParameterAlreadyExists",
          "The parameter already exists. To overwrite this value, set the overwrite option in the"
              + " request to true.");
    }
    String kind = type.isEmpty() && old != null ? old.type() : type;
    if (!Set.of("String", "StringList", "SecureString").contains(kind)) {
      throw new AwsException(400, "ValidationException", "Type of " + name + " is '" + kind + "'");
    }
    if (value.length() > MAX_VALUE_BYTES) {
      throw new AwsException(
          400,
          "ValidationException",
          "Standard tier parameters support a maximum parameter value of 4096 characters.");
    }
    Parameter parameter =
        new Parameter(name, kind, value, key, old == null ? 1 : old.version() + 1, clock.millis());
    parameters.put(name, parameter);
    return parameter;
  }

  private Map<String, @Nullable Object> json(
      Parameter parameter, boolean decrypt, AwsRequest request) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    boolean hidden = parameter.type().equals("SecureString") && !decrypt;
    if (decrypt && !parameter.key().isEmpty()) {
      identities.authorizeKey(
          request.caller(), "kms:Decrypt", parameter.key(), arnPrefix + parameter.name());
    }
    json.put("Name", parameter.name());
    json.put("Type", parameter.type());
    json.put("Value", hidden ? "encrypted" : parameter.value());
    json.put("Version", parameter.version());
    json.put("LastModifiedDate", BigDecimal.valueOf(parameter.modifiedMillis(), 3));
    json.put("ARN", arnPrefix + parameter.name());
    json.put("DataType", "text");
    return json;
  }

  private static boolean decrypt(Map<String, @Nullable Object> body) {
    return Boolean.TRUE.equals(body.get("WithDecryption"));
  }

  private static String text(Map<String, @Nullable Object> body, String name) {
    if (body.get(name) instanceof String text && !text.isEmpty()) {
      return text;
    }
    throw new AwsException(400, "ValidationException", name + " must not be empty");
  }

  /**
   * @param key the ARN of the customer managed key. Empty for the AWS managed key and for plain
   *     text
   */
  private record Parameter(
      String name, String type, String value, String key, long version, long modifiedMillis) {}
}
