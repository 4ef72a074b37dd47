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
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code stack deploy} with data on two real engines, without Apiarist's functions. */
@Tag("integration")
class StackDataTest {
  private static final String MANAGER = "i-0000000000000ad01";
  private static final String WORKER = "i-0000000000000ad02";

  /** The image borrows the node's programs. Its registry refuses connections at once. */
  private static final String IMAGE =
      "mkdir /tmp/r; cp -P /bin /lib* /tmp/r; tar -C /tmp/r -c . | docker import - 127.0.0.1:9/base";

  /** Prints the digest of an image with a volume that only the registry has. */
  private static final String REGISTRY =
      """
      set -e
      echo '{version: 0.1, storage: inmemory, http: {addr: ":5000"}}' >/tmp/registry.yml
      docker-registry serve /tmp/registry.yml &>/dev/null &
      curl -s --retry 60 --retry-delay 1 --retry-connrefused http://127.0.0.1:5000/v2/ >/dev/null
      tar -C /tmp/r -c . | docker import --change 'VOLUME /cache' - 127.0.0.1:5000/cache >/dev/null
      docker push 127.0.0.1:5000/cache | grep -o 'sha256:[0-9a-f]*'
      docker tag 127.0.0.1:5000/cache 127.0.0.1:9/cache
      """;

  /** Prints why the second replica waits, as soon as Swarm has tried to place it. */
  private static final String SECOND_REPLICA =
      """
      for _ in $(seq 60); do
        docker service ps --no-trunc --format '{{.Error}}' --filter name=shop_db.2 shop_db | grep . && break
        sleep 1
      done
      """;

  private static final String BASE =
      """
      x-base: &base
        image: 127.0.0.1:9/base
        command: [bash, -c, 'echo $$VERSION >>/data/rows; exec sleep 3600']
        stop_grace_period: 0s
      """;

  private static final String GOOD =
      """
      services:
        db:
          <<: *base
          environment: {VERSION: %s}
          volumes: [/usr:/usr:ro, ledger:/data]
          deploy: {endpoint_mode: dnsrr, placement: {constraints: [%s]}}
        queue: {<<: *base, volumes: [/usr:/usr:ro, jobs:/data], deploy: {endpoint_mode: dnsrr}}
      volumes: {ledger: {}, jobs: {}}
      """;

  /** Nothing is ever mounted over NFS, so this needs no server. */
  private static final String BAD =
      """
      services:
        db: {<<: *base, volumes: [ledger:/data]}
        queue: {<<: *base, volumes: [renamed:/data]}
        anonymous: {<<: *base, volumes: [/var/lib/postgresql/data]}
        web: {<<: *base, volumes: [uploads:/data], deploy: {placement: {constraints: [node.role==manager]}}}
        thumbnails: {<<: *base, volumes: [uploads:/data], deploy: {placement: {constraints: [node.role==worker]}}}
        overlap: {<<: *base, volumes: [files:/data], deploy: {update_config: {order: start-first}}}
        pulled: {image: "HOST:5000/cache@DIGEST"}
        present: {image: 127.0.0.1:9/cache}
      volumes:
        ledger: {driver_opts: {type: nfs, o: "addr=127.0.0.1,hard", device: ":/ledger"}}
        renamed: {}
        uploads: {}
        files: {}
      """;

  private final TestSwarm swarm = TestSwarm.of(NodeImage.TRIXIE);
  private final FakeAws aws = new FakeAws();
  @TempDir Path folder;

  @AfterEach
  void stopSwarm() {
    aws.close();
    swarm.close();
  }

  @Test
  void keepsAServiceWithItsDataAndRefusesWhatWouldLoseFiles() throws IOException {
    String manager = swarm.init(MANAGER);
    swarm.join(WORKER, "worker", MANAGER, Map.of());
    List.of(MANAGER, WORKER).forEach(it -> swarm.on(it, IMAGE));
    String digest = swarm.on(MANAGER, REGISTRY).strip();
    String worker = swarm.on(WORKER, "docker info --format '{{.Swarm.NodeID}}'").strip();

    deploy(manager, 0, GOOD.formatted("one", "node.role==worker"));
    deploy(manager, 0, GOOD.formatted("two", ""));
    String before = versions();
    String refusal = deploy(manager, 1, BAD.replace("HOST", manager).replace("DIGEST", digest));

    assertThat(swarm.on(MANAGER, "docker service inspect shop_db")).contains("node.id==" + worker);
    assertThat(swarm.on(WORKER, "cat /var/lib/docker/volumes/shop_ledger/_data/rows").lines())
        .containsExactly("one", "two");
    assertThat(refusal)
        .contains(
            "shop_db: the volume shop_ledger would get other options",
            "shop_queue: it would leave the volume shop_jobs behind",
            "shop_anonymous: each new task would lose the files in /var/lib/postgresql/data",
            "shop_web: it shares the local volume shop_uploads with shop_thumbnails",
            "shop_overlap: with start-first",
            "shop_pulled: each new task would lose the files in /cache",
            "shop_present: each new task would lose the files in /cache")
        .containsOnlyOnce("No service has changed");
    assertThat(versions()).isEqualTo(before);

    swarm.on(MANAGER, "docker service scale --detach shop_db=2");
    assertThat(swarm.on(MANAGER, SECOND_REPLICA)).contains("max replicas per node");
  }

  private String versions() {
    return swarm.on(
        MANAGER, "docker service inspect --format '{{json .Spec}}' $(docker service ls --quiet)");
  }

  private String deploy(String manager, int status, String services) throws IOException {
    Files.writeString(folder.resolve("ca.pem"), swarm.credentials().caCertificate());
    Files.writeString(folder.resolve("cert.pem"), swarm.credentials().certificate());
    Files.writeString(folder.resolve("key.pem"), swarm.credentials().key());
    Path file = Files.writeString(folder.resolve("stack.yml"), BASE + services);
    Map<String, String> shell = aws.shell();
    shell.putAll(
        Map.of(
            "DOCKER_HOST",
            "tcp://" + manager + ":2376",
            "DOCKER_TLS_VERIFY",
            "1",
            "DOCKER_CERT_PATH",
            folder.toString(),
            "AWS_EC2_METADATA_DISABLED",
            "true"));
    List<String> command = new ArrayList<>(CliProcess.command("stack"));
    command.addAll(List.of("deploy", "--watch=1s", "--timeout=8m", "-c", file.toString(), "shop"));
    Command.Result result = Command.run(Wait.ENGINES.limit(), shell, command);
    String output = result.output() + "\n" + result.error();
    System.out.println(output);
    assertThat(result.status()).as(output).isEqualTo(status);
    return output;
  }
}
