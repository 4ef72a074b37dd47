package dev.apiarist.cli.release.needs;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A secret value in Parameter Store. No method returns the value, and no message has it. */
public record Parameter(AwsAccess aws, String name) {
  public String describe() {
    return "the secret " + name;
  }

  public boolean exists() {
    return MissingResource.exists(
        describe(), () -> call("GetParameter", Map.of("Name", name)), "ParameterNotFound");
  }

  /** Without {@code Overwrite}, AWS refuses to replace a value. */
  public void create(String value) {
    put(value, Map.of());
  }

  /**
   * Stores a new version.
   *
   * @param key the KMS key. Without one, AWS uses the account's default key, also in place of an
   *     earlier key
   */
  public void replace(String value, Optional<String> key) {
    Map<String, Object> options = new HashMap<>(Map.of("Overwrite", true));
    key.ifPresent(it -> options.put("KeyId", it));
    put(value, options);
  }

  /** Returns the KMS key that encrypts it. */
  public Optional<String> key() {
    Map<String, ?> filter = Map.of("Key", "Name", "Option", "Equals", "Values", List.of(name));
    Map<String, ?> request = Map.of("ParameterFilters", List.of(filter));
    return aws
        .jsonList("ssm", "AmazonSSM.DescribeParameters", request, "Parameters", "NextToken")
        .stream()
        .map(it -> Json.textAt(it, "", "KeyId"))
        .filter(it -> !it.isEmpty())
        .findFirst();
  }

  public void delete() {
    call("DeleteParameters", Map.of("Names", List.of(name)));
  }

  private void put(String value, Map<String, ?> options) {
    Map<String, Object> request = new HashMap<>(options);
    request.putAll(Map.of("Name", name, "Type", "SecureString", "Value", value));
    try {
      call("PutParameter", request);
    } catch (DependencyException failed) {
      // AWS can quote a value that it refuses.
      throw new DependencyException(
          failed.code(), String.valueOf(failed.getMessage()).replace(value, "…"));
    }
  }

  private void call(String operation, Map<String, ?> request) {
    var _ = aws.json("ssm", "1.1", "AmazonSSM." + operation, request);
  }
}
