package dev.apiarist.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Updates a cluster that runs 0.7 without a certificate, and has one routed service. */
class UpdateWithRoutesTest extends UpdateScenario {
  private static final String OPEN = "frontend web\nbackend shop_admin\n";
  private static final String PASSWORD =
      "  http-request auth realm shop_admin unless { http_auth(shop_admin) }\n";
  private static final String NOTICE =
      "  .notice \"tasks.app could be a public domain, whose owner…\"\n";
  private static final String REDIRECT =
      "  http-request redirect scheme https if !{ req.hdr(x-forwarded-proto,1) -i https }\n";

  @BeforeEach
  void createCluster() {
    createStack();
    runVersion("0.7.0");
    haveService("shop_admin", "shop:1", Map.of());
  }

  private void haveService(String name, String image, Map<String, String> labels) {
    Object template = Map.of("ContainerSpec", Map.of("Image", image));
    Object mode = Map.of("Replicated", Map.of("Replicas", 0));
    Object spec = Map.of("Name", name, "Labels", labels, "Mode", mode, "TaskTemplate", template);
    account.server.answer(
        "POST /v1/plan",
        """
        {"snapshot": {"takenAt": "2026-11-28T12:00:00Z", "nodes": [], "tasks": [], "groups": [],
         "services": [{"ID": "s1", "Spec": %s}]}}"""
            .formatted(Json.write(spec)));
  }

  private void store(String haproxy, String traefik) {
    String note = Json.write(Map.of("haproxy", haproxy, "traefik", traefik));
    Object item = Map.of("sk", Map.of("S", "ROUTES#services"), "note", Map.of("S", note));
    account.server.answer(
        "POST /", Json.write(Map.of("Parameters", List.of(), "Items", List.of(item))));
  }

  private void assertRefusal(String... parts) throws IOException {
    assertThatThrownBy(() -> run(BEES, "deploy", "--yes"))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll(parts);
    assertThat(hasRunTheCdk).isFalse();

    run(BEES, "deploy", CdkCommand.ALLOW_DROPPED_ROUTES);
    assertThat(hasRunTheCdk).isTrue();
  }

  private void assertDeployment() throws IOException {
    run(BEES, "deploy");
    assertThat(hasRunTheCdk).isTrue();
  }

  @Test
  void refusesWhileAPasswordTravelsOverPlainHttp() throws IOException {
    store(OPEN + PASSWORD, "{}");

    assertRefusal("shop_admin: its password", "apiarist.httpsOnly: \"false\"");
  }

  @Test
  void acceptsTheLabelThatItAsksFor() throws IOException {
    store(OPEN + PASSWORD, "{}");
    haveService("shop_admin", "shop:1", Map.of("apiarist.httpsOnly", "false"));

    assertDeployment();
  }

  @Test
  void acceptsAPasswordAfterARedirect() throws IOException {
    store(OPEN + REDIRECT + PASSWORD, "{}");

    assertDeployment();
  }

  @Test
  void refusesWhileAServiceHasTooManyRoutes() throws IOException {
    store(
        "  use_backend shop_admin if { path_beg /a/ }\n".repeat(251) + "backend shop_admin\n",
        "{}");

    assertRefusal("shop_admin: it has 251 routes");
  }

  @Test
  void refusesWhileANameCouldBePublic() throws IOException {
    store("frontend web\nbackend app\n" + NOTICE, "{}");
    haveService("app", "app:1", Map.of());

    assertRefusal("app: tasks.app could be a public domain");
  }

  @Test
  void acceptsANameThatIsPrivateForTheBundledRouter() throws IOException {
    store("frontend web\nbackend app\n  .if bundled\n  .else\n" + NOTICE, "{}");
    haveService("app", "app:1", Map.of());

    assertDeployment();
  }

  @Test
  void refusesToRemoveTheCertificateThatProtectsAPassword() throws IOException {
    store(OPEN + REDIRECT + PASSWORD, "{}");
    runVersion("0.8.0\"}, {\"OutputKey\": \"HttpsPort\", \"OutputValue\": \"443");

    assertRefusal("shop_admin: its password");
  }

  @Test
  void refusesWhileTraefikMayServeServicesThatHaveNotAsked() throws IOException {
    store("frontend web\n", "{\"http\": {\"routers\": {}}}");
    haveService("edge", "traefik:v3", Map.of());

    assertRefusal("traefik.enable", "exposedByDefault=false");
  }

  @Test
  void refusesIfItCannotReadTheServices() throws IOException {
    store(OPEN, "{}");
    account.server.on("POST /v1/plan", _ -> HttpAnswer.text(503, "text/plain", "no manager"));

    assertRefusal("it is unknown whether", "no manager");
  }

  @Test
  void checksNothingAfterTheUpdate() throws IOException {
    store(OPEN + PASSWORD, "{}");
    runVersion("0.8.0");

    assertDeployment();
  }
}
