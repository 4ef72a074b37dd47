package dev.apiarist.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RemediesTest {
  @ParameterizedTest
  @CsvSource({
    "run ./apiarist upgrade, run ./apiarist upgrade shop",
    "./apiarist upgrade --back. Otherwise, ./apiarist upgrade shop --back. Otherwise",
    "./apiarist restore CLUSTER --from-survivor, ./apiarist restore shop --from-survivor",
    "./apiarist status shop_dump shows it, ./apiarist status shop shop_dump shows it",
    "./apiarist deploy; `./apiarist router`, ./apiarist deploy; `./apiarist router shop`"
  })
  void namesTheCluster(String written, String shown) {
    assertThat(Remedies.forCluster("shop", written)).isEqualTo(shown);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "./apiarist upgrade shop",
        "./apiarist stack releases web",
        "Usage: ./apiarist upgrade [--aws] CLUSTER",
        "./apiarist restore "
      })
  void leavesOtherTextsAlone(String text) {
    assertThat(Remedies.forCluster("shop", text)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"status web", "status CLUSTER web", "status shop web"})
  void addsOptionsAfterTheName(String command) {
    assertThat(Remedies.forCluster("shop", " --profile me", "./apiarist " + command))
        .isEqualTo("./apiarist status shop --profile me web");
  }

  @Test
  void keepsThePlaceholderWithoutAName() {
    assertThat(Remedies.forCluster("", "./apiarist resume CLUSTER")).endsWith("resume CLUSTER");
  }
}
