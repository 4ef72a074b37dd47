package dev.apiarist.cli.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.config.ConfigReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What {@code trial --local} cannot show: the parts of the list that only run on AWS. */
class ChecksTest {
  @ParameterizedTest
  @EnumSource
  void needOnlyEarlierChecksAndHaveTheirOwnNames(TrialSize size) {
    List<String> earlier = new ArrayList<>();
    for (Check check : size.checks()) {
      assertThat(earlier).as(check.name()).doesNotContain(check.name());
      assertThat(check.needs()).as(check.name()).allMatch(earlier::contains);
      earlier.add(check.name());
    }
  }

  @Test
  void haveALoadBalancerOnlyIfOneOfThemNeedsIt() {
    List<Check> others = Runner.select(Checks.all(), List.of(), List.of("load-balancer"));

    assertThat(Checks.all())
        .map(Check::name)
        .filteredOn(name -> others.stream().map(Check::name).noneMatch(name::equals))
        .containsExactly("load-balancer", "publish", "udp", "guide", "example", "docker-29");
    assertThat(ConfigReader.parse("", Checks.configuration("t", false, others)).ingress())
        .isEmpty();
    assertThat(Checks.configuration("t", true, Checks.all()))
        .contains(
            "\ningress: {group: front, ports: [80, 8080, 7777/udp], publish: 18080-18080}\n",
            "useInterval: 2s}",
            "downGrace: 1m}");
  }

  @Test
  void haveAtMostTwoInstancesInTheSmallTrialAndALoadBalancerOnlyForTheGuide() {
    List<Check> others = Runner.select(Checks.small(), List.of(), List.of("guide"));
    var config = ConfigReader.parse("", Checks.smallConfiguration("t", Checks.small()));

    assertThat(config.managers().max()).isEqualTo(1);
    assertThat(config.groups()).singleElement().matches(group -> group.max() == 1);
    assertThat(config.ingress()).isPresent();
    assertThat(ConfigReader.parse("", Checks.smallConfiguration("t", others)).ingress()).isEmpty();
    assertThat(Checks.leftOut(Checks.small())).contains("manager").doesNotContain("alarm", "guide");
  }

  @Test
  void haveValidConfigurationsForAws() {
    String first = Checks.configuration("trial-abc123", false, Checks.all());

    String lowered = CapacityChecks.withLowerMaximum(first);
    assertThat(lowered).contains("work: {max: 1,");
    for (String text : List.of(first, lowered, first + AccountChecks.DOCKER_29)) {
      assertThat(ConfigReader.parse("trial.yaml", text).cluster().value())
          .isEqualTo("trial-abc123");
    }
  }
}
