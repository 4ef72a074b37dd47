package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.local.engine.DjangoImage;
import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs a release, and takes the sample of {@code init} to the local cloud. {@code ./apiarist
 * test --week InitIT} runs this class.
 */
class InitIT {
  private static final String DATABASE_TASKS = "docker service ps --quiet shop_db";

  @AutoClose private static InstalledRelease apiarist;

  @BeforeAll
  static void install(@TempDir Path home) {
    apiarist = new InstalledRelease(home);
    apiarist.export("BASE_IMAGE", DjangoImage.onThisHost());
  }

  @Test
  void anEmptyFolderBecomesASite() throws IOException {
    OperatorShell shell = apiarist.newProject("shop");
    assertThat(
            shell.succeed(
                "apiarist init --size production --worker --region eu-central-1 --domain shop.example.com --zone Z1 --mail ops@example.com"))
        .contains("  apiarist up\n  apiarist release local\n");
    apiarist.up(shell);
    OperatorShell cloud = apiarist.withCloud(shell);

    refusesWhatCannotWork(shell);

    String first = shell.succeed("apiarist release local");

    assertThat(first).contains("The database is up to date", "as release 1");
    String visit = "curl -fsS " + InstalledRelease.site(first);
    assertThat(shell.succeed(visit)).contains("Hello from shop. This is visit 2.");
    assertThat(cloud.succeed("apiarist doctor --production"))
        .contains("on AWS: mail, https\n", "3 services: no point has failed")
        .doesNotContain("unknown");
    String database = cloud.succeed(DATABASE_TASKS);

    shell.edit("hello.py", "Hello", "Welcome");
    assertThat(shell.succeed("apiarist release local")).contains("as release 2");

    // A release requests the page before it begins, from a temporary task, and at its end.
    assertThat(shell.succeed(visit)).contains("Welcome from shop. This is visit 6.");
    assertThat(cloud.succeed("docker service logs shop_worker")).contains("A job is done: Hello");
    assertThat(cloud.succeed(DATABASE_TASKS)).isEqualTo(database);

    assertThat(shell.succeed("apiarist run local web -- cat /proc/self/environ"))
        .contains("DATABASE_URL=postgresql://");
    assertThat(shell.succeed("apiarist exec local db -- psql shop -Atc 'select 6 * 7'"))
        .contains("42");
    assertThat(shell.succeed("apiarist secrets list local")).containsPattern("db_app .* stored");
    shell.succeed("apiarist stack rollback local --watch 5s");
    assertThat(shell.succeed(visit)).contains("Hello from shop");
    assertThat(shell.succeed("apiarist remove local --yes"))
        .contains("the volume shop_data", "1.60");
    assertThat(cloud.succeed("docker service ls; docker network ls")).doesNotContain("shop_");
  }

  private static void refusesWhatCannotWork(OperatorShell shell) throws IOException {
    String dryRun = "apiarist release local --dry-run 2>&1";
    String networks = "networks: [back, proxy]\n";
    String withVolume = networks + "    volumes: [data:/uploads]\n";
    shell.edit("stack.yml", networks, withVolume);
    Command.Result shared = shell.run(dryRun);
    shell.edit("stack.yml", withVolume, networks);

    assertThat(shared.status()).isOne();
    assertThat(shared.output()).contains("shop_web: it has 2 replicas", "stop-first");

    // This registry refuses connections at once.
    String image = "127.0.0.1:9/only-here:1";
    shell.succeed("docker tag $BASE_IMAGE " + image);
    Command.Result unpushed = shell.run("POSTGRES_IMAGE=" + image + " " + dryRun);
    shell.succeed("docker image rm " + image);

    assertThat(unpushed.status()).isOne();
    assertThat(unpushed.output()).contains("shop_db: only this machine has its image " + image);
  }
}
