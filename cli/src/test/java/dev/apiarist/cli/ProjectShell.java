package dev.apiarist.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.CommandShell.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A shell in a project's folder, with a cluster on AWS, a running local cloud, and a third swarm
 * for its Docker context. Docker's client reads the stack files, and reaches only these fakes.
 */
final class ProjectShell implements AutoCloseable {
  static final String STACK_FILE =
      """
      version: "3.8"
      x-apiarist:
        generated: [db_app]
        shared: [/shop/maps]
        destinations:
          production: {cluster: main, region: eu-north-1, stack: shop}
          staging: {cluster: main, region: eu-north-1, stack: shop-staging, variables: {KEY: test}}
          local: {stack: shop}
      services:
        web: {image: web, secrets: [db_app, API_KEY, MAPS]}
      secrets:
        db_app: {labels: {apiarist.from: "/${STACK}/db-app"}}
        API_KEY: {labels: {apiarist.from: "/${STACK}/${KEY:-live}"}}
        MAPS: {labels: {apiarist.from: /shop/maps}}
      """;

  /** Notes each request that is not for the API, with the swarm that it is for. */
  private static final String DOCKER =
      """
      #!/bin/bash
      export DOCKER_HOST=${DOCKER_HOST:-$(<~/context)}
      unset DOCKER_TLS_VERIFY DOCKER_CERT_PATH
      case $DOCKER_HOST in
        ssh://main.eu-north-1.123456789012.apiarist) swarm=aws host=ON_AWS ;;
        tcp://127.0.0.1:2376) swarm=local host=IN_LOCAL_CLOUD ;;
        *) swarm=context host=$DOCKER_HOST ;;
      esac
      PATH='REAL_PATH'
      case "$*" in
        *dial-stdio) echo "manager of $swarm" >>~/called; DOCKER_HOST=$host exec docker "$@" ;;
        context*|*'stack config'*|*version*) exec docker "$@" ;;
        *) echo "$swarm: ${*:3}" >>~/called ;;
      esac
      """;

  final FakeCloud onAws = new FakeCloud();
  final FakeCloud local = new FakeCloud();
  final FakeCloud context = new FakeCloud();

  private final Path folder;
  private final CommandShell shell;

  ProjectShell(Path folder) throws IOException {
    this.folder = folder;
    shell = new CommandShell(folder);
    shell.enterFolder();
    shell.export(onAws.aws.shell());
    shell.export(Map.of("HOME", folder.toString()));
    shell.answer(local.aws::handle);
    shell.startLocalCloud("main");
    write(
        "docker",
        DOCKER
            .replace("ON_AWS", onAws.dockerHost())
            .replace("IN_LOCAL_CLOUD", local.dockerHost())
            .replace("REAL_PATH", System.getenv("PATH")));
    write("ssh-keygen", "#!/bin/sh\n");
  }

  /** Empties the clouds, and leaves the shell without a Docker engine. */
  void reset() throws IOException {
    Stream.of(onAws, local, context).forEach(FakeCloud::reset);
    write("stack.yml", STACK_FILE);
    useContext("unix://" + folder.resolve("none"));
  }

  void useContext(String host) throws IOException {
    write("context", host);
  }

  void write(String file, String text) throws IOException {
    Files.writeString(folder.resolve(file), text);
  }

  /** A text after {@code <<<} is the command's input. */
  Outcome run(String line) throws IOException {
    return shell.run(line);
  }

  Outcome succeed(String line) throws IOException {
    Outcome outcome = run(line);
    assertThat(outcome.status()).as("%s: %s", line, outcome).isZero();
    return outcome;
  }

  /** Returns the messages of a command that must fail. */
  String fail(String line) throws IOException {
    Outcome outcome = run(line);
    assertThat(outcome.status()).as("%s: %s", line, outcome).isNotZero();
    return outcome.errors();
  }

  @Override
  public void close() {
    shell.close();
    Stream.of(onAws, local, context).forEach(FakeCloud::close);
  }
}
