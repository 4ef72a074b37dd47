package dev.apiarist.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.cli.access.ContextSetup;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script behind {@code ./apiarist connect}, with stand-ins for AWS and Docker on the path. */
@Tag("slow")
class ConnectCommandTest {
  private static final Path SCRIPT =
      Path.of("src/main/resources/dev/apiarist/cli/access/connect.sh");
  private static final String HOST = "shop.eu-central-1.123456789012.apiarist";

  @TempDir private Path home;
  private Path files;
  private Path config;

  private record Result(int status, String output) {}

  @BeforeEach
  void prepareALaptop() throws IOException {
    files = home.resolve(".ssh/apiarist");
    config = home.resolve(".ssh/config");
    Files.createDirectories(home.resolve(".ssh"));
    Files.createDirectories(home.resolve("contexts"));
    program("session-manager-plugin", "exit 0");
    program("ssh", "echo \"ssh $*\" >>\"$HOME/calls\"");
    program(
        "aws",
        """
        echo "aws in $AWS_REGION: $*" >>"$HOME/calls"
        case "$*" in
          'configure get region') echo eu-central-1 ;;
          'sts '*) echo 123456789012 ;;
          'autoscaling '*) printf 'i-stopped\\ti-running\\n' ;;
          *' --instance-id i-stopped '*) echo 'An error occurred' >&2; exit 254 ;;
        esac
        """);
    program(
        "docker",
        """
        echo "docker $*" >>"$HOME/calls"
        case "$1 $2" in
          'context inspect') cat "$HOME/contexts/$3" ;;
          'context create') printf '"%s" %s' "$5" "$7" >"$HOME/contexts/$3" ;;
          'context update') printf '"Apiarist cluster %s" %s' "$3" "$5" >"$HOME/contexts/$3" ;;
          'context rm') rm "$HOME/contexts/$4" ;;
          'context ls') sed 's/.*host=//' "$HOME"/contexts/* ;;
        esac
        """);
  }

  private void program(String name, String script) throws IOException {
    Path file = Files.createDirectories(home.resolve("bin")).resolve(name);
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private Map<String, String> environment() {
    return Map.of(
        "HOME",
        home.toString(),
        "PATH",
        home.resolve("bin") + ":/usr/bin:/bin",
        "AWS_REGION",
        "",
        "AWS_DEFAULT_REGION",
        "");
  }

  private Result connect(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("sh", SCRIPT.toString()));
    command.addAll(List.of(arguments));
    return run(command);
  }

  private Result run(List<String> command) throws IOException, InterruptedException {
    Path output = home.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().putAll(environment());
    Process process = builder.start();
    process.getOutputStream().close();
    return new Result(process.waitFor(), Files.readString(output));
  }

  private Map<Path, String> written() throws IOException {
    try (Stream<Path> all = Files.walk(home.resolve(".ssh"))) {
      Map<Path, String> contents = new TreeMap<>();
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        contents.put(home.relativize(file), Files.readString(file));
      }
      return contents;
    }
  }

  @Nested
  class OnAws {
    @Test
    void aCommandForADestinationMovesNoContextAndRewritesNoFile() throws Exception {
      assertThat(connect("shop", "tcp://127.0.0.1:2376", "/certificates").status()).isZero();

      assertThat(connect(HOST, "prepare")).isEqualTo(new Result(0, ""));

      assertThat(home.resolve("contexts/shop")).content().contains("tcp://127.0.0.1:2376");
      assertThat(files.resolve("config")).content().contains("\nHost " + HOST + "\n");
      Files.setLastModifiedTime(files.resolve("config"), FileTime.fromMillis(0));
      connect(HOST, "prepare");
      assertThat(Files.getLastModifiedTime(files.resolve("config")).toMillis()).isZero();
    }

    @Test
    void writesAKeyTheProxyAndSettingsForSshOnly() throws Exception {
      assertThat(ContextSetup.run(environment(), "shop")).isZero();

      assertThat(written())
          .containsOnlyKeys(
              Path.of(".ssh/config"),
              Path.of(".ssh/apiarist/config"),
              Path.of(".ssh/apiarist/connect"),
              Path.of(".ssh/apiarist/key"),
              Path.of(".ssh/apiarist/key.pub"));
      assertThat(config).hasContent("Include \"" + files + "/config\"");
      assertThat(files.resolve("connect")).hasSameTextualContentAs(SCRIPT);
      assertThat(files.resolve("key.pub")).content().startsWith("ssh-ed25519 ");
      assertThat(Files.getPosixFilePermissions(files.resolve("key"))).hasSize(2);
      assertThat(files.resolve("config"))
          .hasContent(
              """
              Host *.apiarist
                User swarm
                IdentityFile "FILES/key"
                IdentitiesOnly yes
                StrictHostKeyChecking no
                UserKnownHostsFile /dev/null
                LogLevel ERROR
                ServerAliveInterval 15
                ControlMaster auto
                ControlPath "FILES/%C"
                ControlPersist 10m
              Match host shop.eu-central-1.123456789012.apiarist exec \
              "sh ~/.ssh/apiarist/connect shop.eu-central-1.123456789012.apiarist share"
              Host shop.eu-central-1.123456789012.apiarist
                ProxyCommand sh "FILES/connect" shop.eu-central-1.123456789012.apiarist %p

              Host i-*.shop.eu-central-1.123456789012.apiarist
                ProxyCommand sh "FILES/connect" shop.eu-central-1.123456789012.apiarist %p node
              """
                  .replace("FILES/%C", home.toString().length() > 35 ? "none" : "FILES/%C")
                  .replace("FILES", files.toString()));
      assertThat(home.resolve("contexts/shop"))
          .hasContent("\"Apiarist cluster shop\" host=ssh://" + HOST);
    }

    @Test
    void sharesNoConnectionIfItsSocketsPathWouldBeTooLong() throws Exception {
      home = home.resolve("first.lastname@a-long-company.example");
      prepareALaptop();

      assertThat(connect("shop").status()).isZero();

      assertThat(files.resolve("config")).content().contains("ControlPath \"none\"");
    }

    @Test
    void changesNothingTheSecondTimeAndKeepsTheUsersOwnSettings() throws Exception {
      Path dotfiles = Files.writeString(home.resolve("dotfiles"), "Host mine\n  User me");
      Files.createSymbolicLink(config, dotfiles);
      connect("shop");
      Map<Path, String> first = written();

      assertThat(connect("shop").status()).isZero();

      assertThat(written()).isEqualTo(first);
      assertThat(dotfiles).hasContent("Include \"" + files + "/config\"\nHost mine\n  User me");
    }

    @Test
    void removesEverythingWithTheLastContext() throws Exception {
      Files.writeString(config, "Host mine\n  User me\n");
      connect("shop");
      connect("blog");

      assertThat(connect("shop", "remove").status()).isZero();
      assertThat(files.resolve("key")).exists();
      assertThat(connect("blog", "remove").status()).isZero();

      assertThat(home.resolve("contexts")).isEmptyDirectory();
      assertThat(files).doesNotExist();
      assertThat(config).hasContent("Host mine\n  User me\n");
    }

    @Test
    void givesOnlyKnownClustersAProxy() throws Exception {
      connect("shop");
      connect("blog");

      assertThat(files.resolve("config"))
          .content()
          .contains("Host " + HOST + "\n", "Host " + HOST.replace("shop", "blog") + "\n")
          .doesNotContain("%h");
    }

    @Test
    void warnsWhenAContextMovesBetweenTheLocalCloudAndAws() throws Exception {
      connect("shop");

      assertThat(connect("shop").output()).doesNotContain("now leads");
      assertThat(connect("shop", "tcp://127.0.0.1:2376", "keys").output())
          .contains("now leads to the local cloud");
      assertThat(connect("shop").output()).contains("now leads to AWS");
    }

    @Test
    void leavesAContextAloneThatSomebodyElseMade() throws Exception {
      Path context = Files.writeString(home.resolve("contexts/shop"), "\"my own\" host=ssh://me");

      assertThat(connect("shop").output()).contains("'shop' was not made by Apiarist");
      assertThat(connect("shop", "remove").status()).isOne();

      assertThat(context).hasContent("\"my own\" host=ssh://me");
      assertThat(config).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"aws", "session-manager-plugin"})
    void namesAProgramThatIsMissing(String program) throws Exception {
      Files.delete(home.resolve("bin").resolve(program));

      Result result = connect("shop");

      assertThat(result.status()).isOne();
      assertThat(result.output()).startsWith("apiarist: " + program + " not found.");
      assertThat(config).doesNotExist();
    }
  }

  @Nested
  class AsProxy {
    @Test
    void sendsTheKeyToAManagerInServiceAndOpensASessionThere() throws Exception {
      assertThat(connect(HOST, "22").status()).isZero();

      assertThat(home.resolve("calls"))
          .hasContent(
              """
              aws in eu-central-1: autoscaling describe-auto-scaling-groups \
              --auto-scaling-group-names apiarist-shop-managers --query \
              AutoScalingGroups[?contains(AutoScalingGroupARN, ':123456789012:')].Instances[] \
              | [?LifecycleState=='InService'].InstanceId --output text
              aws in eu-central-1: ec2-instance-connect send-ssh-public-key --instance-id \
              i-stopped --instance-os-user swarm --ssh-public-key file://FILES/key.pub
              aws in eu-central-1: ec2-instance-connect send-ssh-public-key --instance-id \
              i-running --instance-os-user swarm --ssh-public-key file://FILES/key.pub
              aws in eu-central-1: ssm start-session --target i-running \
              --document-name AWS-StartSSHSession --parameters portNumber=22
              """
                  .replace("FILES", files.toString()));
    }

    @ParameterizedTest
    @EnumSource(from = "V5")
    void reachesANodeWithTheEntryOfAReleasedVersion(SavedFormats version) throws Exception {
      String saved = version.text("ssh-config.txt").replace("@HOME@", home.toString());
      Files.copy(
          SCRIPT,
          Files.createDirectories(files).resolve("connect"),
          StandardCopyOption.REPLACE_EXISTING);
      String proxy =
          saved.lines().toList().getLast().replace("ProxyCommand", "").replace("%p", "22");

      assertThat(run(List.of("env", "APIARIST_INSTANCE=i-0a", "sh", "-c", proxy)).status())
          .isZero();
      assertThat(home.resolve("calls")).content().contains("ssm start-session --target i-0a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "i-", "i-0a b", "--debug"})
    void asksAwsForANodeOnlyWithAnInstanceId(String instance) throws Exception {
      Result result =
          run(
              List.of(
                  "env",
                  "APIARIST_INSTANCE=" + instance,
                  "sh",
                  SCRIPT.toString(),
                  HOST,
                  "22",
                  "node"));

      assertThat(result.output()).contains("is no instance ID");
      assertThat(home.resolve("calls")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
      "exit 0, no manager of the cluster 'shop' is in service in eu-central-1",
      "exit 253, AWS refuses to list the managers",
      "case $1 in autoscaling) echo i-1 ;; *) exit 254 ;; esac, accepts a key"
    })
    void saysWhyThereIsNoConnection(String aws, String reason) throws Exception {
      program("aws", aws);

      Result result = connect(HOST, "22");

      assertThat(result.status()).isOne();
      assertThat(result.output()).contains(reason);
    }
  }

  @Test
  void aManagerThatIsReachedDirectlyNeedsItsCertificatesOnly() throws Exception {
    assertThat(connect("demo", "tcp://10.0.0.1:2376", "/certificates").status()).isZero();

    assertThat(home.resolve("contexts/demo"))
        .hasContent(
            "\"Apiarist cluster demo\" host=tcp://10.0.0.1:2376,ca=/certificates/ca.pem,"
                + "cert=/certificates/cert.pem,key=/certificates/key.pem");
    assertThat(config).doesNotExist();
  }

  /**
   * Real {@code ssh} and {@code sshd}: the stand-in for AWS admits the key and starts the server.
   */
  @Test
  void sshReachesTheManagersDockerWithTheKeyThatAwsWasSent() throws Exception {
    Path server = home.resolve("server");
    Files.createDirectories(server);
    Optional<String> sshd =
        Stream.concat(Stream.of(System.getenv("PATH").split(":")), Stream.of("/usr/sbin"))
            .map(folder -> folder + "/sshd")
            .filter(file -> new File(file).canExecute())
            .findFirst();
    Assumptions.assumeTrue(sshd.isPresent(), "there is no sshd");
    run(List.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", server + "/host"));
    Files.writeString(
        server.resolve("config"),
        """
        HostKey SERVER/host
        AuthorizedKeysFile SERVER/admitted
        StrictModes no
        UsePAM no
        SetEnv PATH=SERVER:/usr/bin:/bin
        """
            .replace("SERVER", server.toString()));
    program("../server/docker", "echo \"$*\" >>\"" + server + "/calls\"");
    program(
        "aws",
        """
        case "$*" in
          'configure get region') echo eu-central-1 ;;
          'sts '*) echo 123456789012 ;;
          'autoscaling '*) echo i-1 ;;
          *send-ssh-public-key*) cp "$HOME/.ssh/apiarist/key.pub" SERVER/admitted ;;
          'ssm start-session '*) exec SSHD -i -f SERVER/config ;;
        esac
        """
            .replace("SERVER", server.toString())
            .replace("SSHD", sshd.orElseThrow()));
    // The user swarm is the manager's; ssh looks for its settings where the account's home is.
    program("ssh", "exec /usr/bin/ssh -F \"$HOME/.ssh/config\" -l \"$(id -un)\" \"$@\"");

    Result result = connect("shop");

    assertThat(result.status()).as(result.output()).isZero();
    assertThat(server.resolve("calls")).hasContent("version --format {{.Server.Version}}");
  }
}
