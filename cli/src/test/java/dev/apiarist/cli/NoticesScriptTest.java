package dev.apiarist.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script that writes a release's THIRD-PARTY-NOTICES with small jars. */
@Tag("slow")
class NoticesScriptTest {
  private static final String LIST =
      """
      Lists of 3 third-party dependencies.
           (Apache-2.0) First (and best) (org.example:first:1.0 - https://example.org/first)
           (Apache-2.0) Second (org.example:second:2.0 - no url defined)
           (MIT) Third (org.example:third:3.0 - https://example.org/third)
      """;

  @TempDir private Path folder;

  @Test
  void printsEachTextOnceBelowTheFilesThatHaveIt() throws Exception {
    Result result =
        notices(
            jar("first-1.0.jar", "META-INF/NOTICE.txt", "Copyright Example"),
            jar("second-2.0.jar", "META-INF/NOTICE", "Copyright Example"),
            jar("third-3.0.jar", "LICENSE.md", "Permission of the third"));

    assertThat(result.status()).as(result.output()).isZero();
    assertThat(result.output())
        .contains("(MIT) Third (org.example:third:3.0", "Apache License", "Permission of the third")
        .containsOnlyOnce("Copyright Example")
        .containsSubsequence(
            "first-1.0.jar/META-INF/NOTICE.txt",
            "second-2.0.jar/META-INF/NOTICE",
            "Copyright Example");
  }

  @ParameterizedTest
  @ValueSource(strings = {"MIT", "(MIT OR GPL-3.0-or-later)"})
  void findsAPackageInAnArchiveInAJar(String license) throws Exception {
    Result result = notices(jarWithPackage(license));

    assertThat(result.status()).as(result.output()).isZero();
    assertThat(result.output()).contains(") inner@4.0", "Copyright Inner");
  }

  @ParameterizedTest
  @ValueSource(strings = {"AGPL-3.0-only", "(MIT AND GPL-3.0-only)", "SEE LICENSE IN MIT", ""})
  void refusesAPackageWhoseLicenseIsNotAllowed(String license) throws Exception {
    assertFails(notices(jarWithPackage(license)), "inner@4.0 has the licence " + license);
  }

  @Test
  void refusesAPackageInTheListOfABundle() throws Exception {
    Path cli = Files.createDirectory(folder.resolve("cli"));
    Files.writeString(
        cli.resolve("THIRD_PARTY_LICENSES"), "** inner@4.0 - https://example.org | SSPL-1.0\n");

    assertFails(notices(cli), "inner@4.0 has the licence SSPL-1.0");
  }

  @Test
  void refusesAJarThatMavenHasNotChecked() throws Exception {
    assertFails(
        notices(jar("DynamoDBLocal-2.6.1.jar", "LICENSE.txt", "Do not distribute")),
        "DynamoDBLocal-2.6.1.jar is not in");
  }

  @Test
  void refusesAJarWithoutTheCopyrightNoticeThatItsLicenseDemands() throws Exception {
    assertFails(notices(jar("third-3.0.jar", "README", "")), "lacks the text of its licence");
  }

  @Test
  void refusesBundledCodeWithoutALicense() throws Exception {
    String map = "{\"sources\": [\"webpack://x/node_modules/outer/node_modules/inner/index.js\"]}";

    assertFails(notices(jar("first-1.0.jar", "main.js.map", map)), "first-1.0.jar contains inner");
  }

  @Test
  void acceptsOnlyReviewedWebAssembly() throws Exception {
    assertThat(notices(jar("first-1.0.jar", "node_modules/aws-cdk/lib/index_bg.wasm", "")).status())
        .isZero();
    assertFails(
        notices(jar("first-1.0.jar", "node_modules/other/index_bg.wasm", "")),
        "review the licences in");
  }

  private static void assertFails(Result result, String message) {
    assertThat(result.output()).contains(message);
    assertThat(result.status()).isOne();
  }

  private Path jarWithPackage(String license) throws IOException {
    String description =
        "{\"name\": \"inner\", \"version\": \"4.0\", \"license\": \"%s\"}".formatted(license);
    byte[] layer =
        zip(
            Map.of(
                "node_modules/inner/package.json", description.getBytes(UTF_8),
                "node_modules/inner/license", "Copyright Inner".getBytes(UTF_8)));
    return Files.write(folder.resolve("first-1.0.jar"), zip(Map.of("layer.zip", layer)));
  }

  private Path jar(String name, String file, String text) throws IOException {
    return Files.write(folder.resolve(name), zip(Map.of(file, text.getBytes(UTF_8))));
  }

  private static byte[] zip(Map<String, byte[]> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue());
      }
    }
    return bytes.toByteArray();
  }

  private Result notices(Path... paths) throws IOException, InterruptedException {
    Path list = Files.writeString(folder.resolve("THIRD-PARTY.txt"), LIST);
    List<String> command = new ArrayList<>(List.of("./notices.sh", list.toString()));
    for (Path path : paths) {
      command.add(path.toString());
    }
    Process script = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(script.getInputStream().readAllBytes(), UTF_8);
    return new Result(script.waitFor(), output);
  }

  private record Result(int status, String output) {}
}
