package dev.apiarist.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.config.ConfigReader;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpCommandTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {group: web}                                     | http://127.0.0.1:32080
          {group: web, domain: shop.example.com, zone: Z1} | http://127.0.0.1:32443
          """)
  void printsAnAddressThatDoesNotRedirect(String ingress, String address) {
    String yaml = "{cluster: shop, groups: {web: {min: 1, max: 1}}, ingress: " + ingress + "}";

    assertThat(
            UpCommand.site(
                ConfigReader.parse("shop.yaml", yaml).ingress(), Map.of(80, 32080, 443, 32443)))
        .get()
        .asString()
        .contains(address);
  }
}
