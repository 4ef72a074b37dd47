package dev.apiarist.aws;

import dev.apiarist.cluster.port.ParameterStore;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import software.amazon.awssdk.services.ssm.model.ParameterType;
import software.amazon.awssdk.services.ssm.model.PutParameterRequest;

/**
 * Reads and writes parameters under one prefix in Systems Manager's Parameter Store.
 *
 * @param prefix such as {@code /apiarist/demo}, without a slash at its end
 * @param secretsKey the ARN of the KMS key for secrets; empty means AWS's own key for Parameter
 *     Store, which everyone with access to the parameters can use
 */
record SsmParameterStore(SdkClients sdk, String prefix, Optional<String> secretsKey)
    implements ParameterStore {
  /** Parameter Store accepts at most ten names in one request. */
  private static final int BATCH = 10;

  @Override
  public Map<String, String> get(Collection<String> names) {
    Map<String, String> values = new LinkedHashMap<>();
    inBatches(
        names,
        batch ->
            AwsError.call(
                    "ssm GetParameters",
                    () -> sdk.ssm().getParameters(it -> it.names(batch).withDecryption(true)))
                .parameters()
                .forEach(it -> values.put(it.name().substring(prefix.length() + 1), it.value())));
    return values;
  }

  @Override
  public void put(String name, String value) {
    write(request(name, value).type(ParameterType.STRING));
  }

  @Override
  public void putSecret(String name, String value) {
    write(request(name, value).type(ParameterType.SECURE_STRING).keyId(secretsKey.orElse(null)));
  }

  @Override
  public void delete(Collection<String> names) {
    inBatches(
        names,
        batch ->
            AwsError.call(
                "ssm DeleteParameters", () -> sdk.ssm().deleteParameters(it -> it.names(batch))));
  }

  private PutParameterRequest.Builder request(String name, String value) {
    return PutParameterRequest.builder().name(full(name)).value(value).overwrite(true);
  }

  private String full(String name) {
    return prefix + "/" + name;
  }

  private void write(PutParameterRequest.Builder parameter) {
    PutParameterRequest request = parameter.build();
    AwsError.call("ssm PutParameter", () -> sdk.ssm().putParameter(request));
  }

  private void inBatches(Collection<String> names, Consumer<List<String>> action) {
    names.stream().distinct().map(this::full).gather(Gatherers.windowFixed(BATCH)).forEach(action);
  }
}
