package dev.apiarist.local.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallLogTest {
  private static final AwsCaller CALLER =
      new AwsCaller("000000000000", "arn:aws:sts::000000000000:assumed-role/node/i-1", "ASIA");
  private static final HttpCall CALL =
      new HttpCall(
          "POST",
          "/",
          "",
          Map.of("x-amz-target", "AmazonSQS.SendMessage", "authorization", "signature"),
          Bytes.utf8("{\n}"),
          "127.0.0.1");

  @TempDir private Path folder;

  @Test
  void writesOneLineForEachEntry() throws IOException {
    CallLog log = new CallLog(Optional.of(folder));

    log.resource("AWS::IAM::Role", "node", Json.object("Path", "/"));
    log.permission(CALLER, "kms:Decrypt", "key", Map.of());
    log.call(CALLER, "sqs", CALL, HttpAnswer.text(400, "text/plain", "no"));

    List<String> lines = Files.readAllLines(files().getFirst());
    assertThat(lines)
        .extracting(line -> Json.parseObject(line).get("kind"))
        .containsExactly("resource", "permission", "call");
    assertThat(Json.parseObject(lines.getLast()))
        .containsEntry("caller", CALLER.arn())
        .containsEntry("target", "AmazonSQS.SendMessage")
        .containsEntry("body", "{\n}")
        .containsEntry("answer", "no");
  }

  @Test
  void leavesOutTheContentOfObjects() throws IOException {
    CallLog log = new CallLog(Optional.of(folder));
    log.resource("AWS::S3::Bucket", "backups", Json.object());

    log.presignedCall(CALL, new HttpAnswer(200, Map.of(), Bytes.utf8("backup")));
    log.presignedCall(CALL, HttpAnswer.text(200, "application/xml", "<ListBucketResult/>"));

    assertThat(Files.readAllLines(files().getFirst()).stream().skip(1).map(Json::parseObject))
        .extracting("body", "answer")
        .containsExactly(tuple("", ""), tuple("", "<ListBucketResult/>"));
  }

  @Test
  void keepsAccountsApart() throws IOException {
    new CallLog(Optional.of(folder)).resource("AWS::IAM::Role", "node", Json.object());
    new CallLog(Optional.of(folder)).resource("AWS::IAM::Role", "node", Json.object());

    assertThat(files()).hasSize(2);
  }

  @Test
  void recordsNothingWithoutAStack() throws IOException {
    new CallLog(Optional.of(folder)).call(CALLER, "sqs", CALL, HttpAnswer.empty(200));

    assertThat(files()).isEmpty();
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }
}
