package dev.apiarist.local.engine;

import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/** Boots a node's image with a kernel that has features which this host's may lack. */
final class UserModeLinux {
  private static final String KERNEL = "/usr/bin/linux.uml";
  private static final Path RESOURCES = Path.of("src/test/resources/dev/apiarist/local/engine");

  /**
   * Its source says why the kernel needs it. Shares that run side by side each compile their own.
   */
  private static final Path LIBRARY =
      Path.of("target/whole-xstate-" + ProcessHandle.current().pid() + ".so");

  private static boolean isCompiled;

  private UserModeLinux() {}

  /**
   * Runs a machine without a network until it powers off, and returns the output of its console.
   *
   * @param folders the folders of this host by their path in the machine, which may end with {@code
   *     :ro}
   * @param script a script among the resources of this package, with its arguments
   */
  static String run(Map<String, Path> folders, String script) {
    Assumptions.assumeTrue(
        Files.exists(Path.of(KERNEL)), "user-mode Linux is a package of Debian for x86");
    NodeImage.TRIXIE.ensure(new Docker(), System.out::println);
    Map<String, Path> all = new HashMap<>(folders);
    all.put(KERNEL + ":ro", Path.of(KERNEL));
    all.put("/usr/lib/modules:ro", Path.of("/usr/lib/uml/modules"));
    all.put("/test:ro", RESOURCES);
    all.put("/whole-xstate.so:ro", library());
    List<String> command = new ArrayList<>(List.of("docker", "run", "--pull=never", "--rm"));
    command.addAll(List.of("--network", "none", "--tmpfs", "/tmp:exec", "--env", "TMPDIR=/tmp"));
    command.addAll(List.of("--env", "LD_PRELOAD=/whole-xstate.so"));
    all.forEach(
        (target, source) ->
            command.addAll(
                List.of("--volume", source.toAbsolutePath().normalize() + ":" + target)));
    command.addAll(List.of("--entrypoint", "timeout", NodeImage.TRIXIE.tag(), "29m", KERNEL));
    command.addAll(List.of("mem=2G", "rootfstype=hostfs", "rootflags=/", "rw", "quiet"));
    command.addAll(List.of("con=null", "con0=null,fd:1", "ssl=null"));
    command.addAll(List.of("init=/usr/bin/bash", "--", "/test/" + script));
    return Command.run(Duration.ofMinutes(30), Map.of(), command).output();
  }

  private static synchronized Path library() {
    if (!isCompiled) {
      String gcc =
          "gcc -shared -fPIC -O2 -Wall -Wextra -Werror -o "
              + LIBRARY
              + " "
              + RESOURCES.resolve("whole-xstate.c");
      String _ = Command.run(Wait.QUICK.limit(), Map.of(), List.of(gcc.split(" "))).required("gcc");
      isCompiled = true;
    }
    return LIBRARY;
  }
}
