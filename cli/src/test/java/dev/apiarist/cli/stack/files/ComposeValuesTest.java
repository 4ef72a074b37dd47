package dev.apiarist.cli.stack.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Services get the values of Compose's specification from the real {@code docker} command. */
@Tag("slow") // It needs the docker command.
class ComposeValuesTest {
  private static final String WEB = "services:\n  web:\n    image: web\n";

  private final StubEngine engine = new StubEngine();
  private final List<Path> envFiles = new ArrayList<>();
  private final Map<String, String> fixed = new HashMap<>();
  @TempDir private Path folder;

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private WantedStack read(String... texts) throws IOException {
    List<StackFile> files = new ArrayList<>();
    for (String text : texts) {
      files.add(new StackFile(write("stack" + files.size() + ".yml", text).toString()));
    }
    return new StackReader(
            files,
            Variables.read(envFiles).with(fixed),
            List.of("--resolve-image=never"),
            new AwsSecrets(Map.of(), ""),
            true,
            _ -> {})
        .read(engine.swarm("s"));
  }

  private static List<String> textsOfWeb(WantedStack stack, String key) {
    Spec web = stack.services().values().iterator().next().spec();
    return Json.textsAt(web.json(), "TaskTemplate", "ContainerSpec", key);
  }

  private void runWeb(String key, String... texts) {
    String container = Json.write(Map.of("Image", "web", key, List.of(texts)));
    engine.on(
        "/services",
        "[{'ID':'w','Spec':{'Name':'s_web','Mode':{'Replicated':{}},'TaskTemplate':{'ContainerSpec':%s}}}]"
            .formatted(container));
  }

  @Test
  void readsEachFormOfTheSpecification() throws IOException {
    envFiles.add(write("values", "V_SET=one\nV_EMPTY=\nV_URL=http://${V_SET}/"));
    String yaml =
        """
        # 🐝 is one code point, but two characters.
        x-shared: &shared ${V_SET:?see the set-up guide}
        services:
          web:
            image: web
            environment:
              A: *shared
              B: ${V_SET:-${V_UNSET}}
              C: "${V_UNSET:-${V_EMPTY:-$V_SET}}" # comment
              D: $V_SET-jobs
              E: ${V_SET:+yes}${V_EMPTY:+no}${V_EMPTY+too}
              F: |
                5$ for $$V_SET
                ${V_UNSET-a:-b}

              G: '${V_UNSET:-{"a": 1}}'
              H: $V_URL
            deploy: {replicas: "${V_UNSET:-${V_OTHER:-3}}"}
        """;

    for (String text : List.of(yaml, yaml.replace("\n", "\r\n"))) {
      WantedStack stack = read(text);
      assertThat(textsOfWeb(stack, "Env"))
          .containsExactly(
              "A=one",
              "B=one",
              "C=one",
              "D=one-jobs",
              "E=yestoo",
              "F=5$ for $V_SET\na:-b\n",
              "G={\"a\": 1}",
              "H=http://one/");
      assertThat(stack.services().values())
          .allMatch(it -> it.spec().service().replicas().orElse(0) == 3);
    }
  }

  @Test
  void aFileGivesTheSameValuesInBothWays() throws IOException {
    envFiles.add(write("app.env", "export V_PASSWORD=\"example\" # note\nV_HASH='$2a$10$abc'\n"));
    write("page", "a path stays relative to the first file");
    String first = WEB + "    configs: [page]\nconfigs: {page: {file: ./page}}";
    String second =
        WEB + "    env_file: [app.env]\n    environment: [SAME=$V_PASSWORD, V_HASH=own]";

    assertThat(textsOfWeb(read(first, second), "Env"))
        .containsExactly("SAME=example", "V_HASH=own", "V_PASSWORD=example");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          environment: ["A=${V_KEY:?see the set-up guide}"] | line 4: required variable V_KEY is missing a value: see the set-up guide
          environment: ["A=${V_KEY:?}${PATH}"]              | line 4: required variable V_KEY
          environment: ["A=${V_KEY}"]                       | line 4: the variable V_KEY is not set. If it may be empty, write ${V_KEY:-}
          environment: ["A=${V_A:-${V_KEY}}"]               | ${V_KEY:-}
          environment: ["A=${V_KEY"]                        | line 4: ${ must begin a variable
          deploy: {replicas: $V_COUNT}                      | ${V_COUNT:-}
          ports: ["${V_HOST:-127.0.0.1}:81:80"]             | line 4: Swarm ignores the address in 127.0.0.1:81:80
          network_mode: none                                | line 4: Swarm ignores network_mode
          env_file: dollar.env                              | dollar.env, line 2: a $ begins a variable that is not set. To keep the $, write B=
          env_file: [host.env, url.env]                     | its env_file uses V_HOST
          env_file: lines.env                               | lines.env, line 1: env_file cannot pass a value with several lines
          deploy: {labels: {apiarist.serviceDomain: ""}}    | would answer for every host
          deploy: {labels: [apiarist.serviceDomain.1=$V_EMPTY]} | apiarist.serviceDomain.1 is empty
          """)
  void refusesANewServiceBeforeAnyWrite(String line, String message) throws IOException {
    envFiles.add(write("values", "V_EMPTY="));
    write("dollar.env", "A=1\nB=pa$hunter2");
    write("host.env", "V_HOST=db.prod");
    write("url.env", "URL=postgres://${V_HOST:-localhost}/shop");
    write("lines.env", "KEY=\"a\\nhunter2\"");

    assertThatThrownBy(() -> read(WEB + "    " + line))
        .hasMessageContaining(message)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void acceptsWhatIsDeclaredOrUnused() throws IOException {
    fixed.put("HOSTS", "");
    envFiles.add(write("values", "V_UNUSED=pa$word"));

    assertThat(
            read("""
                x-base: &base {image: web, user: $V_OVERRIDDEN} # $V_COMMENT
                services:
                  web:
                    <<: *base
                    user: root
                    ports: ["81:80", "0.0.0.0:82:80"]
                    environment: [V_PASSED, "A=${V_A:-}$$V_B", "B=${PATH:-$V_C}"]
                    deploy:
                      labels: {apiarist.serviceDomain: "${V_A:-}", apiarist.serviceDomain.1: $HOSTS}
                volumes: {unused: {name: x$V_D}}
                """)
                .doubts())
        .isEmpty();
  }

  @Test
  void leavesTheDoubtsAboutARunningServiceToThePlan() throws IOException {
    runWeb("Env", "A=");

    assertThat(read(WEB + "    volumes: [data:/d]\nvolumes: {data: {name: d$V_KEY}}").doubts())
        .map(Failure::text)
        .singleElement()
        .asString()
        .contains("s_web: ", "line 5: the variable V_KEY is not set");
  }

  @Test
  void findsUnsetVariablesInAFileThatOnlyDockerAccepts() {
    assertThatThrownBy(() -> read(WEB + "    user: $V_KEY # $V_NOTE\n    command: [cat, -]\n---\n"))
        .hasMessageContaining("line 4: the variable V_KEY")
        .hasMessageNotContaining("V_NOTE");
  }

  @Test
  void asksWhetherAnUnreadFileCounts() throws IOException {
    Path unread = write(".env", "V_PASSWORD=real\nV_SAME=same");
    String yaml = WEB + "    environment: [\"A=${V_PASSWORD:-changeme}\"]";

    assertThatThrownBy(() -> read(yaml)).hasMessageContaining("Add --env-file " + unread);
    assertThatThrownBy(() -> read(WEB + "    environment: [V_PASSWORD]"))
        .hasMessageContaining("Add --env-file " + unread);
    assertThat(read(WEB + "    user: ${V_SAME:-same}").doubts()).isEmpty();
    envFiles.add(Path.of("/dev/null"));
    assertThat(textsOfWeb(read(yaml), "Env")).containsExactly("A=changeme");
  }

  @Test
  void keepsAPasswordThatRunsWithItsQuotes() throws IOException {
    runWeb("Env", "PASSWORD=\"hunter2\"");
    String yaml = WEB + "    env_file: app.env\n";
    write("app.env", "PASSWORD=\"hunter2\"");

    for (String text : List.of(yaml, yaml + "    user: ${PATH:+docker-refuses-this}")) {
      assertThatThrownBy(() -> read(text))
          .hasMessageContaining("s_web: its value of PASSWORD would change")
          .hasMessageNotContaining("hunter2");
    }
    write("app.env", "PASSWORD='\"hunter2\"'");
    assertThat(textsOfWeb(read(yaml), "Env")).containsExactly("PASSWORD=\"hunter2\"");
    write("app.env", "PASSWORD=hunter2");
    assertThat(textsOfWeb(read(yaml), "Env")).containsExactly("PASSWORD=hunter2");
  }

  @Test
  void changesNoOtherMisreadValueUnasked() throws IOException {
    envFiles.add(write("values", "V_SET=one\nV_PASSWORD=pa$$word"));

    runWeb("Args", "one}");
    String nested = WEB + "    command: ${V_SET:-${V_OTHER}}";
    assertThatThrownBy(() -> read(nested)).hasMessageContaining("value of command would change");
    runWeb("Args", "one");
    assertThat(textsOfWeb(read(nested), "Args")).containsExactly("one");

    runWeb("Env", "A=pa$$word");
    assertThatThrownBy(() -> read(WEB + "    environment: [A=$V_PASSWORD]"))
        .hasMessageContaining("value of A would change");
  }

  @Test
  void namesTheLineEndsOfAScript() throws IOException {
    write("start.sh", "# starts\r\nexec \"$@\"\r\n");
    write("page", "a text\r\n");
    String yaml = WEB + "    configs: [own]\nconfigs: {own: {file: %s}}";

    assertThatThrownBy(() -> read(yaml.formatted("start.sh")))
        .hasMessageContainingAll("start.sh has Windows line ends (CRLF)", "eol=lf");
    assertThat(read(yaml.formatted("page")).doubts()).isEmpty();
  }
}
