package dev.apiarist.cli.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.ConfigurationFile;
import dev.apiarist.cli.preflight.Report;
import dev.apiarist.local.account.ImitatedAccount;
import dev.apiarist.local.account.ImitatedAccount.Trait;
import dev.apiarist.local.checkout.Checkout;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialPreflightTest {
  private static final String NAME = "trial-3fa9c1";
  private static final String RAISE = "L-1216C47A --desired-value";

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"WHOLE, 8, true", "WHOLE, 23, true", "WHOLE, 24, false", "SMALL, 5, false"})
  void needsTheQuotaForItsLargestClusterAndOffersNoChangeOfItsFile(
      TrialSize size, int quota, boolean stops) {
    Report report = preflight(size, LocalSite.NEW_ACCOUNT, quota);

    assertThat(report.stops()).as(report.text()).isEqualTo(stops);
    assertThat(report.text().contains(RAISE)).isEqualTo(stops);
    assertThat(report.text()).doesNotContain("set: ", "YAML");
  }

  /** Other instances of a crowded account use 60 vCPUs. */
  @Test
  void needsFourFreeCpusForTheSmallTrial() {
    Set<Trait> crowded = Set.of(Trait.NEW, Trait.CROWDED);

    assertThat(preflight(TrialSize.SMALL, crowded, 63).text()).contains(RAISE);
    assertThat(preflight(TrialSize.SMALL, crowded, 64).text()).doesNotContain(RAISE);
  }

  private Report preflight(TrialSize size, Set<Trait> traits, int quota) {
    Path file = folder.resolve("apiarist.yaml");
    Checkout.writePrivately(file, size.configuration(NAME, false, size.checks()));
    try (ImitatedAccount account = new ImitatedAccount(traits)) {
      account.bootstrap();
      AwsAccess aws = new AwsAccess(account.shell());
      aws.json(
          "servicequotas",
          "1.1",
          "ServiceQuotasV20190624.RequestServiceQuotaIncrease",
          Map.of("ServiceCode", "ec2", "QuotaCode", "L-1216C47A", "DesiredValue", quota));
      return new TrialPreflight(aws, size).run(ConfigurationFile.read(file));
    }
  }
}
