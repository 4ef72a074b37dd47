package dev.apiarist.cli.release.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.json.Json;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryTest {
  private static final String HOST = "123456789012.dkr.ecr.eu-north-1.amazonaws.com";

  private final Registry ecr = Registry.inEcr(new RegistryLogin(HOST, "AWS", "fresh"));

  @Test
  void itsOwnImageGetsTheLogin() {
    byte[] header = Base64.getUrlDecoder().decode(ecr.headerFor(new Image(HOST + "/shop:1")));

    assertThat(Json.parse(new String(header, UTF_8)))
        .isEqualTo(Map.of("username", "AWS", "password", "fresh"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "postgres:17",
        "999999999999.dkr.ecr.eu-north-1.amazonaws.com/shop:1",
        "123456789012.dkr.ecr.us-east-1.amazonaws.com/shop:1",
        HOST + ".example.com/shop:1",
        "mirror.example.com/" + HOST + "/shop:1"
      })
  void noOtherRegistryGetsTheLogin(String image) {
    assertThat(ecr.headerFor(new Image(image))).isEmpty();
  }

  @Test
  void theLocalCloudHasNoLogin() {
    Registry local = Registry.inLocalCloud("registry:5000");

    assertThat(local.headerFor(new Image("registry:5000/shop:1"))).isEmpty();
  }
}
