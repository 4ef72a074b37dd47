package dev.apiarist.program;

import java.io.Serial;

/** Another program, such as Docker, has failed or has not answered. The message says why. */
public final class ProgramException extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  public ProgramException(String message) {
    super(message);
  }

  public ProgramException(String message, Throwable cause) {
    super(message, cause);
  }
}
