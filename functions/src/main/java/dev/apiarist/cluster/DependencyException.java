package dev.apiarist.cluster;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A failed call to AWS or Docker. The message is the one that the remote service returned, if any,
 * and never contains a secret.
 */
public final class DependencyException extends RuntimeException {
  private final ErrorCode code;
  private final String awsCode;

  public DependencyException(ErrorCode code, String message) {
    this(code, message, null);
  }

  public DependencyException(ErrorCode code, String message, @Nullable Throwable cause) {
    this(code, "", message, cause);
  }

  private DependencyException(
      ErrorCode code, String awsCode, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.code = code;
    this.awsCode = awsCode;
  }

  /** Creates the exception for an error response of AWS. */
  public static DependencyException fromAws(ErrorCode code, String awsCode, String message) {
    return new DependencyException(code, awsCode, message, null);
  }

  /** Whether a failure, or one of its causes, is an error of AWS with one of these codes. */
  public static boolean isCausedBy(@Nullable Throwable failure, String... awsCodes) {
    return failure != null
        && ((failure instanceof DependencyException it && it.hasAwsCode(awsCodes))
            || isCausedBy(failure.getCause(), awsCodes));
  }

  /** Returns the result of a call, or nothing if AWS refuses it with this code or a subcode. */
  public static <T> Optional<T> unless(String awsCode, Supplier<T> call) {
    try {
      return Optional.of(call.get());
    } catch (DependencyException refused) {
      if (refused.hasAwsCode(awsCode) || refused.awsCode.startsWith(awsCode + ".")) {
        return Optional.empty();
      }
      throw refused;
    }
  }

  public ErrorCode code() {
    return code;
  }

  /** Returns AWS's error code, such as {@code ValidationError}; empty if AWS has sent none. */
  public String awsCode() {
    return awsCode;
  }

  public boolean hasAwsCode(String... codes) {
    return List.of(codes).contains(awsCode);
  }

  /**
   * Returns the reason of a failure that concerns one group, node or service, so that the others
   * can continue.
   *
   * @throws DependencyException this exception, if calls for the others will fail as well
   */
  public String reasonForOneSubject() {
    if (code.affectsAllCalls()) {
      throw this;
    }
    return reason();
  }

  public String reason() {
    return code + ": " + getMessage();
  }
}
