package dev.apiarist.cli.release.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.infra.config.ConfigReader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users own the projects that {@code init} of version 0.7 wrote, so no fix reaches their files. */
class SavedDestinationsTest {
  @ParameterizedTest
  @ValueSource(strings = {"blog", "shop"})
  void aProjectStillHasItsClusterItsBuildAndItsDestinations(String name) {
    Path project = SavedFormats.V7.path("init/" + name);

    ProjectFiles files = ProjectFiles.read(List.of(project.resolve("stack.yml").toString()));

    assertThat(files.builds()).containsOnlyKeys("IMAGE");
    assertThat(files.settings().destination("production").variables())
        .containsEntry("AWS_REGION", "eu-west-1");
    assertThat(files.settings().destination("local").stack()).isEqualTo(name);
    assertThat(ConfigReader.read(project.resolve("apiarist.yaml")).cluster().value())
        .isEqualTo(name);
  }
}
