package dev.apiarist.local.aws;

import dev.apiarist.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Records the resources of a stack and the calls to its account, for the programs in {@code
 * judges/}. Each account has its own file, with one JSON object in each line.
 *
 * <p>The file starts with the first resource, because calls cannot be judged without the stack's
 * policies. It contains the stack's secrets, so only tests write it.
 */
public final class CallLog {
  private static final String SETTINGS = "call-log.properties";

  private final Optional<Path> folder;
  private @Nullable Path file;

  CallLog(Optional<Path> folder) {
    this.folder = folder;
  }

  /**
   * Creates a log in the folder that {@value #SETTINGS} names. Only the class path of tests has
   * that resource. Without it, the log records nothing.
   */
  public static CallLog fromClassPath() {
    try (InputStream resource = CallLog.class.getResourceAsStream(SETTINGS)) {
      Properties settings = new Properties();
      if (resource != null) {
        settings.load(resource);
      }
      return new CallLog(Optional.ofNullable(settings.getProperty("folder")).map(Path::of));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /**
   * Records a resource of the stack.
   *
   * @param ref the value of {@code Ref}
   * @param properties with all references resolved
   */
  public synchronized void resource(
      String type, String ref, Map<String, @Nullable Object> properties) {
    if (file == null && folder.isPresent()) {
      try {
        // By this name, a suite of tests removes the files of its last run.
        String prefix = System.getProperty("apiarist.suite", "test") + ".";
        file = Files.createTempFile(Files.createDirectories(folder.get()), prefix, ".jsonl");
      } catch (IOException unwritable) {
        throw new UncheckedIOException(unwritable);
      }
    }
    append(Json.object("kind", "resource", "type", type, "ref", ref, "properties", properties));
  }

  /** Records a permission that a service has checked, such as the use of a KMS key. */
  public void permission(
      AwsCaller caller, String action, String resource, Map<String, List<String>> keys) {
    append(
        Json.object(
            "kind",
            "permission",
            "caller",
            caller.arn(),
            "action",
            action,
            "resource",
            resource,
            "keys",
            keys));
  }

  /** Records a signed request and its answer, as they were sent. */
  public void call(AwsCaller caller, String service, HttpCall call, HttpAnswer answer) {
    call(caller.arn(), service, call, call.text(), answer.status(), answer.body().text());
  }

  /**
   * Records the use of a presigned URL of S3, without the content of objects. Its signer appears in
   * the {@link #permission} that S3 has checked.
   */
  void presignedCall(HttpCall call, HttpAnswer answer) {
    boolean xml = List.of("application/xml").equals(answer.headers().get("Content-Type"));
    call("", "s3", call, "", answer.status(), xml ? answer.body().text() : "");
  }

  private void call(
      String caller, String service, HttpCall call, String body, int status, String answer) {
    append(
        Json.object(
            "kind",
            "call",
            "caller",
            caller,
            "service",
            service,
            "method",
            call.method(),
            "path",
            call.path(),
            "contentType",
            call.header("content-type").orElse(""),
            "target",
            call.header("x-amz-target").orElse(""),
            "query",
            call.rawQuery(),
            "body",
            body,
            "status",
            status,
            "answer",
            answer));
  }

  private synchronized void append(Map<String, ?> entry) {
    if (file == null) {
      return;
    }
    try {
      Files.writeString(file, Json.write(entry) + "\n", StandardOpenOption.APPEND);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }
}
