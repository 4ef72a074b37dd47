package dev.apiarist.cli.access;

import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.infra.config.InputFile;
import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.snapshot.GroupJson;
import dev.apiarist.snapshot.SnapshotReader;
import dev.apiarist.snapshot.SnapshotWriter;
import dev.apiarist.snapshot.UsageJson;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Takes snapshots, and reads them from files. */
public final class Snapshots {
  private Snapshots() {}

  /** Measures the use of a swarm that Apiarist does not run. */
  @FunctionalInterface
  public interface UsageSource {
    UsageSource NONE = (_, _) -> Usage.NONE;

    Usage read(SwarmState swarm, Instant now);
  }

  /** Takes a snapshot of a running cluster, with one line for each node, service and task. */
  public static String take(WebhookClient webhook) {
    return webhook.snapshot().entrySet().stream()
        .map(member -> Json.write(member.getKey()) + ":" + lines(member.getValue()))
        .collect(Collectors.joining(",\n", "{", "}\n"));
  }

  /**
   * Takes a snapshot of a swarm, with one line for each node, service and task.
   *
   * @throws CommandException with the message of the docker command
   */
  public static String take(SwarmClient managers, UsageSource usage, Instant now) {
    SnapshotWriter writer = new SnapshotWriter(Long.MAX_VALUE);
    return write(writer, managers.history(writer::reset), usage, now);
  }

  /** Completes a snapshot whose writer has received the swarm. */
  static String write(SnapshotWriter writer, SwarmState swarm, UsageSource source, Instant now) {
    Map<String, String> others = new LinkedHashMap<>();
    others.put("takenAt", Json.write(now.toString()));
    others.put("groups", GroupJson.writeAll(InferredGroups.of(swarm)));
    others.put("policy", "{}");
    Usage usage = source.read(swarm, now);
    if (!usage.equals(Usage.NONE)) {
      others.put("usage", UsageJson.write(usage));
    }
    return writer.build(others).orElseThrow() + "\n";
  }

  private static String lines(@Nullable Object value) {
    return value instanceof List<?> list
        ? list.stream()
            .map(element -> "\n" + Json.write(element))
            .collect(Collectors.joining(",", "[", "]"))
        : Json.write(value);
  }

  /** Parses a snapshot. */
  public static ClusterSnapshot parse(String text) {
    return SnapshotReader.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
  }

  /** Reads a snapshot, or says what is wrong with the file. */
  public static <T> T read(Path file, Function<InputStream, T> reader) {
    if (Files.isDirectory(file)) {
      throw new CommandException(file + " is a folder, not a snapshot");
    }
    try (InputStream in = new BufferedInputStream(InputFile.SNAPSHOT_FILE.open(file), 1 << 16)) {
      return reader.apply(in);
    } catch (NoSuchFileException missing) {
      throw new CommandException("there is no snapshot " + file, missing);
    } catch (IOException unreadable) {
      @Nullable String why = unreadable.getMessage();
      throw new CommandException("cannot read the snapshot " + file + ": " + why, unreadable);
    } catch (JsonException malformed) {
      throw new CommandException(malformed.explain(file.toString()), malformed);
    } catch (IllegalArgumentException wrong) {
      throw new CommandException(file + ": " + wrong.getMessage(), wrong);
    }
  }
}
