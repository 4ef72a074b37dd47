package dev.apiarist.cli.release.settings;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectFilesTest {
  private static final String LOCAL =
      "x-apiarist: {repository: shop, destinations: {local: {stack: shop}}}\n";

  @TempDir Path folder;

  private ProjectFiles read(String yaml) throws IOException {
    return ProjectFiles.read(
        List.of(Files.writeString(folder.resolve("stack.yml"), yaml).toString()));
  }

  private Destination production(String keys) throws IOException {
    return read("x-apiarist:\n  destinations:\n    production: {%s}\n".formatted(keys))
        .settings()
        .destination("production");
  }

  @Test
  void readsTheExample() {
    ProjectFiles shop = ProjectFiles.read(List.of("../examples/shop/stack.yml"));

    assertThat(shop.builds()).containsOnlyKeys("IMAGE");
    assertThat(shop.settings().destination("production").variables())
        .containsEntry("HOSTS", "shop.example.com")
        .containsEntry("AWS_REGION", "eu-central-1")
        .containsEntry("ENDPOINT_MODE", "vip");
    assertThat(shop.settings().destination("local").variables())
        .containsEntry("HOSTS", "shop.example.com,shop.localhost")
        .containsEntry("DOMAIN", "shop.example.com");
  }

  @Test
  void sendsAProjectWithScriptsToTheManual() {
    assertThatThrownBy(() -> ProjectFiles.read(List.of("../compat/0.6/init/shop/stack.yml")))
        .hasMessageContaining("has no section x-apiarist");
  }

  @Test
  void hasNoDefaultDestination() throws IOException {
    ReleaseSettings settings = read(LOCAL).settings();

    assertThatThrownBy(() -> settings.destination(""))
        .hasMessage("name a destination. The stack file has local");
  }

  @Test
  void readsAFileFromWindows() throws IOException {
    String yaml = "\ufeffx-apiarist:\r\n  destinations:\r\n    local:\r\n      stack: shop\r\n";

    assertThat(read(yaml).settings().destination("local").stack()).isEqualTo("shop");
  }

  @Nested
  class Destinations {
    private static final String PLACE = "cluster: c, region: eu-west-1, stack: shop, ";

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        textBlock =
            """
            "https://Shop.Example.com/"         | shop.example.com
            "example.com, www.example.com"      | example.com,www.example.com
            [example.com, "*.example.com"]      | example.com,*.example.com
            ""                                  | ''
            """)
    void readDomainsAsPeopleTypeThem(String typed, String hosts) throws IOException {
      assertThat(production(PLACE + "domain: " + typed).variables()).containsEntry("HOSTS", hosts);
    }

    @Test
    void keepTextAsText() throws IOException {
      Destination it =
          production(PLACE + "account: 0123-4567-8901, variables: {A: 1.10, B: no, C: a$$b}");

      assertThat(it.onAws().orElseThrow().account()).hasValue("012345678901");
      assertThat(it.ownVariables()).isEqualTo(Map.of("A", "1.10", "B", "no", "C", "a$b"));
    }

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        textBlock =
            """
            cluster: c, stack: shop                                     | region: is required
            region: eu-west-1, stack: shop                              | cluster: is required
            region: local, cluster: c, stack: shop                      | has no effect
            cluster: c, region: eu-west-1, stack: ingress               | reserves
            cluster: c, region: eu-west-1, stack: a, domian: a.example  | did you mean "domain"
            cluster: c, region: eu-west-1, stack: a, domain: a.com/shop | is not a domain
            cluster: c, region: eu-west-1, stack: a, domain: "*.a.com"  | a first host without *
            cluster: c, region: eu-west-1, stack: a, variables: {A: $B} | cannot use a variable
            cluster: c, region: eu-west-1, stack: a, variables: {STACK: b} | comes from the keys
            """)
    void nameTheLineOfAMistake(String keys, String cause) {
      assertThatThrownBy(() -> production(keys))
          .hasMessageContainingAll("stack.yml:3: x-apiarist.destinations.production", cause);
    }

    @Test
    void cannotReplaceEachOther() {
      String yaml =
          "x-apiarist: {destinations: {local: {stack: a}, copy: {region: local, stack: a}}}";

      assertThatThrownBy(() -> read(yaml)).hasMessageContaining("is also that of local");
    }

    @Test
    void areNeighboursOnlyInOneRegionAndAccount() throws IOException {
      ReleaseSettings settings =
          read("""
              x-apiarist:
                destinations:
                  a: {cluster: one, region: eu-west-1, stack: a, account: "111111111111"}
                  b: {cluster: two, region: eu-west-1, stack: a}
                  c: {cluster: one, region: eu-west-1, stack: a, account: "222222222222"}
                  d: {cluster: one, region: us-east-1, stack: a}
                  local: {stack: a}
              """)
              .settings();

      assertThat(settings.neighboursOf(settings.destination("a")))
          .map(Destination::name)
          .containsExactly("b");
    }
  }

  @ParameterizedTest
  @CsvSource({"health, /health", "'/health?db=1&queue=1', '/health?db=1&queue=1'", "off, none"})
  void readsPages(String typed, String page) throws IOException {
    assertThat(read("x-apiarist: {check: '%s'}".formatted(typed)).settings().check())
        .hasValue(page);
  }

  @ParameterizedTest
  @CsvSource({"https://shop.example.com/up", "/a b", "/100%"})
  void refusesOtherPages(String typed) {
    assertThatThrownBy(() -> read("x-apiarist: {check: '%s'}".formatted(typed)))
        .hasMessageContaining("is not a path");
  }

  @Nested
  class Builds {
    @Test
    void takeADockerfileElsewhereATargetAndArguments() throws IOException {
      Path api = folder.resolve("api");
      Files.createDirectories(api.resolve("docker"));
      Files.createFile(api.resolve("docker/Prod"));
      ProjectFiles project =
          read(
              LOCAL
                  + """
                  services:
                    api:
                      image: ${API_IMAGE:?}
                      build:
                        context: api
                        dockerfile: docker/Prod
                        target: ${STAGE:-final}
                        args: {HOME: /app, HOST: "https://${DOMAIN}/$$x", PASSED: , UNSET: }
                  """);

      assertThat(project.repositoryOf("API_IMAGE")).isEqualTo("shop/api");
      Build.Call call =
          requireNonNull(project.builds().get("API_IMAGE"))
              .call(Map.of("DOMAIN", "a", "PASSED", "$1"));
      assertThat(call.arguments())
          .containsExactly(
              "--file=" + api.resolve("docker/Prod"),
              "--target=final",
              "--build-arg=HOME=/app",
              "--build-arg=HOST",
              "--build-arg=PASSED",
              api.toString());
      assertThat(call.variables()).isEqualTo(Map.of("HOST", "https://a/$x", "PASSED", "$1"));
    }

    @Test
    void needTheirDockerfile() throws IOException {
      ProjectFiles project = read(LOCAL + "services: {web: {image: $IMAGE, build: .}}");

      assertThatThrownBy(() -> requireNonNull(project.builds().get("IMAGE")).call(Map.of()))
          .hasMessageContaining("there is no " + folder.resolve("Dockerfile"));
    }

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        textBlock =
            """
            web: {image: $IMAGE, build: {ssh: [default]}}               | build.ssh: is not a known key
            web: {image: $IMAGE, build: "https://example.com/a.git"}    | a folder on this machine
            web: {image: $IMAGE, build: "${A:-${B}"}                    | must begin a variable
            web: {image: shop, build: .}                                | needs image: ${IMAGE:?}
            web: {build: .}                                             | needs image: ${IMAGE:?}
            a: {image: $IMAGE, build: a}, b: {image: $IMAGE, build: b}  | builds this image differently
            """)
    void areRefusedIfUnsupported(String services, String cause) {
      assertThatThrownBy(() -> read(LOCAL + "services: {" + services + "}"))
          .hasMessageContainingAll("stack.yml:2: ", cause);
    }
  }
}
