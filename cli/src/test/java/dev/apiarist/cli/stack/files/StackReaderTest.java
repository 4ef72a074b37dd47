package dev.apiarist.cli.stack.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the real {@code docker} command, which needs no engine here. */
@Tag("slow") // It needs the docker command.
class StackReaderTest {
  private final StubEngine engine = new StubEngine();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  @TempDir private Path folder;

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private List<WantedService> read(String yaml, Path... envFiles) throws IOException {
    Terminal out = new Terminal(new PrintStream(output, true, UTF_8), InstantSource.system());
    StackReader reader =
        new StackReader(
            List.of(new StackFile(write("stack.yml", yaml).toString())),
            Variables.read(List.of(envFiles)),
            List.of("--resolve-image=never"),
            new AwsSecrets(Map.of(), ""),
            true,
            out::line);
    return List.copyOf(reader.read(engine.swarm("s")).services().values());
  }

  private List<String> environment(String entries, Path... envFiles) throws IOException {
    Spec web =
        read("services:\n  web:\n    image: web\n    environment:\n" + entries.indent(6), envFiles)
            .getFirst()
            .spec();
    return Json.textsAt(web.json(), "TaskTemplate", "ContainerSpec", "Env");
  }

  @Test
  void aDryRunWritesNothingAndAsksForEachNetworkOnce() throws IOException {
    engine.on("/networks/s_default", "{'Id':'n1'}");
    write("value", "hunter2");

    List<WantedService> services =
        read(
            """
        services:
          db: {image: db, secrets: [db]}
          web: {image: web, configs: [site], depends_on: [db]}
        secrets: {db: {file: value}}
        configs: {site: {file: value}}
        """);

    assertThat(services).map(WantedService::dependsOn).containsExactly(Set.of(), Set.of("s_db"));
    assertThat(services).allMatch(it -> Json.write(it.spec().json()).contains("\"n1\""));
    assertThat(engine.requests)
        .containsOnlyOnce("GET /networks/s_default")
        .allMatch(it -> it.startsWith("GET"));
    assertThat(output.toString(UTF_8))
        .contains("the secret s_db-", "the config s_site-")
        .hasLineCount(2);
  }

  @Test
  void prefersTheShellAndThenTheLastFile() throws IOException {
    assertThat(
            environment(
                "A: $SHOP_A$SHOP_B\nP: $PATH",
                write(".env", "SHOP_A=1\nSHOP_B=1\nPATH=x"),
                write("later", "SHOP_B=2")))
        .containsExactly("A=12", "P=" + System.getenv("PATH"));
    assertThat(output.toString(UTF_8)).isEmpty();
  }

  @Test
  void keepsLineSeparatorsInValues() throws IOException {
    assertThat(environment("A: \"a\\Lb\\L\"\nB: \"a\\nb\\L\"\nC: c"))
        .map(it -> it.replaceAll("\\p{Zl}", "|"))
        .containsExactly("A=a|b|", "B=a\nb|", "C=c");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "services:|\tweb:|\t\timage: a; 2: it is indented with a tab",
        "services:|  web:|    image:\u00a0a; 3: it has a no-break space",
        "```yaml|services: {}|```; 1: it is the fence",
        "''; 1: the file is empty",
        "services: {}|name: shop; 2: only Docker Compose",
        "services:|  a:|    depends_on:|      - b|  b:|    depends_on:|      c: {}; 6: depends_on must",
        "services:|  a:|    command: */5 * * * *; 3: a value that begins with *"
      })
  void namesTheFileTheLineAndTheCause(String yaml, String hint) {
    assertThatThrownBy(() -> read(yaml.replace('|', '\n')))
        .message()
        .contains("stack.yml, line " + hint)
        .hasLineCount(2);
  }
}
