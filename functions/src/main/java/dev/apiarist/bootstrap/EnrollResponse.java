package dev.apiarist.bootstrap;

import java.time.Duration;
import java.util.Map;

/**
 * A response to a booting instance.
 *
 * <p>An instance retries after 202 and 503, and stops after 400, 403 and 409. It retries a 403
 * without a {@code code} for two minutes, because a new IAM role may not have propagated yet.
 */
public sealed interface EnrollResponse {
  /**
   * The text that the instance asked for, such as its script. It can contain a secret URL.
   *
   * @param type the content type
   * @param headers say what the instance must do with the text
   */
  record Text(String type, Map<String, String> headers, String body) implements EnrollResponse {
    Text(String body) {
      this("text/plain", Map.of(), body);
    }

    @Override
    public String toString() {
      return "Text[" + type + ", body withheld]";
    }
  }

  /**
   * A call that the instance must send to its engine.
   *
   * @param body the JSON body for {@code POST /swarm/init} or {@code POST /swarm/join}; may contain
   *     a join token
   */
  record EngineCall(Action action, String body) implements EnrollResponse {
    @Override
    public String toString() {
      return "EngineCall[" + action + ", body withheld]";
    }
  }

  /** The report was accepted and, where possible, verified. */
  record Accepted() implements EnrollResponse {}

  /**
   * The request cannot be answered yet and must be sent again.
   *
   * @param after the time to wait, in whole seconds
   */
  record Wait(Duration after, String reason) implements EnrollResponse {}

  /**
   * A dependency such as AWS failed. The request must be sent again.
   *
   * @param code the stable name of the error
   */
  record Unavailable(Duration after, String code, String reason) implements EnrollResponse {}

  /** The request is refused. Sending it again does not help. */
  record Refused(Refusal refusal, String reason) implements EnrollResponse {}

  enum Action {
    INIT,
    JOIN
  }

  enum Refusal {
    MALFORMED(400),
    FOREIGN(403),
    /** The caller's IAM role does not match its group or does not allow this request. */
    WRONG_ROLE(403),
    /** The instance is terminating. */
    LEAVING(403),
    /** A tag is missing, or its value cannot become a label or an environment variable. */
    UNUSABLE_TAGS(409),
    /** EC2 refuses to create or attach the volume. */
    VOLUME_REFUSED(409);

    private final int status;

    Refusal(int status) {
      this.status = status;
    }

    public int status() {
      return status;
    }
  }
}
