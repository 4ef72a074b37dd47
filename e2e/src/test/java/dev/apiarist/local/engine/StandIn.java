package dev.apiarist.local.engine;

import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The program of {@code stand-in.c}.
 *
 * @param program its file on this host
 * @param image an image for services, with the entry point {@code /app}
 */
public record StandIn(Path program, String image) {
  private static final String NAME = "/stand-in:1";

  private static final String PUBLISH =
      """
      set -euo pipefail
      gcc -static -pthread -O2 -s -Wall -Wextra -Werror -o "$FOLDER/app" "$SOURCE"
      tar -C "$FOLDER" -c app | docker import --change 'ENTRYPOINT ["/app"]' - "$IMAGE"
      trap 'docker rmi "$IMAGE"' EXIT
      docker push --quiet "$IMAGE"
      """;

  /** Compiles the program into a folder, and pushes its image. */
  public static StandIn publish(Path folder, ImageRegistry.Address registry) {
    Map<String, String> names =
        Map.of(
            "FOLDER", folder.toString(),
            "SOURCE", Guest.RESOURCES.resolve("stand-in.c").toString(),
            "IMAGE", registry.forThisHost() + NAME);
    Command.run(Wait.ENGINES.limit(), names, List.of("bash", "-c", PUBLISH))
        .required("cannot publish the stand-in");
    return new StandIn(folder.resolve("app"), registry.forMachines() + NAME);
  }

  /** The command that sends requests from this host to port 80 of a guest. */
  public ProcessBuilder load(Guest guest) {
    return new ProcessBuilder(program.toString(), "load", guest.address());
  }

  /** Whether port 80 of a guest answers this host. */
  public boolean answersAt(Guest guest) {
    List<String> ask = List.of(program.toString(), "idle", guest.address(), "0");
    return Command.run(Wait.ENGINES.limit(), Map.of(), ask).succeeded();
  }
}
