package dev.apiarist.cli.release.needs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.release.Outlines;
import dev.apiarist.infra.Synthesis;
import dev.apiarist.infra.config.ConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the templates that the CDK really writes. */
@Tag("slow")
class ClusterGapsTest {
  private static final String OWN_ROLE = "arn:aws:iam::123456789012:role/mine";

  private static ClusterGaps shop;
  private static ClusterGaps bare;

  @BeforeAll
  static void synthesise(@TempDir Path folder) throws IOException {
    String example = Files.readString(Path.of("../examples/shop/apiarist.yaml"));
    shop = new ClusterGaps(Set.of("web", "data"), template(example, folder.resolve("shop")));
    String plain =
        "{cluster: shop, groups: {web: {min: 1, max: 2}}, ingress: {group: web}, roles: {own: {arn: '%s'}}}"
            .formatted(OWN_ROLE);
    bare = new ClusterGaps(Set.of("web"), template(plain, folder.resolve("bare")));
  }

  private static Optional<String> template(String yaml, Path folder) throws IOException {
    Path artifact = Files.writeString(Files.createDirectory(folder).resolve("code.zip"), "code");
    var _ =
        Synthesis.synthesise(
            ConfigReader.parse("a.yaml", yaml), Optional.empty(), artifact, folder.resolve("out"));
    return Optional.of(Files.readString(folder.resolve("out/Apiarist-shop.template.json")));
  }

  @Test
  void theExampleLacksNothing() {
    assertThat(shop.of(Outlines.example("shop").services())).isEmpty();
    assertThat(shop.ofHttps("shop.example.com")).isEmpty();
    assertThat(shop.ofHttps("staging.shop.example.com")).isEmpty();
  }

  @Test
  void theStagingOfTheExampleLacksNothing() {
    assertThat(shop.of(Outlines.example("shop-staging").services())).isEmpty();
  }

  @Test
  void aFurtherStackLacksItsQueueAndItsRole() {
    assertThat(shop.of(Outlines.example("demo").services()))
        .containsExactly(
            "services: {queues: [shop-jobs, shop-staging-jobs, demo-jobs]}",
            "roles: {demo-worker: {groups: [web]}}");
  }

  @Test
  void anotherDomainLacksACertificate() {
    assertThat(shop.ofHttps("blog.example.com")).get().asString().contains("certificate: ARN");
    assertThat(bare.ofHttps("blog.example.com")).get().asString().contains("domain: blog.example");
  }

  @Test
  void aDatabaseLacksItsGroupAndVolumes() {
    assertThat(bare.of(Outlines.example("shop").services()))
        .contains("groups: {data: {min: 1, max: 3}}", "storage: {volumes: true}");
  }

  @Test
  void withoutTheTemplateOnlyGroupsAreKnown() {
    ClusterGaps unknown = new ClusterGaps(Set.of("web", "data"), Optional.empty());

    assertThat(unknown.of(Outlines.example("staging").services())).isEmpty();
  }

  @Test
  void knowsTheRolesOfTheUser() {
    assertThat(bare.ownArnOf("own")).hasValue(OWN_ROLE);
    assertThat(shop.ownArnOf("shop-worker")).isEmpty();
  }
}
