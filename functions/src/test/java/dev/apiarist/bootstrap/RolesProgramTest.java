package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of the credentials endpoint, which are written in Python. */
@Tag("slow")
class RolesProgramTest {
  @Test
  void passesItsUnitTests(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("roles.py"), ScriptFiles.read("roles.py"));
    String tests = Path.of("src/test/python/test_roles.py").toAbsolutePath().toString();

    Commands.Result result =
        Commands.run(
            folder, Map.of("PYTHONPATH", folder.toString()), List.of("python3", "-B", tests));

    assertThat(result.output()).containsPattern("Ran [1-9]").doesNotContain("Traceback");
    assertThat(result.status()).isZero();
  }
}
