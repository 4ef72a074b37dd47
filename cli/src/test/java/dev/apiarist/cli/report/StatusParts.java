package dev.apiarist.cli.report;

import static dev.apiarist.cli.report.StatusText.names;

import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Single parts of the status's text, with the names of its own nodes. */
public final class StatusParts {
  private StatusParts() {}

  public static String summary(Map<String, @Nullable Object> status) {
    return StatusText.summary(status, names(status));
  }

  public static String problems(Map<String, @Nullable Object> status) {
    return StatusText.problems(status, names(status));
  }

  public static String groups(Map<String, @Nullable Object> status) {
    return StatusText.groups(status, names(status));
  }

  static String hooks(Map<String, @Nullable Object> status) {
    return StatusText.hooks(status, names(status));
  }

  static String missingReserves(Map<String, @Nullable Object> status) {
    return StatusNotes.missingReserves(status, names(status));
  }

  static String nodes(
      Map<String, @Nullable Object> status, String machine, UnaryOperator<String> machineOf) {
    return StatusText.nodes(status, names(status), machine, machineOf);
  }
}
