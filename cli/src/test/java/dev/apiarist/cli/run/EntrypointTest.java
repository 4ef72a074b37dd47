package dev.apiarist.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EntrypointTest {
  private static Entrypoint of(String config, String... words) {
    Object container =
        Map.of(
            "Image",
            "web",
            "Command",
            List.of(words),
            "Configs",
            List.of(Map.of("File", Map.of("Name", config))));
    return new Entrypoint(
        new Spec(Json.object("Name", "web", "TaskTemplate", Map.of("ContainerSpec", container))));
  }

  @Test
  void findsTheStartScriptOfAWorkerBehindItsWrapper() {
    Entrypoint worker =
        of("start.sh", "sh", "-c", "…", "apiarist-first-signal", "bash", "/start.sh", "java");

    assertThat(worker.words()).containsExactly("bash", "/start.sh", "java");
    assertThat(worker.startScript()).containsExactly("bash", "/start.sh");
  }

  @Test
  void leavesOutTheWrapperThatAReleaseWrites() {
    List<String> command = ScriptWrapper.wrap(ScriptWrapper.nameOf("new"), "…", List.of("work"));

    assertThat(command).containsExactly("sh", "-c", "…", "apiarist-new", "work");
    assertThat(of("start.sh", command.toArray(String[]::new)).words()).containsExactly("work");
  }

  @Test
  void aScriptOfTheImageIsNoStartScript() {
    assertThat(of("/app.yml", "/start.sh", "/app.yml").startScript()).isEmpty();
  }
}
