package dev.apiarist.cli.release.needs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.FakeAws;
import dev.apiarist.cli.release.Outlines;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpCall;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The database of a project from version 0.6 knows only the passwords that its script stored. */
@Tag("slow")
class SavedPasswordsTest {
  private static final List<String> STORED = List.of("/shop/db-owner", "/shop/db-app");
  private static final String SERVICE = "services: {db: {image: db, secrets: [db_owner, db_app]}}";

  @Test
  void aReleaseFindsTheStoredPasswordsAndGeneratesNone() {
    String saved = SavedFormats.V6.text("init/shop/stack.yml");
    String sources = saved.substring(saved.indexOf("\nsecrets:"), saved.indexOf("\nconfigs:"));
    try (FakeAws server = new FakeAws()) {
      server.on("POST /", SavedPasswordsTest::answer);
      Secrets secrets =
          new Secrets(
              new AwsAccess(server.shell()),
              Outlines.of("shop", SERVICE + sources),
              List.of("db_owner", "db_app"),
              Optional::empty,
              "");

      assertThat(secrets.missing()).isEmpty();

      assertThat(server.calls())
          .allMatch(it -> it.header("x-amz-target").orElseThrow().endsWith(".GetParameter"))
          .map(SavedPasswordsTest::name)
          .containsExactlyInAnyOrderElementsOf(STORED);
    }
  }

  private static HttpAnswer answer(HttpCall call) {
    return STORED.contains(name(call))
        ? HttpAnswer.text(200, "application/json", "{}")
        : HttpAnswer.text(400, "application/json", "{\"__type\": \"ParameterNotFound\"}");
  }

  private static String name(HttpCall call) {
    return Json.textAt(Json.parse(call.text()), "", "Name");
  }
}
