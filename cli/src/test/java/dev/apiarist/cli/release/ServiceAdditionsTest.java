package dev.apiarist.cli.release;

import static dev.apiarist.cli.release.settings.ReleaseSettings.MISSING_PAGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.release.image.LocalImage;
import dev.apiarist.cli.release.site.Site;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.files.StackOutline;
import dev.apiarist.json.Json;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ServiceAdditionsTest {
  private static final StackOutline SHOP = Outlines.example("shop");
  private static final Spec WEB = Outlines.service(SHOP, "web");
  private static final Spec WORKER = Outlines.service(SHOP, "worker");
  private static final Site SITE =
      new Site.OnAws(URI.create("https://shop.example.com"), Optional.empty());

  private static LocalImage image(Set<String> volumes, String... programs) {
    return new LocalImage(
        "sha256:1", List.of("app"), List.of("serve"), volumes, "", "amd64", Set.of(programs));
  }

  private static BuiltService built(Spec spec, LocalImage image) {
    return new BuiltService(spec, image, Optional.of("/up"), Optional.of(SITE));
  }

  private static Spec add(Spec spec, Optional<Spec> deployed) {
    return add(spec, deployed, true);
  }

  private static Spec add(Spec spec, Optional<Spec> deployed, boolean hasHealthPage) {
    return new ServiceAdditions(
            built(spec, image(Set.of(), "sh", "bash")), Optional.empty(), () -> hasHealthPage)
        .apply(
            deployed.map(
                it ->
                    new LiveService(
                        Json.object("ID", "1", "Spec", it.json()), List.of(), List.of())));
  }

  private static List<String> words(Spec spec, String... path) {
    return Json.textsAt(Json.at(spec.json(), "TaskTemplate", "ContainerSpec"), path);
  }

  @Test
  void aRoutedServiceGetsAHealthCheckWithItsHostAndScheme() {
    assertThat(words(add(WEB, Optional.empty()), "Healthcheck", "Test"))
        .startsWith("CMD", "sh", "-c")
        .endsWith("8080", "/up", "shop.example.com", "https");
  }

  @Test
  void aServiceThatIsHealthyWith404KeepsItsScriptUntilItHasThePage() {
    String lenient = Json.write(add(WEB, Optional.empty()).json()).replace(MISSING_PAGE, "/any");
    Optional<Spec> deployed = Optional.of(new Spec(Json.parseObject(lenient)));
    Spec next = WEB.withImage(new Image("shop:2"));

    assertThat(words(add(next, deployed, false), "Healthcheck", "Test").get(3))
        .doesNotContain(MISSING_PAGE);
    assertThat(words(add(next, deployed, true), "Healthcheck", "Test"))
        .contains(InlineScript.HEALTH.text());
  }

  @Test
  void aServiceGetsItsFirstCheckAfterASecondOnceItRestartsAnyway() {
    Spec old =
        add(WEB, Optional.empty())
            .edit(
                it ->
                    Json.objectAt(it, "TaskTemplate", "ContainerSpec", "Healthcheck")
                        .remove("StartInterval"));
    Spec next = WEB.withImage(new Image("shop:2"));

    assertThat(Json.write(add(WEB, Optional.of(old)).json())).doesNotContain("StartInterval");
    assertThat(Json.write(add(next, Optional.of(old)).json()))
        .contains("\"StartInterval\":1000000000");
  }

  @Test
  void aHealthCheckInTheFileStays() {
    Spec own = WEB.withoutHealthCheck();

    assertThat(add(own, Optional.empty()).json()).isEqualTo(own.json());
  }

  @Test
  void aWorkerGetsOnlyTheFirstSignal() {
    Spec worker = add(WORKER, Optional.empty());

    // `run` replaces only the arguments, and needs the secrets of start.sh too.
    assertThat(words(worker, "Command"))
        .isEqualTo(InlineScript.FIRST_SIGNAL.command(List.of("sh", "/start.sh", "entrypoint")));
  }

  @Test
  void tasksWithARoleStayInTheLocalCloud() {
    Spec web =
        new ServiceAdditions(
                built(WEB, image(Set.of())), Optional.of("http://10.0.0.1:1"), () -> true)
            .apply(Optional.empty());

    assertThat(words(web, "Env")).contains("AWS_ENDPOINT_URL=http://10.0.0.1:1");
  }

  @Test
  void aNewVersionOfAScriptWaitsForTheNextRestart() {
    String today = Json.write(add(WEB, Optional.empty()).json());
    Spec deployed = new Spec(Json.parseObject(today.replace("no_proxy", "earlier")));

    assertThat(deployed.changesTo(add(WEB, Optional.of(deployed))).isEmpty()).isTrue();
    assertThat(
            words(
                add(WEB.withImage(new Image("web:2")), Optional.of(deployed)),
                "Healthcheck",
                "Test"))
        .contains(InlineScript.HEALTH.text());
  }

  @Test
  void anImageWithoutAShellIsRefusedOnlyIfTheStackNeedsOne() {
    Spec plain =
        Outlines.of("shop", "services: {web: {image: web, deploy: {labels: {apiarist.queue: a}}}}")
            .services()
            .getFirst();
    ImageFindings findings = new ImageFindings(List.of(built(WEB, image(Set.of()))), List.of());

    assertThatThrownBy(findings::requireRunnable)
        .hasMessageContaining("shop_web: its entrypoint needs sh");
    assertThat(built(WEB, image(Set.of(), "sh")).refusal()).get().asString().contains("curl");
    assertThat(built(plain, image(Set.of())).refusal()).isEmpty();
    assertThat(built(plain, image(Set.of())).takesFirstSignal()).isFalse();
  }
}
