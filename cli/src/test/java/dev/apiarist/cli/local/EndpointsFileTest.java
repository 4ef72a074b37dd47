package dev.apiarist.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EndpointsFileTest {
  private static final String LAUNCHER = "../apiarist";

  @TempDir private Path folder;
  private Path file;

  @BeforeEach
  void write() {
    Checkout checkout = new Checkout(folder);
    file = checkout.environmentFile();
    EndpointsFile local =
        new EndpointsFile(
            "http://aws",
            "local",
            "secret",
            "http://webhook",
            "it's secret",
            "for alerts",
            "registry",
            List.of(new EndpointsFile.Manager("i-1", "tcp://10.0.0.1:2376", "/certificates")),
            "stack",
            "http://127.0.0.1:40080",
            Map.of(80, 40080, 53, 40053));
    local.write(checkout);
    assertThat(EndpointsFile.read(checkout)).contains(local);
  }

  @Test
  void keepsSpecialCharactersWhenAShellReadsIt() {
    String script =
        ". \"$1\"; printf '%s\\n' \"$WEBHOOK_TOKEN\" \"$ALERT_TOKEN\""
            + " \"$AWS_DEFAULT_REGION\" \"$AWS_REGION\"";
    List<String> shell = List.of("sh", "-c", script, "sh", file.toString());

    assertThat(Command.run(Wait.QUICK.limit(), Map.of(), shell).output().lines())
        .containsExactly("it's secret", "for alerts", EndpointsFile.REGION, EndpointsFile.REGION);
  }

  /** Variables that stay set would point other AWS and Docker tools at the local cloud. */
  @Test
  void hasItsDockerAndAwsVariablesUnsetByTheLauncher() throws IOException {
    String launcher = Files.readString(Path.of(LAUNCHER));
    String takenBack = launcher.substring(launcher.indexOf("leave_the_swarm() {"));
    TreeSet<String> exported = new TreeSet<>();
    Matcher names =
        Pattern.compile("export ((?:DOCKER|AWS)_\\w+)=").matcher(Files.readString(file));
    while (names.find()) {
      exported.add(names.group(1));
    }

    assertThat(exported)
        .hasSize(8)
        .allSatisfy(
            name ->
                assertThat(takenBack.substring(0, takenBack.indexOf("\n}\n")))
                    .containsPattern("unset .*\\b" + name + "\\b"));
  }
}
