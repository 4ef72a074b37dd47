package dev.apiarist.controller.job;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.json.Json;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Journal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The last lines of a job's last failed run. They may contain secrets, so they belong in no
 * decision, log or snapshot.
 *
 * @param at when the run was started
 * @param missing why there are no lines; empty if there are some
 */
public record RunLog(Instant at, List<String> lines, String missing) {
  static final Duration RETENTION = Journal.RETENTION;
  static final int MAX_LINES = 40;
  private static final int MAX_LINE_LENGTH = 1000;
  private static final int MAX_LENGTH = 8000;
  private static final Pattern COLOURS = Pattern.compile("\\e\\[[0-9;?]{0,40}[A-Za-z]");

  /** Characters that hide or reorder text, and halves of a character. */
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}\\p{Cs}]");

  private static final Kind<RunLog> RUN_LOG =
      Kind.of(
          "RUN_LOG",
          RETENTION,
          tree ->
              new RunLog(
                  Instant.parse(Json.textAt(tree, "", "at")),
                  Json.textsAt(tree, "lines"),
                  Json.textAt(tree, "", "missing")),
          RunLog::tree);

  /** Keeps the end of a container's output, without anything that could control a terminal. */
  static RunLog of(Instant at, String output) {
    List<String> lines = new ArrayList<>();
    int length = 0;
    for (String written : output.stripTrailing().lines().toList().reversed()) {
      String cut = Excerpt.of(COLOURS.matcher(written).replaceAll(""), MAX_LINE_LENGTH);
      String line = Excerpt.printable(INVISIBLE.matcher(cut).replaceAll(""));
      length += line.length();
      if (length > MAX_LENGTH || lines.size() == MAX_LINES) {
        break;
      }
      lines.addFirst(line);
    }
    return new RunLog(at, lines, lines.isEmpty() ? "Docker has no output of it" : "");
  }

  public static Optional<RunLog> read(ControllerMemory memory, ServiceId job) {
    return memory.get(kind(job), job.value());
  }

  void store(ControllerMemory memory, ServiceId job) {
    memory.renew(kind(job), job.value(), this);
  }

  static void forget(ControllerMemory memory, ServiceId job) {
    memory.forget(kind(job), job.value());
  }

  /** Each job has a list of its own, so that no other read includes its lines. */
  private static Kind<RunLog> kind(ServiceId job) {
    return RUN_LOG.in("run-log#" + job.value());
  }

  public Map<String, @Nullable Object> tree() {
    return Json.object("at", at.toString(), "lines", lines, "missing", missing);
  }

  @Override
  public String toString() {
    return "RunLog[lines hidden]";
  }
}
