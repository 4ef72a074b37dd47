package dev.apiarist.request;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The result of a {@link ScaleRequest}, for the response and the journal.
 *
 * @param message one sentence for people; the same as Docker Scaler's where it has one
 * @param size nodes or replicas before and after; empty if unknown
 * @param failure the error code of AWS or Docker, if it failed
 * @param mistake what the sender must correct, although some of its request was carried out
 */
public record ScaleResult(
    Kind kind,
    String message,
    Optional<Size> size,
    Optional<ErrorCode> failure,
    String service,
    Optional<String> mistake) {
  public ScaleResult(
      Kind kind, String message, Optional<Size> size, Optional<ErrorCode> failure, String service) {
    this(kind, message, size, failure, service, Optional.empty());
  }

  public record Size(int from, int to) {}

  /** The kinds of results, each with the HTTP status of the response. */
  public enum Kind {
    CHANGED(200),
    /** A bound is reached, the step is zero, or the request was handled before. */
    UNCHANGED(200),
    /** The request requires no change, or is too old. */
    IGNORED(200),
    INVALID(400),
    FORBIDDEN(403),
    UNKNOWN(404),
    /** The request is valid, but not possible in the current state. */
    REFUSED(409),
    /** The request is valid, but waiting does not make it possible. */
    IMPOSSIBLE(409),
    /** The service has no replicas to change. */
    UNSUPPORTED(500),
    FAILED(500);

    private final int status;

    Kind(int status) {
      this.status = status;
    }
  }

  public static ScaleResult of(Kind kind, String message) {
    return new ScaleResult(kind, message, Optional.empty(), Optional.empty(), "");
  }

  public static ScaleResult changed(int from, int to, String message) {
    return new ScaleResult(
        Kind.CHANGED, message, Optional.of(new Size(from, to)), Optional.empty(), "");
  }

  public static ScaleResult failed(ErrorCode code, String message) {
    return new ScaleResult(Kind.FAILED, message, Optional.empty(), Optional.of(code), "");
  }

  public static ScaleResult failed(String what, DependencyException failure) {
    return failed(failure.code(), what + failure.getMessage());
  }

  /** Adds the service that the request was about. */
  public ScaleResult withService(String scaled, OptionalInt replicas) {
    Optional<Size> unchanged =
        replicas.isPresent()
            ? Optional.of(new Size(replicas.getAsInt(), replicas.getAsInt()))
            : Optional.empty();
    return new ScaleResult(kind, message, size.or(() -> unchanged), failure, scaled, mistake);
  }

  /** Adds a sentence to the message. */
  ScaleResult and(String sentence) {
    return new ScaleResult(kind, message + ". " + sentence, size, failure, service, mistake);
  }

  /** Adds a sentence that says what the sender must correct. */
  ScaleResult withMistake(String sentence) {
    return new ScaleResult(
        kind,
        and(sentence).message,
        size,
        failure,
        service,
        mistake.or(() -> Optional.of(sentence)));
  }

  public boolean changed() {
    return kind == Kind.CHANGED;
  }

  public int status() {
    return kind.status;
  }

  /** Somebody may grant missing permissions. Until then the event raises an alarm. */
  public boolean isRetryable() {
    return failure
        .filter(code -> code.isRetryable() || code == ErrorCode.ACCESS_DENIED)
        .isPresent();
  }
}
