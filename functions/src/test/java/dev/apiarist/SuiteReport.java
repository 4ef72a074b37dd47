package dev.apiarist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Writes the results of a module's tests, for {@code dev/suites.sh} and {@code judges/reports.py}.
 * The property {@code apiarist.report} has the path of two files, without their endings.
 *
 * <ul>
 *   <li>{@code .tsv} has the columns kind, {@code CLASS$NESTED#METHOD}, milliseconds and reason.
 *       The kind is {@code passed}, {@code failed} or {@code skipped} for a result, and {@code
 *       class} for the time of a class. A complete report ends with the kind {@code end}.
 *   <li>{@code .failures} has each failure in full.
 * </ul>
 */
public final class SuiteReport implements TestExecutionListener {
  private final Optional<String> path;
  private final Map<UniqueId, Long> startNanos = new ConcurrentHashMap<>();

  /** For JUnit's service loader. Without the property, the listener writes nothing. */
  public SuiteReport() {
    this(Optional.ofNullable(System.getProperty("apiarist.report")));
  }

  SuiteReport(Optional<String> path) {
    this.path = path;
  }

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    append(".tsv", "");
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    startNanos.put(test.getUniqueIdObject(), System.nanoTime());
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    addRow("skipped", test, reason);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    switch (result.getStatus()) {
      case SUCCESSFUL -> {
        if (test.isTest()) {
          addRow("passed", test, "");
        }
      }
      case ABORTED ->
          addRow("skipped", test, result.getThrowable().map(Throwable::getMessage).orElse(""));
      case FAILED -> addFailure(test, result);
    }
    if (test.getUniqueIdObject().getLastSegment().getType().equals("class")) {
      addRow("class", test, "");
    }
  }

  @Override
  public void testPlanExecutionFinished(TestPlan plan) {
    append(".tsv", "end\t\t0\t\n");
  }

  private void addFailure(TestIdentifier test, TestExecutionResult result) {
    addRow("failed", test, "");
    StringWriter trace = new StringWriter();
    result.getThrowable().ifPresent(it -> it.printStackTrace(new PrintWriter(trace)));
    append(
        ".failures",
        "\nFAILED: %s\nTo repeat it: ./apiarist test '%s'\n%s\n"
            .formatted(test.getDisplayName(), name(test), trace));
  }

  private void addRow(String kind, TestIdentifier test, String reason) {
    long now = System.nanoTime();
    long millis = (now - startNanos.getOrDefault(test.getUniqueIdObject(), now)) / 1_000_000;
    String oneLine = reason.replaceAll("\\s+", " ");
    append(".tsv", String.join("\t", kind, name(test), Long.toString(millis), oneLine) + "\n");
  }

  /** Unlike a test's source, its ID names the class that runs it, also if that inherits it. */
  private static String name(TestIdentifier test) {
    StringBuilder name = new StringBuilder();
    for (UniqueId.Segment segment : test.getUniqueIdObject().getSegments()) {
      name.append(
          switch (segment.getType()) {
            case "class", "class-template" -> segment.getValue();
            case "nested-class", "nested-class-template" -> "$" + segment.getValue();
            case "method", "test-template", "test-factory" ->
                "#" + segment.getValue().replaceFirst("\\(.*", "").replaceFirst(".*#", "");
            default -> "";
          });
    }
    return name.toString();
  }

  private synchronized void append(String ending, String text) {
    if (path.isEmpty()) {
      return;
    }
    try {
      // Unlike Files.writeString, this accepts a message with half of a surrogate pair.
      Files.write(Path.of(path.get() + ending), text.getBytes(UTF_8), CREATE, APPEND);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }
}
