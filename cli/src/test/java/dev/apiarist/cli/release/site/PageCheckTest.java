package dev.apiarist.cli.release.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.apiarist.cli.stack.fake.SimulatedTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks a real server. */
@Tag("slow")
class PageCheckTest {
  private final Deque<String> answers = new ArrayDeque<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private HttpServer router;
  private Proof proof = Proof.BACKEND_HEADER;

  @BeforeEach
  void start() throws IOException {
    router = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    router.createContext("/", this::answer);
    router.start();
  }

  @AfterEach
  void stop() {
    router.stop(0);
  }

  /** An answer is {@code STATUS BACKEND [LOCATION]}. The last one stays. */
  private void answer(HttpExchange exchange) throws IOException {
    requests.add(exchange.getRequestHeaders().getFirst("Host") + exchange.getRequestURI());
    List<String> words =
        List.of((answers.size() > 1 ? answers.remove() : answers.element()).split(" ", -1));
    if (exchange.getRequestHeaders().containsKey("Apiarist-Check") && !words.get(1).equals("-")) {
      exchange.getResponseHeaders().add("Apiarist-Backend", words.get(1));
    }
    words.stream().skip(2).forEach(it -> exchange.getResponseHeaders().add("Location", it));
    exchange.sendResponseHeaders(Integer.parseInt(words.getFirst()), -1);
    exchange.close();
  }

  private Optional<String> check(String address, String... next) {
    answers.addAll(List.of(next));
    return pageCheck(address).run();
  }

  private PageCheck pageCheck(String address) {
    int port = router.getAddress().getPort();
    return new PageCheck(
        new Site.Local(URI.create(address), port, port),
        "/health?db=1&queue=1",
        Set.of("shop.example.com", "*.shop.example.com"),
        Set.of("shop_web"),
        proof,
        new SimulatedTime());
  }

  @Test
  void anEarlyRequestFailsOnlyForAnErrorOfTheApplication() {
    for (String answer : List.of("503 shop_web", "502 shop_web", "500 shop_web")) {
      answers.clear();
      answers.add(answer);

      assertThat(pageCheck("https://shop.example.com").runEarly().isPresent())
          .as(answer)
          .isEqualTo(answer.startsWith("500"));
    }
  }

  @Test
  void sendsTheSitesHost() {
    assertThat(check("https://shop.example.com", "200 shop_web")).isEmpty();
    assertThat(requests).containsExactly("shop.example.com/health?db=1&queue=1");
  }

  @Test
  void anAnswerFromBeforeTheRouterIsNoSuccess() {
    assertThat(check("https://shop.example.com", "200 -"))
        .get()
        .asString()
        .contains("not from this cluster's router");
    assertThatThrownBy(pageCheck("https://shop.example.com")::requireOwnAnswer)
        .hasMessageContaining("Does the domain point to this cluster?");
  }

  @Test
  void withoutNamesAPageThatTheStackHasAlreadyPasses() {
    proof = Proof.EXISTING_ROUTE;
    answers.add("200 -");

    pageCheck("https://shop.example.com").requireOwnAnswer();

    assertThat(check("https://shop.example.com")).isEmpty();
  }

  @Test
  void withoutNamesAPageThatTheReleaseBringsPasses() {
    proof = Proof.NEW_PAGE;
    answers.addAll(List.of("404 -", "200 -"));

    pageCheck("https://shop.example.com").requireOwnAnswer();

    assertThat(check("https://shop.example.com")).isEmpty();
  }

  @Test
  void withoutNamesAPageThatSomebodyElseServesIsRefused() {
    proof = Proof.NEW_PAGE;
    answers.add("200 -");

    assertThatThrownBy(pageCheck("https://shop.example.com")::requireOwnAnswer)
        .hasMessageContaining("answers already");
  }

  @Test
  void theAnswerOfAnotherApplicationIsNoSuccess() {
    assertThat(check("https://shop.example.com", "200 blog_web"))
        .get()
        .asString()
        .contains("to blog_web, not to this stack");
  }

  @Test
  void waitsUntilTheRouteHasReachedTheRouter() {
    String other = "200 blog_web";

    assertThat(
            check(
                "https://shop.example.com",
                other,
                other,
                other,
                other,
                "503 shop_web",
                "204 shop_web"))
        .isEmpty();
    assertThat(requests).hasSize(6);
  }

  @Test
  void aFailureNamesTheAddressAndTheAnswer() {
    assertThat(check("https://shop.example.com", "500 shop_web"))
        .hasValue("https://shop.example.com/health?db=1&queue=1 answers 500 Internal Server Error");
  }

  @Test
  void followsRedirectsWithinTheSite() {
    assertThat(check("https://shop.example.com", "302 shop_web /login", "500 shop_web"))
        .get()
        .asString()
        .contains("answers 500");
    assertThat(requests.get(1)).isEqualTo("shop.example.com/login");
  }

  @Test
  void followsARedirectWithCharactersThatOnlyBrowsersAccept() {
    assertThat(check("https://shop.example.com", "302 shop_web /login?to=a|b{%}", "500 shop_web"))
        .get()
        .asString()
        .contains("answers 500");
    assertThat(requests.get(1)).isEqualTo("shop.example.com/login?to=a%7Cb%7B%25%7D");
  }

  @Test
  void followsARedirectWithTheBytesThatItHas() {
    // The server writes each character as one byte, so this is an ä in UTF-8.
    String redirect = "302 shop_web /\u00c3\u00a4?to=" + "x".repeat(10_000);

    assertThat(check("https://shop.example.com", redirect, "200 shop_web")).isEmpty();
    assertThat(requests.get(1)).isEqualTo("shop.example.com/%C3%A4?to=" + "x".repeat(10_000));
  }

  @Test
  void followsARedirectWithoutTheLoginInItsAddress() {
    String redirect = "302 shop_web https://ann:secret@shop.example.com/a@b";

    assertThat(check("https://shop.example.com", redirect, "200 shop_web")).isEmpty();
    assertThat(requests).last().isEqualTo("shop.example.com/a@b");
  }

  @Test
  void asksTheLoadBalancerForAHostWithAnUnderscore() {
    URI page = URI.create("https://my_shop.example.com:8443/");

    assertThat(new Site.OnAws(page, Optional.of("lb")).endpoint(page))
        .hasToString("https://lb:8443");
  }

  @Test
  void aRedirectThatCannotBeFollowedIsNoSuccess() {
    assertThat(check("https://shop.example.com", "302 shop_web https://:443/"))
        .get()
        .asString()
        .contains("is no address");
  }

  @Test
  void followsARedirectToAHostUnderAWildcard() {
    String redirect = "302 shop_web https://EU.shop.example.com/";

    assertThat(check("https://shop.example.com", redirect, "500 shop_web"))
        .get()
        .asString()
        .contains("answers 500");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://login.example.org/",
        "https://my_login.example.org/",
        "http://[2001:db8::1]/",
        "app:login"
      })
  void doesNotFollowARedirectToAnotherSite(String location) {
    assertThat(check("https://shop.example.com", "302 shop_web " + location)).isEmpty();
    assertThat(requests).hasSize(1);
  }

  @Test
  void explainsARedirectToHttpsWithoutADomain() {
    assertThat(check("http://shop.example.com", "301 shop_web https://shop.example.com/"))
        .get()
        .asString()
        .contains("without a domain has no HTTPS");
  }

  @Test
  void explainsEndlessRedirects() {
    assertThat(check("https://shop.example.com", "301 shop_web https://shop.example.com/"))
        .get()
        .asString()
        .contains("X-Forwarded-Proto");
  }

  @Test
  void refusesAMachineThatCannotReachTheRouters() {
    answers.add("503 -");
    pageCheck("https://shop.example.com").requireConnection();

    router.stop(0);

    assertThatThrownBy(pageCheck("https://shop.example.com")::requireConnection)
        .hasMessageContaining("ingress.from");
  }
}
