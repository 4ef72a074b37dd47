package dev.apiarist.cli.release.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.release.Outlines;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.fake.FakeEngine;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class StackRoutesTest {
  private static final String WEB =
      "services: {%s: {image: web, deploy: {labels: {apiarist.port: 80, apiarist.servicePath: %s}}}}";

  private static final String TRAEFIK =
      "services: {web: {image: web, deploy: {labels: {traefik.http.routers.web.rule: '%s'}}}}";
  private static final String PROXY = "services: {traefik: {image: traefik, ports: ['443:443']}}";
  private static final URI PAGE = URI.create("https://shop.example.com/");

  private final FakeEngine engine = new FakeEngine();

  private void deploy(String stack, String yaml) {
    Outlines.of(stack, yaml)
        .services()
        .forEach(it -> engine.services.put(it.withReplicas(0).json()));
    engine.time.pause(Duration.ofSeconds(1));
  }

  private StackRoutes routes(String yaml, boolean prunes) {
    Swarm swarm = Swarm.connect(engine, "shop", engine.time);
    return new StackRoutes(
        "shop", Outlines.of("shop", yaml).services(), swarm.allServices(), prunes, swarm.now());
  }

  @Test
  void refusesARouteThatAnotherStackHas() {
    deploy("blog", WEB.formatted("web", "/"));

    assertThatThrownBy(routes(WEB.formatted("web", "/"), false)::requireAccepted)
        .hasMessageContaining("belongs to the older service blog_web");
  }

  @Test
  void aPageOfAnotherStackHasNoService() {
    deploy("blog", WEB.formatted("web", "/"));
    StackRoutes routes = routes(WEB.formatted("web", "/api"), false);

    assertThat(routes.serviceFor(URI.create("https://example.com/"))).isEmpty();
    assertThat(routes.serviceFor(URI.create("https://example.com/api?a=1"))).hasValue("shop_web");
  }

  @Test
  void aRenamedServiceGetsItsRouteOnlyWithPrune() {
    deploy("shop", WEB.formatted("old", "/"));

    assertThatThrownBy(routes(WEB.formatted("web", "/"), false)::requireAccepted)
        .hasMessageContaining("shop_old");
    assertThatCode(routes(WEB.formatted("web", "/"), true)::requireAccepted)
        .doesNotThrowAnyException();
  }

  @Test
  void needsTheRouterUnlessAnotherProxyRuns() {
    assertThat(routes(WEB.formatted("web", "/"), false).useRouter()).isTrue();

    deploy("edge", PROXY);

    assertThat(routes(WEB.formatted("web", "/"), false).useRouter()).isFalse();
  }

  @Test
  void keepsOnlyAPageThatTheRouterGivesItAlready() {
    String web = WEB.formatted("web", "/");
    assertThat(routes(web, false).keepPage(PAGE)).isFalse();

    deploy("shop", web);

    assertThat(routes(web, false).keepPage(PAGE)).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Host(`shop.example.com`)     | Host(`blog.example.com`)     | true
          Host(`shop.example.com`)     | PathPrefix(`/`)              | true
          PathPrefix(`/`)              | Host(`old.shop.example.com`) | true
          Host(`shop.example.com`)     | Host(`shop.example.com`) && PathPrefix(`/api`) | true
          Host(`shop.example.com`)     | Host(`shop.example.com`) && PathPrefix(`/`)    | false
          Host(`shop.example.com`)     | Host(`shop.example.com`)     | false
          PathPrefix(`/`)              | HostRegexp(`.+`)             | false
          Host(`new.shop.example.com`) | PathPrefix(`/`)              | false
          """)
  void behindAnotherProxyKeepsAHostThatNoOtherStackCanGet(String own, String other, boolean keeps) {
    deploy("edge", PROXY);
    deploy("blog", TRAEFIK.formatted(other));
    deploy("shop", TRAEFIK.formatted(own));

    assertThat(routes(TRAEFIK.formatted(own), false).keepPage(PAGE)).isEqualTo(keeps);
  }

  private static StackSite site(StackRoutes routes, String balancer) {
    Site site =
        new Site.OnAws(
            PAGE.resolve("//shop.example.com"), Optional.of(balancer).filter(it -> !it.isEmpty()));
    return new StackSite(Optional.of(site), routes, List.of(), Optional.of("/"));
  }

  @Test
  void behindAnotherProxyTheServiceItselfMustAnswer() {
    String yaml =
        """
        services:
          admin: {image: a, deploy: {labels: {traefik.http.routers.a.rule: 'Host(`admin.example.com`)'}}}
          web:
            image: web
            deploy:
              labels:
                traefik.http.routers.web.rule: Host(`shop.example.com`)
                traefik.http.services.web.loadbalancer.server.port: 8080
        """;
    deploy("edge", PROXY);
    deploy("shop", yaml);

    StackSite anywhere = site(routes(yaml, false), "");
    StackSite here = site(routes(yaml, false), "the-clusters-own");

    assertThat(here.mayGetAnotherAnswer()).isTrue();
    assertThat(anywhere.requestFor(PAGE))
        .hasValue(new DirectRequest("shop_web", 8080, PAGE, false));
    assertThatThrownBy(() -> anywhere.requireOwnAnswerWithoutTasks("it has no client"))
        .hasMessageContainingAll("it has no client", "could be from another site");
    assertThatNoException().isThrownBy(() -> here.requireOwnAnswerWithoutTasks("it has no client"));
  }

  @Test
  void theRoutersWordIsEnoughOnlyForThisClusterAndAServiceThatStays() {
    deploy("shop", WEB.formatted("old", "/"));
    StackRoutes same = routes(WEB.formatted("old", "/"), true);
    StackRoutes renamed = routes(WEB.formatted("web", "/"), true);

    assertThat(site(same, "the-clusters-own").mayGetAnotherAnswer()).isFalse();
    assertThat(site(same, "").mayGetAnotherAnswer()).isTrue();
    assertThat(site(renamed, "the-clusters-own").mayGetAnotherAnswer()).isTrue();
    assertThat(site(renamed, "").requestFor(PAGE))
        .hasValue(new DirectRequest("shop_web", 80, PAGE, false));
  }

  @Test
  void leavesARefusedRouteWithUnchangedLabelsToThePlan() {
    deploy("blog", WEB.formatted("web", "/"));
    deploy("shop", WEB.formatted("web", "/"));

    assertThatCode(routes(WEB.formatted("web", "/"), false)::requireAccepted)
        .doesNotThrowAnyException();
  }

  @Test
  void behindAnotherProxyDoesNotKeepAHostThatTheReleaseGivesUp() {
    deploy("edge", PROXY);
    deploy("shop", TRAEFIK.formatted("Host(`shop.example.com`)"));

    assertThat(routes(TRAEFIK.formatted("Host(`new.example.com`)"), false).keepPage(PAGE))
        .isFalse();
  }
}
