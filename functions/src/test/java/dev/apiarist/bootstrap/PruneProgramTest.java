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
  private static final String OLD_IMAGE = " image rm aged";
  private static final String NEW_IMAGE = " image rm fresh";

  /**
   * An engine with a file of names for each image. As in both of moby's stores (image_delete.go),
   * it refuses the ID of an image with several names, and protects only a used image's last name.
   */
  private static final String IMAGE_STORE =
      """
      cd images || exit
      remove() {
        local image names
        for image in *; do
          names=($(<"$image"))
          [[ " $image ${names[*]} " == *" $1 "* ]] || continue
          if ((${#names[@]} > 1)); then
            [[ $1 != "$image" ]] && echo ${names[@]/#$1} >"$image"
          else
            [[ $image != used* ]] && rm "$image"
          fi
          return
        done
        return 1
      }
      case "$*" in
      'image ls --all '*) printf '%s\\n' * ;;
      'image inspect '*Created*) echo 2020-01-01T00:00:00Z ;;
      'image inspect '*RepoTags*RepoDigests*) echo "$(<"${!#}")" ;;
      'image rm '[!-]*) for name in "${@:3}"; do remove "$name"; done ;;
      'ps --all '*ancestor=used*) echo container ;;
      'ps --all '*ancestor=unknown) exit 1 ;;
      ps*) ;;
      *) echo "$*" >>../removals ;;
      esac
      """;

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
        inspect*old) echo dead %1$s ;;
        inspect*recent) echo exited %2$s ;;
        inspect*ending) echo exited %3$s ;;
        inspect*) exit 1 ;;
        'image ls '*) printf '%%s\\n' aged fresh ;;
        'image inspect '*aged) echo %1$s ;;
        'image inspect '*fresh) echo %2$s ;;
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
    assertThat(removals(70, disk)).containsExactly("60 rm --volumes old", 60 + OLD_IMAGE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"90% 3000 5%", "20% 24000 90%"})
  void removesEndedTasksLastFromANearlyFullDisk(String disk) throws IOException {
    assertThat(removals(1, disk))
        .containsExactly(
            1 + OLD_IMAGE,
            1 + OLD_IMAGE,
            1 + NEW_IMAGE,
            "1 rm --volumes old",
            "1 rm --volumes recent",
            1 + OLD_IMAGE,
            1 + NEW_IMAGE);
  }

  @Test
  void removesEveryUnusedImageWithoutThePruneThatAbortsPulls() throws IOException {
    Path images =
        storeImages(
            Map.of(
                "dangling", "",
                "tag", "a:1",
                "tags", "b:1 b:2 c:1",
                "digest", "d@sha256:1",
                "digests", "e@sha256:2 f@sha256:2"));

    assertThat(removals(1, "95% 900 5%")).isEmpty();
    assertThat(images).isEmptyDirectory();
  }

  @Test
  void keepsEveryNameOfAnImageThatMayHaveAContainer() throws IOException {
    Map<String, String> names = Map.of("used", "a:1", "used-tags", "b:1 b:2", "unknown", "c:1 c:2");
    Path images = storeImages(names);

    assertThat(removals(1, "95% 900 5%")).isEmpty();
    names.forEach((image, own) -> assertThat(images.resolve(image)).hasContent(own));
  }

  @Test
  void stopsAsSoonAsTheDiskHasRoom() throws IOException {
    assertThat(removals(5, "$([[ -e removals ]] && echo 89 || echo 99)% 300 5%"))
        .containsExactly(1 + OLD_IMAGE);
  }

  @Test
  void waitsLongerAfterEachVainAttemptUntilTheDiskGrows() throws IOException {
    assertThat(removals(52, "$(($(<minute) < 50 ? 96 : 97))% 900 5%"))
        .filteredOn(it -> it.endsWith("recent"))
        .map(it -> it.replace(" rm --volumes recent", ""))
        .containsExactly("1", "3", "7", "15", "31", "47", "50", "52");
  }

  @Test
  void ignoresTheDiskOfAContainersHost() throws IOException {
    Files.createFile(machine.root.resolve(".dockerenv"));

    assertThat(removals(60, "100% 0 5%")).containsExactly("60 rm --volumes old");
  }

  private Path storeImages(Map<String, String> names) throws IOException {
    Path images = Files.createDirectory(machine.root.resolve("images"));
    for (Map.Entry<String, String> image : names.entrySet()) {
      Files.writeString(images.resolve(image.getKey()), image.getValue());
    }
    machine.program("docker", IMAGE_STORE);
    return images;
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
