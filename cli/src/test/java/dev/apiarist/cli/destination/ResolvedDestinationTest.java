package dev.apiarist.cli.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.Main;
import dev.apiarist.cli.access.FakeAws;
import dev.apiarist.cli.release.settings.Destination;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

class ResolvedDestinationTest {
  private final FakeAws aws = new FakeAws();

  @BeforeEach
  void answer() {
    aws.answer("GetCallerIdentity", "{\"Arn\": \"arn:aws:iam::123456789012:user/me\"}");
    aws.answer(
        "DescribeStacks",
        "{\"Stacks\": [{\"Outputs\": [{\"OutputKey\": \"DefaultDNSTarget\", \"OutputValue\": \"LB.example\"}]}]}");
  }

  @AfterEach
  void stop() {
    aws.close();
  }

  private ResolvedDestination target(String account, String... domains) {
    var cluster = new Destination.AwsCluster("main", "eu-north-1", Optional.of(account));
    return ResolvedDestination.of(
        new Destination(
            "production",
            Optional.of(cluster),
            "shop",
            List.of(domains),
            Map.of(),
            Optional.empty()),
        aws.shell());
  }

  @Test
  void everyCallUsesTheDestinationsRegion() {
    ResolvedDestination target = target("123456789012");

    assertThat(target.site().orElseThrow().address()).hasToString("http://lb.example");
    assertThat(aws.signers())
        .containsExactly("shell/eu-north-1/sts", "shell/eu-north-1/cloudformation");
    assertThat(target.describe())
        .isEqualTo(
            "production is the stack shop in the cluster main, in the account 123456789012 in eu-north-1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ./apiarist stack rollback --to 3 --service shop_db shop. | ./apiarist stack rollback --to 3 --service shop_db production -c a.yml.
          ./apiarist stack releases STACK lists                    | ./apiarist stack releases production -c a.yml lists
          ./apiarist logs -f shop_web, or ./apiarist doctor        | ./apiarist logs -f production -c a.yml web, or ./apiarist doctor main --region r
          ./apiarist secrets set DESTINATION KEY                   | ./apiarist secrets set production -c a.yml KEY
          remove them: docker stack rm shop                        | remove them: ./apiarist remove production -c a.yml
          ./apiarist logs shop-staging_web                         | ./apiarist connect main --region r && ./apiarist logs --context main shop-staging_web
          docker stack rm shop-staging                             | ./apiarist connect main --region r && docker --context main stack rm shop-staging
          """)
  void remediesReachTheDestinationAlsoWhenTheyAreAdaptedTwice(String advice, String expected) {
    DestinationAdvice remedies =
        new DestinationAdvice(target("123456789012"), " -c a.yml", " --region r");

    assertThat(remedies.putInto(advice)).isEqualTo(expected);
    assertThat(remedies.putInto(expected)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "logs, shop_web, production web",
    "exec, shop_web, production web",
    "run, shop_web, production web",
    "stack rollback, shop, production",
    "stack releases, shop, production"
  })
  void aRemedyGetsItsDestinationAfterAnyFlag(String command, String written, String adapted) {
    DestinationAdvice remedies = new DestinationAdvice(target("123456789012"), "", "");
    CommandLine found = Main.commands();
    for (String word : command.split(" ", -1)) {
      found = Objects.requireNonNull(found.getSubcommands().get(word));
    }
    Set<String> chooseSwarm = Set.of("--context", "--compose-file", "--profile", "--region");

    for (OptionSpec option : found.getCommandSpec().options()) {
      if (!chooseSwarm.contains(option.longestName())) {
        for (String flag : option.names()) {
          String value = option.arity().max() > 0 ? " 5" : "";
          String start = "./apiarist %s %s%s ".formatted(command, flag, value);
          assertThat(remedies.putInto(start + written)).isEqualTo(start + adapted);
        }
      }
    }
  }

  @Test
  void aPrintedCommandOfAwsHasTheDestinationsRegion() {
    assertThat(target("123456789012").awsCommand()).isEqualTo("aws --region eu-north-1");
  }

  @Test
  void onlyADomainNeedsACertificate() {
    assertThat(target("123456789012", "a.example.com", "b.example.com").hostForCertificate())
        .contains("a.example.com");
    assertThat(target("123456789012").hostForCertificate()).isEmpty();
  }

  @Test
  void refusesAnotherAccount() {
    assertThatThrownBy(() -> target("999999999999"))
        .hasMessageContaining("account 999999999999, but your credentials are for 123456789012")
        .hasMessageEndingWith("choose others with --profile");
  }

  @Test
  void theCheckAsksTheLoadBalancerInPlaceOfTheDomain() {
    URI page = URI.create("https://shop.example.com/up");

    assertThat(target("123456789012", "shop.example.com").site().orElseThrow().endpoint(page))
        .hasToString("https://LB.example");
  }
}
