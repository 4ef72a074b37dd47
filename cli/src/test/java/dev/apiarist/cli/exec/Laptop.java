package dev.apiarist.cli.exec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CliProcess;
import dev.apiarist.cli.access.ConnectScript;
import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/**
 * A user's shell with the real {@code docker} and {@code ssh}, and the command {@code apiarist}.
 * Its {@code aws} is a script that starts a real {@code sshd} for each session, in the instance's
 * folder. A file there with the name of an operation is the error of that operation.
 */
public final class Laptop implements AutoCloseable {
  private static final String AWS =
      """
      case $1 in
        sts) exec echo 123456789012 ;;
        autoscaling) exec cat "$HOME/managers" ;;
      esac
      cd "$HOME/$4" || exit
      [ ! -f "$2" ] || { cat "$2" >&2; exit 254; }
      case $2 in
        send-ssh-public-key) [ -f old ] || cp "${8#file://}" admitted ;;
        start-session) echo session >>sessions; exec "$(command -v sshd)" -i -f "$PWD/config" ;;
      esac
      """;

  /** A socket's path must be short. The last entry keeps other hosts off the network. */
  private static final String SSH =
      """
      ControlPath ./shared-%C
      Include "FOLDER/.ssh/config"
      Host *
        ProxyCommand false
      """;

  private static final String SSHD =
      """
      HostKey "FOLDER/host"
      AuthorizedKeysFile "FOLDER/admitted"
      StrictModes no
      UsePAM no
      SetEnv "PATH=FOLDER:/usr/bin:/bin" "HOME=FOLDER"
      """;

  private static final String PATH = System.getenv("PATH") + ":/usr/sbin";

  private final Path home;

  public Laptop(Path home) throws IOException {
    this.home = home;
    Files.writeString(home.resolve("ssh-config"), SSH.replace("FOLDER", home.toString()));
    program("bin/aws", AWS);
    program("bin/session-manager-plugin", "exit 1");
    program("bin/ssh", "cd && exec /usr/bin/ssh -F ssh-config -l \"$(id -un)\" \"$@\"");
    program("bin/apiarist", CliProcess.scriptLine());
  }

  /**
   * Lets sessions reach an instance.
   *
   * @param docker the shell words that its {@code docker} stands for
   */
  public void addInstance(String id, String docker) throws IOException {
    Assumptions.assumeTrue(run("command -v sshd").succeeded(), "there is no sshd");
    Path folder = home.resolve(id);
    program(id + "/docker", "PATH='%s'; exec %s \"$@\"".formatted(PATH, docker));
    Files.writeString(folder.resolve("config"), SSHD.replace("FOLDER", folder.toString()));
    output("ssh-keygen -q -t ed25519 -N '' -f " + id + "/host");
  }

  /** Makes the context {@code shop} as {@code ./apiarist connect} does, and uses it. */
  public void connect(String manager) throws IOException {
    Files.writeString(home.resolve("managers"), manager);
    ConnectScript.run(this::run, "shop").required("connect");
    output("docker context use shop");
  }

  /** Returns the output of a script that must succeed. */
  public String output(String script) {
    Command.Result result = run(script);
    assertThat(result.status()).as("%s: %s", script, result).isZero();
    return result.output();
  }

  public Command.Result run(String script) {
    return run(List.of("sh", "-c", script));
  }

  private Command.Result run(List<String> command) {
    ProcessBuilder shell = new ProcessBuilder(command).directory(home.toFile());
    shell.environment().clear();
    shell.environment().putAll(Map.of("HOME", home.toString(), "PATH", home + "/bin:" + PATH));
    shell.environment().putAll(Map.of("LC_ALL", "C.UTF-8", "AWS_REGION", "eu-west-1"));
    shell.environment().put("AWS_EC2_METADATA_DISABLED", "true");
    return Command.run(Duration.ofMinutes(5), shell, new byte[0]);
  }

  void program(String name, String script) throws IOException {
    Path file = home.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** Ends the shared connections. */
  @Override
  public void close() {
    run("for socket in shared-*; do ssh -S \"./$socket\" -O exit any; done");
  }
}
