package dev.apiarist.notification;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Sends JSON to a URL that the cluster's owner has configured. */
@FunctionalInterface
public interface JsonHttpClient {
  /**
   * Sends JSON in one POST request. It is not retried, and redirects are not followed.
   *
   * @return the response, whatever its status
   * @throws DependencyException {@code CLOUD_UNAVAILABLE} when there is no response in time. The
   *     message contains only the host, because the rest of the URL may be secret
   */
  Reply post(URI url, String json, Map<String, String> headers);

  default Reply post(URI url, String json) {
    return post(url, json, Map.of());
  }

  /**
   * An HTTP response.
   *
   * @param retryAfter the {@code Retry-After} header, if it is a number of seconds
   * @param body the first 500 bytes
   */
  record Reply(int status, Optional<Duration> retryAfter, String body) {
    void requireSuccess() {
      if (status / 100 != 2) {
        throw new DependencyException(ErrorCode.REFUSED, "it answered HTTP " + status + " " + body);
      }
    }
  }
}
