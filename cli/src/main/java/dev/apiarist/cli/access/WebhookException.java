package dev.apiarist.cli.access;

/** The webhook, or a proxy before it, has answered with an error status. */
final class WebhookException extends CommandException {
  private static final long serialVersionUID = 1L;

  private final int status;

  WebhookException(int status, String message) {
    super(message);
    this.status = status;
  }

  /** Whether the user may not ask, which says nothing about the cluster's health. */
  boolean isDenial() {
    return status == 401 || status == 403 || status == 407;
  }

  boolean isTooLarge() {
    return status == 413;
  }
}
