package dev.apiarist.local.aws;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An AWS service behind the local endpoint. */
public interface AwsService {
  /** The service's name in a SigV4 credential scope, such as {@code sqs}. */
  String signingName();

  /** The prefix of the service's IAM actions, such as {@code sqs} in {@code sqs:SendMessage}. */
  default String permissionPrefix() {
    return signingName();
  }

  /** The name of the IAM action for a request of a REST API, whose method and path select it. */
  default Optional<String> restAction(HttpCall call) {
    return Optional.empty();
  }

  /**
   * The values of the service's IAM condition keys for a request, such as {@code
   * dynamodb:LeadingKeys}.
   */
  default Map<String, List<String>> conditionKeys(AwsRequest request) {
    return Map.of();
  }

  /**
   * Handles a request.
   *
   * @throws AwsException with the service's error, or {@link AwsException#unsupported} for an
   *     unknown operation or parameter
   */
  AwsResponse handle(AwsRequest request);

  /** Stands in front of another service, under its name and with its permissions. */
  interface Wrapper extends AwsService {
    AwsService service();

    @Override
    default String signingName() {
      return service().signingName();
    }

    @Override
    default String permissionPrefix() {
      return service().permissionPrefix();
    }

    @Override
    default Optional<String> restAction(HttpCall call) {
      return service().restAction(call);
    }

    @Override
    default Map<String, List<String>> conditionKeys(AwsRequest request) {
      return service().conditionKeys(request);
    }
  }
}
