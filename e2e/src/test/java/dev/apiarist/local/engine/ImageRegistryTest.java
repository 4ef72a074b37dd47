package dev.apiarist.local.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class ImageRegistryTest {

  @Test
  void refusesASecondRegistryForTheSameInstallation() {
    try (EngineFixture engine = EngineFixture.open()) {
      MachineNetwork network = MachineNetwork.open(engine.docker(), engine.installation());
      ImageRegistry first = ImageRegistry.start(engine.docker(), network, EngineFixture.freePort());
      int port = EngineFixture.freePort();

      assertThatExceptionOfType(ProgramException.class)
          .isThrownBy(() -> ImageRegistry.start(engine.docker(), network, port))
          .withMessageContaining("already in use");
      assertThat(Http.answers(URI.create("http://" + first.address().forThisHost() + "/v2/")))
          .isTrue();
    }
  }

  @Test
  void reportsAPortInUseAndLeavesNoContainer() throws IOException {
    try (EngineFixture engine = EngineFixture.open();
        ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      MachineNetwork network = MachineNetwork.open(engine.docker(), engine.installation());
      int port = taken.getLocalPort();

      assertThatExceptionOfType(ProgramException.class)
          .isThrownBy(() -> ImageRegistry.start(engine.docker(), network, port))
          .withMessageContaining(Integer.toString(port));
      assertThat(ResourceCleanup.of(engine.docker(), engine.installation()).containers()).isEmpty();
    }
  }

  @Test
  void publishesTheSameContentUnderTheSameName() {
    try (EngineFixture engine = EngineFixture.open()) {
      MachineNetwork network = MachineNetwork.open(engine.docker(), engine.installation());
      ImageRegistry registry =
          ImageRegistry.start(engine.docker(), network, EngineFixture.freePort());
      DemoImages images = new DemoImages(engine.docker(), registry.address());

      String image = images.publishWhoami("1");

      assertThat(images.publishWhoami("1")).isEqualTo(image);
      assertThat(image).isEqualTo(network.gateway() + image.substring(image.indexOf(':')));
      assertThat(
              Http.answers(
                  URI.create(
                      "http://" + registry.address().forThisHost() + "/v2/whoami/manifests/1")))
          .isTrue();
    }
  }

  @Test
  void publishesProgramsOfTheNodeImageAsTheirOwnImages() {
    try (EngineFixture engine = EngineFixture.open()) {
      MachineNetwork network = MachineNetwork.open(engine.docker(), engine.installation());
      ImageRegistry registry =
          ImageRegistry.start(engine.docker(), network, EngineFixture.freePort());
      DemoImages images = new DemoImages(engine.docker(), registry.address());

      images.publishProgram("prometheus-node-exporter");
      images.publishProgram("python3");

      assertThat(run(engine, registry, "prometheus-node-exporter:1", "--version"))
          .contains("node_exporter, version");
      assertThat(run(engine, registry, "python3:1", "-c", "import ssl, sys; print(sys.path)"))
          .contains("/usr/lib/python3.13");
    }
  }

  private static String run(
      EngineFixture engine, ImageRegistry registry, String name, String... arguments) {
    String image = registry.address().forThisHost() + "/" + name;
    List<String> command = new ArrayList<>(List.of("run", "--rm", "--network", "none", image));
    command.addAll(List.of(arguments));
    Command.Result result = engine.docker().attempt(command.toArray(String[]::new));
    engine.docker().attempt("rmi", image);
    return result.output() + result.error();
  }
}
