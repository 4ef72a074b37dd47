package dev.apiarist.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.destination.StackVariables;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.files.StubEngine;
import dev.apiarist.cli.stack.files.Variables;
import dev.apiarist.controller.labels.IneffectiveLabels;
import dev.apiarist.request.ScalingPolicy.ServiceDefaults;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The projects of {@code init} have nothing for which a release refuses a new service. */
@Tag("slow") // It needs the docker command.
class InitProjectsTest {
  @ParameterizedTest
  @ValueSource(strings = {"examples/shop", "compat/0.7/init/shop", "compat/0.7/init/blog"})
  void releaseWithoutAnEdit(String folder) {
    ProjectFiles project = ProjectFiles.read(List.of("../" + folder + "/stack.yml"));
    Variables shell =
        Variables.read(List.of()).with(Map.of("DATA_ZONE", "eu-west-1a", "SLEEP_AFTER", "30m"));
    StackVariables variables = new StackVariables(project, shell, List.of(), Optional.empty());
    Destination local = project.settings().destination("local");

    variables.requireClearValues(local, new StubEngine().swarm(local.stack()));

    assertThat(variables.outline(local).services())
        .isNotEmpty()
        .map(Spec::service)
        .flatMap(it -> IneffectiveLabels.mistakes(it, ServiceDefaults.STANDARD.labelsOf(it)))
        .isEmpty();
  }
}
