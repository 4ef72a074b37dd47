package dev.apiarist.e2e.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code stack deploy} and {@code stack rollback} on a real engine, under load. */
@Tag("integration")
@Order(3)
class StackReleaseTest extends StackShell {
  /** The image borrows the node's programs. Its registry refuses connections at once. */
  private static final String IMAGE =
      "mkdir /tmp/r; cp -P /bin /lib* /tmp/r; tar -C /tmp/r -c . | docker import"
          + " --change 'ENTRYPOINT [\"env\", \"ENTERED=yes\"]' - 127.0.0.1:9/base";

  private static final String STACK =
      """
      x-base: &base
        image: 127.0.0.1:9/base
        volumes: [/usr:/usr:ro]
        stop_grace_period: 2s
      services:
        web:
          <<: *base
          command: [python3, -u, /web.py]
          environment: ["SERVICE={{.Service.Name}}"]
          configs: [{source: web, target: /web.py}]
          secrets: [db]
          healthcheck: {test: [CMD, bash, -c, '</dev/tcp/127.0.0.1/80'], interval: 1s, retries: 30}
          deploy:
            replicas: 2
            endpoint_mode: dnsrr
            update_config: {order: start-first, parallelism: 0, monitor: 1s}
            labels: {apiarist.scaleMin: "2", apiarist.scaleMax: "9", apiarist.cpu: 70%}
        load:
          <<: *base
          command: [python3, -u, /load.py]
          configs: [{source: load, target: /load.py}]
          deploy: {endpoint_mode: dnsrr}
        migrate:
          <<: *base
          command: [bash, -c, 'echo $$HOME']
          secrets: [db]
          deploy: {mode: replicated-job, endpoint_mode: dnsrr, restart_policy: {condition: none}}
        nightly:
          <<: *base
          command: [sleep, "${NIGHTLY:-1000}"]
          deploy:
            replicas: 0
            endpoint_mode: dnsrr
            restart_policy: {condition: none}
            labels: {apiarist.cron: 0 3 * * *}
      configs:
        web: {file: web.py}
        load: {file: load.py}
      secrets:
        db: {labels: {apiarist.from: "/shop/db#password"}}
      """;

  private static final String WEB =
      """
      import os, signal, socket, threading
      version, password = "VERSION", open("/run/secrets/db").read()
      def crash():
          print("the database refuses " + password)
          os._exit(3)
      if version == "broken": threading.Timer(12, crash).start()
      signal.signal(signal.SIGTERM, lambda *_: threading.Timer(1, os._exit, [0]).start())
      server = socket.create_server(("", 80))
      while True:
          with server.accept()[0] as client:
              try: client.sendall((version + " " + password).encode())
              except OSError: pass
      """;

  /** Prints each answer, and never repeats a request. It begins once the service answers. */
  private static final String LOAD =
      """
      import socket, time
      begun = False
      while True:
          try:
              with socket.create_connection(("web", 80), 10) as web: print(web.recv(99).decode() or "lost")
              begun = True
          except OSError as error:
              if begun: print("lost", error)
          time.sleep(0.05)
      """;

  /** It outlasts a look at its task, so that its log is both followed and read again. */
  private static final String ONE_OFF =
      """
      import os, socket, sys, time
      print(os.environ["SERVICE"], os.environ["ENTERED"], open("/run/secrets/db").read()[:5], sys.argv[1:])
      print("x" * 17000, flush=True)
      time.sleep(3)
      print(len(set(socket.gethostbyname_ex("web")[2])), "servers", sys.stdin.read(), end="")
      print("a warning", file=sys.stderr)
      sys.exit(3)
      """;

  private static final String UNHEALTHY_IMAGE =
      "tar -C /tmp/r -c . | docker import --change"
          + " 'HEALTHCHECK --interval=1s --retries=1 CMD [\"false\"]' - 127.0.0.1:9/unhealthy";

  /** Like a good application, its jobs exit with 0 when they are stopped. */
  private static final String JOBS =
      """
      x-job: &job
        image: 127.0.0.1:9/unhealthy
        volumes: [/usr:/usr:ro]
        command: [bash, -c, 'trap "echo stopped; exit" TERM; sleep 6 & wait; echo finished']
      services:
        migrate:
          <<: *job
          command:
            - bash
            - -c
            - echo begun with $$(</run/secrets/db); echo a warning >&2; until [ -e /seen ]; do sleep 1; done; printf migrated
          secrets: [db]
          deploy:
            mode: replicated-job
            endpoint_mode: dnsrr
            restart_policy: {condition: none}
            labels: {apiarist.migration: "true"}
        report:
          <<: *job
          deploy: {mode: replicated-job, endpoint_mode: dnsrr, restart_policy: {condition: none}}
        nightly:
          <<: *job
          deploy:
            replicas: 0
            endpoint_mode: dnsrr
            restart_policy: {condition: none}
            labels: {apiarist.cron: 0 3 * * *}
      secrets:
        db: {labels: {apiarist.from: "/shop/db#password"}}
      """;

  /** The second file comes from standard input. */
  private static final String UNTIDY =
      """
      version: "3.8"
      x-base: &base
        image: 127.0.0.1:9/base
        env_file: app.env
        stop_signal: KILL
      services:
        db:
          <<: *base
          command: [sleep, "1000"]
          volumes: [data:/data, /usr:/usr:ro]
          ports: [{target: 443, published: 8443, mode: host}, {target: 443, published: 8443, mode: host, protocol: udp}]
          deploy: {endpoint_mode: dnsrr, labels: {apiarist.scaleMax: "1"}}
        seed:
          <<: *base
          command: [bash, -c, 'echo $$RELEASE']
          volumes: [/usr:/usr:ro]
          deploy: {endpoint_mode: dnsrr, restart_policy: {condition: on-failure}}
        api:
          <<: *base
          command: [bash, -c, '[ $$RELEASE != broken ] && exec sleep 1000']
          volumes: [/usr:/usr:ro]
          deploy: {endpoint_mode: dnsrr}
      volumes: {data: }
      """;

  private static final String MORE =
      """
      version: "3.8"
      services:
        api: {environment: [PRICE=$$5]}
        extra:
          image: 127.0.0.1:9/base
          deploy: {replicas: 0, endpoint_mode: dnsrr, labels: {apiarist.cronn: "@daily"}}
      """;

  /** After the bad version has run, the good one fails its next start. */
  private static final String FLAKY =
      """
      services:
        web:
          image: 127.0.0.1:9/base
          environment: {BAD: "${BAD:-}"}
          init: true
          command: [bash, -c, 'if [ "$$BAD" ]; then touch /tmp/once; elif rm /tmp/once; then exit 1; fi; exec sleep 999']
          healthcheck: {test: [CMD, "true"], interval: 2s}
          volumes: [/usr:/usr:ro, /tmp:/tmp]
          deploy:
            endpoint_mode: dnsrr
            update_config: {order: start-first, monitor: 1s}
            restart_policy: {delay: 1s}
      """;

  @BeforeEach
  void start() throws IOException {
    onNode(IMAGE);
    Files.writeString(folder.resolve("stack.yml"), STACK);
    Files.writeString(folder.resolve("load.py"), LOAD);
  }

  @Test
  void shipsAnApplicationUnderLoad() throws IOException {
    Files.writeString(folder.resolve("web.py"), WEB);
    assertThat(deploy("--dry-run").error()).contains("cannot read /shop/db");
    prepare("one", "first-password");
    assertThat(succeed(deploy("--dry-run"))).contains("shop_web will be created");
    assertThat(docker("config ls -q; docker secret ls -q; docker service ls -q")).isEmpty();
    succeed(deploy("--watch=1s"));
    assertRunsOneOffCommands();

    // As the controller does: it scales a service, and starts a scheduled run.
    docker("service scale --detach shop_web=3 shop_nightly=1");
    Wait.ENGINES.until(() -> running("web") == 3);
    String tasks = docker("stack ps --quiet shop | sort");
    succeed(deploy("--watch=1s"));
    assertThat(docker("stack ps --quiet shop | sort")).as("after the same file").isEqualTo(tasks);

    prepare("two", "second-password");
    assertThat(succeed(deploy("--watch=1s"))).contains("shop_web will restart: Configs, Secrets");
    assertServes("two second-password", 3);
    assertThat(answers()).contains("one first-password").noneMatch(it -> it.startsWith("lost"));

    prepare("broken", "second-password");
    Command.Result broken = deploy();
    assertThat(broken.status()).as(broken.toString()).isEqualTo(1);
    assertThat(broken.error()).contains("shop_web", "non-zero exit (3)", "It is rolled back");
    assertThat(broken.output()).contains("the database refuses ***");
    assertServes("two second-password", 3);

    docker("service scale --detach shop_web=4");
    assertThat(apiarist(List.of("rollback", "--watch=1s")).error()).contains("add --yes");
    assertServes("two second-password", 4);
    assertThat(succeed(apiarist(List.of("rollback", "--watch=1s", "--yes"))))
        .contains("shop_migrate stays, because it is a job");
    assertServes("one first-password", 4);

    shell.put("NIGHTLY", "999");
    prepare("two", "second-password");
    assertThat(deploy("--watch=1s", "--timeout=90s").error())
        .contains("timed out", "shop_nightly: its scheduled run has not ended");
    assertServes("two second-password", 4);
    assertThat(docker("service ps --quiet shop_nightly").lines()).hasSize(1);
    assertThat(running("nightly")).isOne();

    shell.remove("NIGHTLY");
    prepare("one", "first-password");
    succeed(deploy("--watch=1s"));
    assertThat(docker("config ls --quiet --filter name=shop_web").lines())
        .as("the versions of the last two releases")
        .hasSize(2);
  }

  @Test
  void aRollbackOutlastsAFailedStart() throws IOException {
    Files.writeString(folder.resolve("stack.yml"), FLAKY);
    succeed(deploy("--watch=1s"));
    shell.put("BAD", "yes");

    Command.Result failed = deploy("--watch=1s", "--check=false");

    assertThat(failed.output()).contains("non-zero exit (1)", "shop_web: is resumed");
    assertThat(failed.error()).endsWith("It is rolled back to release 1");
    assertThat(docker("service ps --quiet --filter desired-state=running shop_web").lines())
        .hasSize(1);
    assertThat(environmentOf("web")).containsExactly("BAD=");
  }

  @Test
  void sparesDataAndMigrationsOfAStackThatDockerHasDeployed() throws IOException {
    Files.writeString(folder.resolve("stack.yml"), UNTIDY);
    Files.writeString(folder.resolve("more.yml"), MORE);
    Files.writeString(folder.resolve("app.env"), "RELEASE=one");
    succeed(inShell("docker stack deploy --resolve-image=never -c stack.yml -c more.yml shop"));
    Wait.ENGINES.until(() -> running("api") + running("db") == 2);
    String specs = "service inspect --format '{{json .Spec}}' $(docker service ls --quiet)";
    String before = docker(specs);

    String twoFiles =
        "\"$@\" deploy --resolve-image=never --watch=1s -c stack.yml -c - shop <more.yml";
    assertThat(succeed(inShell(twoFiles))).contains("did you mean apiarist.cron?");
    assertThat(docker(specs)).as("after the same files").isEqualTo(before);

    Files.writeString(folder.resolve("app.env"), "RELEASE=broken");
    assertThat(deploy("--no-rollback", "--prune").error()).contains("To roll it back");
    Command.Result rollback = apiarist(List.of("rollback", "--watch=1s"));
    assertThat(rollback.status()).isEqualTo(1);
    assertThat(rollback.error()).contains("shop_db: it keeps its newer version");
    assertThat(rollback.output())
        .contains("shop_db stays, because it has a writable volume")
        .contains("shop_seed stays, because it is a job");
    assertThat(docker("service ls")).as("after a failed release").contains("shop_extra");
    assertThat(environmentOf("api")).containsExactlyInAnyOrder("PRICE=$5", "RELEASE=one");
    assertThat(environmentOf("db")).containsExactly("RELEASE=broken");

    succeed(apiarist(List.of("rollback", "--watch=1s", "--service=db")));
    assertThat(environmentOf("db")).containsExactly("RELEASE=one");
    assertThat(environmentOf("seed")).containsExactly("RELEASE=broken");

    Files.writeString(folder.resolve("app.env"), "RELEASE=one");
    Files.writeString(folder.resolve("stack.yml"), UNTIDY.replace("  db:", "  store:"));
    assertThat(succeed(deploy("--watch=1s", "--prune")))
        .contains("shop_db will be removed first", "shop_extra will be removed at the end");
    assertThat(docker("service ls --format '{{.Name}}'").lines())
        .containsExactly("shop_api", "shop_seed", "shop_store");
  }

  @Test
  void runsJobsWithoutTheHealthCheckOfTheirImageAndShowsAMigrationAtWork() throws IOException {
    onNode(UNHEALTHY_IMAGE);
    Files.writeString(folder.resolve("stack.yml"), JOBS);
    prepare("one", "first-password");

    // The migration ends only after the command has printed its first line.
    String output =
        succeed(
            inShell(
                """
                "$@" deploy --resolve-image=never --watch=1s --timeout=8m --quiet -c stack.yml shop |
                  while IFS= read -r line; do
                    echo "$line"
                    case $line in *'| begun'*)
                      docker service ps --quiet shop_migrate >task
                      docker exec $(docker ps --quiet --filter name=shop_migrate) touch /seen
                    esac
                  done
                """));

    assertThat(output)
        .containsOnlyOnce("| begun with ***")
        .containsOnlyOnce("| a warning")
        .containsOnlyOnce("| migrated")
        .contains("shop is deployed as release 1");
    String follower = "--follow " + Files.readString(folder.resolve("task")).strip();
    assertThat(ProcessHandle.allProcesses())
        .noneMatch(it -> it.info().commandLine().orElse("").contains(follower));
    assertThat(docker("service logs --raw shop_report")).isEqualTo("finished");
    docker("service scale --detach shop_nightly=1");
    Wait.ENGINES.until(() -> !docker("service logs --raw shop_nightly").isEmpty());
    assertThat(docker("service logs --raw shop_nightly")).isEqualTo("finished");
    Command.Result logs = inShell("logs", "\"$@\" --since 1h --tail 5 shop_nightly");
    assertThat(logs.output()).as(logs.error()).containsPattern("shop_nightly\\.\\S+ +\\| finished");
  }

  private void assertRunsOneOffCommands() {
    shell.put("PROGRAM", ONE_OFF);
    String command = " --timeout=8m shop_web -- python3 -c \"$PROGRAM\" '{{.Task.ID}}' @web.py ''";
    String output =
        "shop_web yes first ['{{.Task.ID}}', '@web.py', '']\n" + "x".repeat(17000) + "\n2 servers";

    Command.Result logged = inShell("run", "\"$@\"" + command);
    Command.Result piped = inShell("run", "echo input | \"$@\" -i" + command);

    assertThat(logged.output()).as(logged.error()).isEqualTo(output);
    assertThat(piped.output()).as(piped.error()).isEqualTo(output + " input");
    for (Command.Result result : List.of(logged, piped)) {
      assertThat(result.error()).containsOnlyOnce("a warning");
      assertThat(result.status()).isEqualTo(3);
    }
    assertThat(docker("service ls --quiet --filter label=apiarist.runUntil")).isEmpty();
  }

  private List<String> environmentOf(String service) {
    String format =
        "service inspect --format '{{json .Spec.TaskTemplate.ContainerSpec.Env}}' shop_";
    return Json.textsAt(Json.parse(docker(format + service)));
  }

  private void prepare(String version, String password) throws IOException {
    Files.writeString(folder.resolve("web.py"), WEB.replace("VERSION", version));
    String value = Json.write(Map.of("password", password));
    String answer = Json.write(Map.of("Parameter", Map.of("Value", value)));
    aws.on("POST /", _ -> HttpAnswer.text(200, "application/x-amz-json-1.1", answer));
  }

  private void assertServes(String answer, int replicas) {
    assertThat(running("web")).isEqualTo(replicas);
    int earlier = answers().size();
    Wait.ENGINES.until(() -> answers().size() >= earlier + 10);
    assertThat(answers().stream().skip(earlier)).containsOnly(answer);
  }

  private long running(String service) {
    String format = "service ps --filter desired-state=running --format '{{.CurrentState}}' shop_";
    return docker(format + service).lines().filter(it -> it.startsWith("Running")).count();
  }
}
