package dev.apiarist.cli.launcher;

import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A temporary checkout with the launcher script, and fakes of the programs that it calls. */
abstract class LauncherCheckout {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @TempDir Path checkout;
  Path temporary;

  @BeforeEach
  void installFakePrograms() throws IOException {
    temporary = Files.createDirectories(checkout.resolve("tmp"));
    Files.createDirectories(checkout.resolve("local/src"));
    copy("apiarist", "local/docker.sh", "dev/commands.sh", "dev/compile.sh", "dev/version.sh");
    copy("dev/test.sh", "dev/suites.sh", "dev/jobs.sh", "dev/modules.sh");
    Files.createDirectories(checkout.resolve("benchmarks/target"));
    Files.createDirectories(checkout.resolve("cli/target"));
    Files.writeString(checkout.resolve("cli/target/classpath"), "some.jar");
    Files.writeString(checkout.resolve("pom.xml"), "");
    Files.writeString(checkout.resolve("local/pom.xml"), "");
    Files.createDirectories(checkout.resolve("jdk/bin"));
    Files.writeString(checkout.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    fakeProgram("jdk/bin/javac", "exit 0");
    fakeProgram("jdk/bin/java", "echo \"java $*\"");
    fakeProgram("bin/mvn", "echo 'Apache Maven 3.10.3'; echo \"mvn $*\" >>\"$CHECKOUT/mvn.log\"");
    fakeProgram("bin/node", "echo v26.1.0");
    fakeProgram("bin/docker", "exit 0");
    fakeProgram("bin/dpkg-query", "echo installed");
    fakeProgram("bin/apt-cache", "exit 0");
    setUserId(1000);
  }

  /** Copies files of this project into the checkout. */
  void copy(String... files) throws IOException {
    for (String file : files) {
      Files.createDirectories(checkout.resolve(file).resolveSibling("."));
      Files.copy(Path.of("..", file), checkout.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
    }
  }

  void write(String path, String text) throws IOException {
    Files.createDirectories(checkout.resolve(path).resolveSibling("."));
    Files.writeString(checkout.resolve(path), text);
  }

  void setUserId(int id) throws IOException {
    fakeProgram("bin/id", "[ \"$1\" = -u ] && echo " + id + " || echo user");
  }

  void fakeProgram(String path, String script) throws IOException {
    write(path, "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(
        checkout.resolve(path), PosixFilePermissions.fromString("rwx------"));
  }

  Command.Result run(String program, Map<String, String> environment, String... arguments) {
    ProcessBuilder builder = new ProcessBuilder(checkout.resolve(program).toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().keySet().removeIf(name -> name.startsWith("DOCKER_"));
    builder.environment().put("PATH", checkout.resolve("bin") + ":/usr/sbin:/usr/bin:/sbin:/bin");
    builder.environment().put("JAVA_HOME", checkout.resolve("jdk").toString());
    builder.environment().put("CHECKOUT", checkout.toString());
    builder.environment().put("APIARIST_STATE", checkout.resolve("state").toString());
    builder.environment().put("APIARIST_CACHE", checkout.resolve("cache").toString());
    builder.environment().put("TMPDIR", temporary.toString());
    builder.environment().putAll(environment);
    return Command.run(LIMIT, List.of(builder));
  }

  Command.Result launch(Map<String, String> environment, String... arguments) {
    return run("apiarist", environment, arguments);
  }

  Command.Result launch(String... arguments) {
    return launch(Map.of(), arguments);
  }
}
