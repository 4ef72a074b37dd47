package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.release.image.ImageTag;
import dev.apiarist.cli.release.image.Images;
import dev.apiarist.cli.release.image.LocalDocker;
import dev.apiarist.cli.release.image.Registry;
import dev.apiarist.cli.release.image.ReleaseImage;
import dev.apiarist.cli.release.settings.Build;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.json.Json;
import dev.apiarist.local.engine.EngineFixture;
import dev.apiarist.local.engine.ImageRegistry;
import dev.apiarist.local.engine.MachineNetwork;
import dev.apiarist.local.engine.NodeImage;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds, pushes and pulls with a real engine and a real registry. */
@Tag("integration")
class ReleaseImagesTest {
  private static final String BARE_STAGE =
      """
      FROM scratch AS bare
      COPY Dockerfile /app
      VOLUME /uploads
      ENTRYPOINT ["/app", "it's"]
      """;

  @Test
  void anUnchangedImageKeepsTheNameThatIsDeployed(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("Dockerfile"), BARE_STAGE + "FROM " + NodeImage.TRIXIE.tag());
    Build.Call bare = new Build.Call(List.of("--target=bare", folder.toString()), Map.of());
    Build.Call whole = new Build.Call(List.of(folder.toString()), Map.of());
    try (EngineFixture engine = EngineFixture.open()) {
      MachineNetwork network = MachineNetwork.open(engine.docker(), engine.installation());
      ImageRegistry.Address address =
          ImageRegistry.start(engine.docker(), network, EngineFixture.freePort()).address();
      Registry registry = Registry.inLocalCloud(address.forMachines());
      try {
        Images fresh = images(registry, List.of());
        ReleaseImage first = fresh.push(fresh.build("IMAGE", "shop", tag("1"), bare));
        String reference = first.reference().reference();

        assertThat(reference).startsWith(address.forMachines() + "/shop:1@sha256:");
        assertThat(first.local().programs()).isEmpty();
        assertThat(first.local().volumes()).containsExactly("/uploads");
        assertThat(first.variables()).containsEntry("IMAGE_ENTRYPOINT", "'/app' 'it'\\''s'");

        Images later = images(registry, List.of(service(reference)));
        ReleaseImage same = later.build("IMAGE", "shop", tag("2"), bare);
        ReleaseImage other = later.build("IMAGE", "shop", tag("3"), whole);

        assertThat(same).isEqualTo(first);
        assertThat(other.needsPush()).isTrue();
        assertThat(other.local().programs()).contains("sh", "bash", "curl");
        assertThat(List.of("1", first.reference().brief(), reference))
            .allSatisfy(it -> assertThat(fresh.pull("IMAGE", "shop", it)).isEqualTo(first));
        assertThatThrownBy(() -> fresh.pull("IMAGE", "shop", "shop:1@0000000"))
            .hasMessageContaining("now names another image");
      } finally {
        String all = address.forThisHost() + "/shop";
        Command.run(
            Wait.ENGINES.limit(),
            Map.of(),
            List.of("docker", "rmi", all + ":1", all + ":2", all + ":3"));
      }
    }
  }

  @Test
  void theContextOfAClusterIsNotUsedForBuilds(@TempDir Path folder) {
    Map<String, String> settings = Map.of("DOCKER_CONFIG", folder.toString());
    String create =
        "docker context create shop --description 'Apiarist cluster shop' --docker host=unix://$DOCKER_CONFIG/none && docker context use shop";
    Command.run(Wait.ENGINES.limit(), settings, List.of("sh", "-c", create)).required("docker");

    // The engine of that context would not answer.
    assertThatNoException()
        .isThrownBy(
            () ->
                LocalDocker.connect(
                    Map.of("DOCKER_CONFIG", folder.toString(), "DOCKER_CONTEXT", "shop")));
  }

  private static Images images(Registry registry, List<Spec> deployed) {
    Terminal out = new Terminal(System.out, InstantSource.system());
    return new Images(LocalDocker.connect(), registry, Optional.empty(), deployed, true, out);
  }

  private static ImageTag tag(String text) {
    return new ImageTag(text, false);
  }

  private static Spec service(String image) {
    return new Spec(
        Json.object(
            "Name", "shop_web", "TaskTemplate", Map.of("ContainerSpec", Map.of("Image", image))));
  }
}
