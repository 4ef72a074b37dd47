package dev.apiarist.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.preflight.MonthlyCost;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's prices of {@code init}'s clusters are those that the commands calculate. */
class CostsPageTest {
  @TempDir private Path folder;

  private long dollars(String size, String architecture, String isNew) {
    Defaults defaults = new Defaults(new ProjectFolder(folder), Map.of());
    Map<Question, String> flags =
        Map.of(
            Question.NAME, "shop",
            Question.REGION, "us-east-1",
            Question.SIZE, size,
            Question.ARCHITECTURE, architecture,
            Question.NEW_ACCOUNT, isNew);
    Project project = defaults.project(new Interview(flags, defaults, Optional.empty()).run());
    assertThat(project.hasDatabase()).isTrue();
    return Math.round(MonthlyCost.estimate(project.cluster()).minimum());
  }

  @Test
  void theSmallClusterKeepsItsBudget() {
    assertThat(dollars("small", "amd64", "no")).isLessThanOrEqualTo(88);
    assertThat(dollars("small", "arm64", "no")).isLessThanOrEqualTo(82);
  }

  @Test
  void theManualAndTheReadmeHaveTheCalculatedPrices() {
    String small = "$" + dollars("small", "amd64", "no") + " a month";
    String production = "$" + dollars("production", "amd64", "no");
    String arm =
        "$%d and $%d"
            .formatted(dollars("small", "arm64", "no"), dollars("production", "arm64", "no"));

    assertThat(Path.of("../README.md")).content().contains(small, production, arm);
    assertThat(Path.of("../docs/costs.md"))
        .content()
        .contains(small, production, arm, "$" + dollars("small", "amd64", "yes"));
  }
}
