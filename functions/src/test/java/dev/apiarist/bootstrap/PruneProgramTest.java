package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code apiarist-prune} on a made-up disk. Each removal begins with its minute. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class PruneProgramTest {
  private static final String PROGRAM = "usr/local/sbin/apiarist-prune";
  private static final String IMAGES = " image prune --all --force";
  private static final String OLD_IMAGES = IMAGES + " --filter until=24h";

  @TempDir Path directory;
  @AutoClose private BootTestCluster cluster;
  private Machine machine;

  @BeforeEach
  void boot() throws IOException {
    cluster = new BootTestCluster(directory);
    machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
    assertThat(machine.boot().status()).isZero();
    Instant now = Instant.now();
    machine.program(
        "docker",
        """
        case "$*" in
        ps*status=*) ;; # on a full disk, the list has outdated states
        ps*label=com.docker.swarm.task.id) printf '%%s\\n' old unknown recent ending created running ;;
        inspect*created | inspect*running) echo "$4 0001-01-01T00:00:00Z" ;;
        inspect*old) echo dead %s ;;
        inspect*recent) echo exited %s ;;
        inspect*ending) echo exited %s ;;
        inspect*) exit 1 ;;
        *) echo "$(<minute) $*" >>removals ;;
        esac
        """
            .formatted(
                now.minus(Duration.ofHours(25)),
                now.minus(Duration.ofHours(23)),
                now.plus(Duration.ofHours(1))));
  }

  @Test
  void removesOnlyOldContainersWhileTheDiskHasRoom() throws IOException {
    assertThat(removals(61, "80% 6000 5%")).containsExactly("60 rm --volumes old");
    assertThat(Commands.run(machine.root, "shellcheck", PROGRAM).output()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"81% 5800 5%", "95% 10240 5%"})
  void removesOldImagesFromAFillingDiskAfterTheFirstHour(String disk) throws IOException {
    assertThat(removals(70, disk)).containsExactly("60 rm --volumes old", 60 + OLD_IMAGES);
  }

  @ParameterizedTest
  @ValueSource(strings = {"90% 3000 5%", "20% 24000 90%"})
  void removesEndedTasksLastFromANearlyFullDisk(String disk) throws IOException {
    assertThat(removals(1, disk))
        .containsExactly(
            1 + OLD_IMAGES, 1 + IMAGES, "1 rm --volumes old", "1 rm --volumes recent", 1 + IMAGES);
  }

  @Test
  void stopsAsSoonAsTheDiskHasRoom() throws IOException {
    assertThat(removals(5, "$([[ -e removals ]] && echo 89 || echo 99)% 300 5%"))
        .containsExactly(1 + OLD_IMAGES);
  }

  @Test
  void waitsLongerAfterEachVainAttemptUntilTheDiskGrows() throws IOException {
    assertThat(removals(52, "$(($(<minute) < 50 ? 96 : 97))% 900 5%"))
        .filteredOn(it -> it.endsWith(OLD_IMAGES))
        .map(it -> it.replace(OLD_IMAGES, ""))
        .containsExactly("1", "3", "7", "15", "31", "47", "50", "52");
  }

  @Test
  void ignoresTheDiskOfAContainersHost() throws IOException {
    Files.createFile(machine.root.resolve(".dockerenv"));

    assertThat(removals(60, "100% 0 5%")).containsExactly("60 rm --volumes old");
  }

  private List<String> removals(int minutes, String disk) throws IOException {
    Files.writeString(machine.root.resolve("minute"), "0\n");
    machine.program(
        "sleep",
        "read -r last <minute && ((last < %d)) && echo $((last + $1 / 60)) >minute"
            .formatted(minutes));
    machine.program("df", "echo " + disk);
    machine.run(PROGRAM);
    return machine.lines("removals");
  }
}
