package dev.apiarist.e2e.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CliProcess;
import dev.apiarist.cli.access.FakeAws;
import dev.apiarist.local.engine.NodeImage;
import dev.apiarist.local.engine.TestSwarm;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A swarm of one real engine, and the shell of a user who deploys the stack {@code shop} to it. */
abstract class StackShell {
  private static final String NODE = "i-0000000000000ab01";

  private final TestSwarm swarm = TestSwarm.of(NodeImage.TRIXIE);
  final FakeAws aws = new FakeAws();
  final Map<String, String> shell = new HashMap<>(aws.shell());
  @TempDir Path folder;

  @BeforeEach
  void startSwarm() throws IOException {
    shell.put("DOCKER_HOST", "tcp://" + swarm.init(NODE) + ":2376");
    shell.putAll(Map.of("DOCKER_TLS_VERIFY", "1", "DOCKER_CERT_PATH", folder.toString()));
    shell.put("AWS_EC2_METADATA_DISABLED", "true");
    Files.writeString(folder.resolve("ca.pem"), swarm.credentials().caCertificate());
    Files.writeString(folder.resolve("cert.pem"), swarm.credentials().certificate());
    Files.writeString(folder.resolve("key.pem"), swarm.credentials().key());
  }

  @AfterEach
  void stopSwarm() {
    aws.close();
    swarm.close();
  }

  String onNode(String script) {
    return swarm.on(NODE, script);
  }

  String docker(String arguments) {
    return onNode("docker " + arguments);
  }

  /** Returns what the service {@code load} has printed. */
  List<String> answers() {
    return docker("logs $(docker ps --quiet --filter name=shop_load)").lines().toList();
  }

  static String succeed(Command.Result result) {
    assertThat(result.status()).as(result.toString()).isZero();
    return result.output();
  }

  Command.Result deploy(String... options) {
    List<String> arguments = new ArrayList<>(List.of("deploy", "--resolve-image=never"));
    arguments.addAll(List.of("-c", "stack.yml"));
    arguments.addAll(List.of(options));
    return apiarist(arguments);
  }

  Command.Result apiarist(List<String> arguments) {
    return inShell("\"$@\" " + String.join(" ", arguments) + " shop");
  }

  /** Runs a script in the application's folder. Its arguments are {@code ./apiarist stack}. */
  Command.Result inShell(String script) {
    return inShell("stack", script);
  }

  Command.Result inShell(String subcommand, String script) {
    List<String> command = new ArrayList<>(List.of("sh", "-c", "cd \"$0\" && " + script));
    command.add(folder.toString());
    command.addAll(CliProcess.command(subcommand));
    Command.Result result = Command.run(Wait.ENGINES.limit(), shell, command);
    System.out.println(script + "\n" + result.output() + "\n" + result.error());
    assertThat(result.output() + result.error()).doesNotContain("-password");
    return result;
  }
}
