package dev.apiarist.cli.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.cli.stack.files.Variables;
import dev.apiarist.local.checkout.Checkout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StackVariablesTest {
  private static final String STACK =
      """
      x-apiarist:
        destinations:
          production: {cluster: shop, region: eu-west-1, stack: shop}
          moved: {cluster: next, region: eu-west-1, stack: shop, variables: {FILE_SYSTEM: old.test}}
          local: {stack: shop}
      volumes:
        uploads: {driver_opts: {device: "${FILE_SYSTEM_ROOT:?}/uploads"}}
      """;

  private final ProjectFiles project;

  StackVariablesTest(@TempDir Path folder) {
    Checkout.writePrivately(folder.resolve("stack.yml"), STACK);
    project = ProjectFiles.read(List.of(folder.resolve("stack.yml").toString()));
  }

  @ParameterizedTest
  @CsvSource({
    "production, :, 'addr=own.test,nfsvers=4.1,'",
    "moved, :, 'addr=old.test,nfsvers=4.1,'",
    "local, /mnt/efs, bind"
  })
  void leadToTheFileSystemOfADestination(String destination, String root, String options) {
    Map<String, String> values =
        variables(Optional.of("own.test"))
            .of(project.settings().destination(destination), Map.of())
            .fixed();

    assertThat(values).containsEntry("FILE_SYSTEM_ROOT", root);
    assertThat(values.get("FILE_SYSTEM_OPTIONS")).startsWith(options);
  }

  @Test
  void nameTheLineThatAClusterWithoutAFileSystemLacks() {
    assertThatThrownBy(
            () -> variables(Optional.empty()).outline(project.settings().destination("local")))
        .hasMessageContaining("lacks this line:\n    storage: {efs: true}");
  }

  private StackVariables variables(Optional<String> fileSystem) {
    return new StackVariables(project, Variables.read(List.of()), List.of(), fileSystem);
  }
}
