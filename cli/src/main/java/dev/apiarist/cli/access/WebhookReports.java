package dev.apiarist.cli.access;

import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks the webhook of a running cluster. */
final class WebhookReports implements ClusterReports {
  private final Supplier<WebhookClient> finder;
  private final Consumer<Map<String, @Nullable Object>> onStatus;
  private volatile WebhookClient webhook;

  WebhookReports(
      WebhookClient first,
      Supplier<WebhookClient> finder,
      Consumer<Map<String, @Nullable Object>> onStatus) {
    this.webhook = first;
    this.finder = finder;
    this.onStatus = onStatus;
  }

  /**
   * Asks for one report after the other, because the webhook answers few requests at once and
   * alerts need it too.
   *
   * @throws CommandException when the webhook does not return the status
   */
  @Override
  public Map<String, @Nullable Object> read() {
    return Json.object(
        "status", status(),
        "decisions", report(() -> Json.object("decisions", webhook.decisions(DECISIONS))),
        "plan", report(webhook::plan));
  }

  @Override
  public Map<String, @Nullable Object> first() {
    return Json.object("status", status());
  }

  @Override
  public List<@Nullable Object> decisions(String subject) {
    return webhook.decisions(DECISIONS, subject);
  }

  @Override
  public Map<String, @Nullable Object> runLog(String service) {
    return report(() -> webhook.runLog(service));
  }

  @Override
  public Map<String, @Nullable Object> status() {
    try {
      Map<String, @Nullable Object> status = webhook.status();
      onStatus.accept(status);
      return status;
    } catch (CommandException failed) {
      // Another machine may get the address of a local cloud that was removed.
      webhook.close();
      // The local cloud has another token after each start, and a cluster after a rotation.
      webhook = finder.get();
      throw failed;
    }
  }

  /** A report that the cluster cannot make is a problem to show. */
  private static Map<String, @Nullable Object> report(
      Supplier<Map<String, @Nullable Object>> report) {
    try {
      return report.get();
    } catch (CommandException failed) {
      return Json.object("status", "NOK", "message", failed.getMessage());
    }
  }
}
