package dev.apiarist.local.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.load.Responses;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import dev.apiarist.program.Wait;
import dev.apiarist.request.RequestFingerprint;
import dev.apiarist.routing.ActivityReport;
import dev.apiarist.routing.RecentRequests;
import dev.apiarist.routing.RequestCounters;
import dev.apiarist.routing.ResponseCounters;
import dev.apiarist.routing.RouterConfiguration;
import dev.apiarist.routing.ServiceRoutes;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the entry point of {@code stacks/ingress} with this machine's HAProxy, and with the tools of
 * BusyBox, as in the default image.
 */
@Tag("integration")
@Order(5)
@Timeout(900)
class HaproxyTest {
  private static final Path ENTRYPOINT =
      Path.of("..", "stacks", "ingress", "entrypoint.sh").toAbsolutePath().normalize();
  private static final String LENIENT_SERVER =
      "src/test/resources/dev/apiarist/local/engine/lenient-server.js";
  private static final Duration LIMIT = Wait.QUICK.limit();
  private static final String BEHIND_A_PROXY = "behind-a-proxy";
  private static final String SHORT_PAUSES = "short-pauses";
  private static final String NO_MAXCONN = "no-maxconn";
  private static final String PASSWORD = "ä:' \"$HOME\" #\\";
  private static final List<String> TOOLS =
      List.of("awk", "cut", "grep", "sed", "sh", "sha256sum", "timeout", "tr", "wget");
  private static final String CHECK = ServiceRoutes.CHECK_HEADER + ": 1";
  private static final List<String> FORGED =
      List.of("X-Forwarded-For: 192.0.2.1", "x_forwarded_for: 192.0.2.1", "Forwarded: for=a");

  /** A {@code sleep} with which the router's time to leave lasts while the file "hold" exists. */
  private static final String HELD_LEAVE =
      "while [ $1 = $LEAVE_SECONDS ] && [ -e $TMPDIR/hold ]; do /bin/sleep 0.1; done; exec /bin/sleep $1";

  /** A HAProxy whose check of new routes lasts while the file "slow" exists. */
  private static final String HELD_CHECK =
      "while [ -e slow ]; do touch checking; /bin/sleep 0.1; done; PATH=${PATH#*:} exec haproxy \"$@\"";

  @TempDir private Path folder;
  private final HttpClient client = HttpClient.newHttpClient();
  private final int port = EngineFixture.freePort();
  private final int tlsPort = EngineFixture.freePort();
  private final int countersPort = EngineFixture.freePort();
  private final int handoverPort = EngineFixture.freePort();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final List<RequestCounters> requests = new CopyOnWriteArrayList<>();
  private final List<ResponseCounters> responses = new CopyOnWriteArrayList<>();
  private final List<ActivityReport> activity = new CopyOnWriteArrayList<>();
  private final List<String> recent = new CopyOnWriteArrayList<>();
  private final List<HttpServer> servers = new ArrayList<>();
  private final List<Service> services = new ArrayList<>();
  private final Map<String, Integer> ports = new HashMap<>();
  private final AtomicInteger pulls = new AtomicInteger();
  private final AtomicBoolean stopping = new AtomicBoolean();
  private volatile String routes = "";
  private volatile boolean refusesReports;
  private volatile String forwarded = "";
  private volatile String authorization = "";
  private volatile String protocol = "";
  private final List<Process> sites = new ArrayList<>();
  private Process router;
  private HttpClient.Version version = HttpClient.Version.HTTP_1_1;

  @BeforeEach
  void startTheRouter(TestInfo test) throws IOException {
    service("hello1", Map.of("com.df.servicePath", "/hello/v1"));
    service("hello2", Map.of("com.df.servicePath", "/hello/v2"));
    ProcessBuilder program = new ProcessBuilder("busybox", "sh", ENTRYPOINT.toString());
    Map<String, String> environment = program.environment();
    environment.put("WEBHOOK_URL", "http://127.0.0.1:" + serve(this::sendRoutes));
    environment.put("ROUTES_TOKEN_FILE", "token");
    environment.put("LEAVE_SECONDS", "4");
    environment.put("PATH", folder + ":" + environment.get("PATH"));
    environment.put("TRUST_FORWARDED_HEADERS", "" + test.getTags().contains(BEHIND_A_PROXY));
    environment.put("TMPDIR", folder.toString());
    environment.put("MAXCONN", test.getTags().contains(NO_MAXCONN) ? "" : "100");
    environment.put("BALANCE", "leastconn");
    environment.put("TIMEOUT_SERVER", "");
    for (String tool : TOOLS) {
      replaceProgram(tool, "exec busybox " + tool + " \"$@\"");
    }
    replaceProgram("haproxy", HELD_CHECK);
    Files.writeString(folder.resolve("token"), "secret");
    Files.writeString(folder.resolve("dfp_users_statistics"), "eve:x");
    Files.writeString(folder.resolve("dfp_users_staff"), "ann:$1, bob : " + PASSWORD + " \n");
    if (test.getTags().contains(SHORT_PAUSES)) {
      replaceProgram("sleep", "exec /bin/sleep 0.3");
      replaceProgram(
          "getent", "[ $2 = routers ] || exec echo 127.0.0.3 STREAM; cat routers; echo >>lookups");
      Files.writeString(folder.resolve("lookups"), "");
      environment.put("ROUTERS", "routers");
    } else {
      replaceProgram("sleep", HELD_LEAVE);
    }
    router =
        program.directory(folder.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    Thread.ofPlatform().daemon().start(this::readLog);
    await("/hello/v1", "hello1 /hello/v1");
  }

  private void replaceProgram(String name, String script) throws IOException {
    Path program = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
  }

  private void readLog() {
    try (Scanner lines = new Scanner(router.getInputStream(), StandardCharsets.UTF_8)) {
      lines.useDelimiter("\n").forEachRemaining(log::add);
    }
  }

  @AfterEach
  void stop() {
    client.shutdownNow();
    router.descendants().forEach(ProcessHandle::destroyForcibly);
    router.destroyForcibly();
    servers.forEach(server -> server.stop(0));
    sites.forEach(Process::destroyForcibly);
  }

  @Test
  void addsARouteWithoutAnError() throws IOException {
    assertThat(get("/hello/v10")).isEqualTo("404");
    service("hello10", Map.of("com.df.servicePath", "/hello/v10"));

    for (int remaining = 200; remaining > 0; ) {
      assertThat(get("/hello/v1")).isEqualTo("hello1 /hello/v1");
      assertThat(get("/hello/v2/a?b")).isEqualTo("hello2 /hello/v2/a?b");
      String added = get("/hello/v10");
      assertThat(added).isIn("404", "hello10 /hello/v10");
      remaining -= added.equals("404") ? 0 : 1;
    }
    assertThat(get("/hello/v100")).isEqualTo("404");
  }

  @Test
  void keepsItsRoutesUntilItGetsValidOnes() throws IOException {
    routes = "frontend broken\n";
    int before = pulls.get();
    Wait.QUICK.until(() -> pulls.get() > before + 1);
    assertThat(get("/hello/v1")).isEqualTo("hello1 /hello/v1");

    service("hello3", Map.of("com.df.servicePath", "/hello/v3"));
    await("/hello/v3", "hello3 /hello/v3");
  }

  @Test
  @Tag(SHORT_PAUSES)
  void repeatsAReloadThatHasFailed() throws IOException {
    Path users = folder.resolve("users.cfg");
    String valid = Files.readString(users);
    Files.writeString(users, "broken\n");
    service("late", Map.of("com.df.servicePath", "/late"));
    awaitPulls(3);
    assertThat(curl(port, "/late")).endsWith("404");

    Files.writeString(users, valid);

    Wait.QUICK.until(() -> curl(port, "/late").endsWith("200"));
  }

  @ParameterizedTest
  @EnumSource
  void selectsTheHostReplacesPathsAndRedirectsToHttps(HttpClient.Version version)
      throws IOException {
    this.version = version;
    service(
        "shop",
        Map.of(
            "com.df.serviceDomain", "*.example.com",
            "com.df.servicePath", "/shop",
            "com.df.reqPathSearch", "^/shop",
            "com.df.httpsOnly", "true"));
    Wait.QUICK.until(() -> curl(port, "/shop").startsWith("302"));

    assertThat(curl(port, "/shop/a")).isEqualTo("302 https://www.example.com/shop/a");
    assertThat(curl(tlsPort, "/shop/a?b")).isEqualTo("shop /a?b200");
    assertThat(curl(tlsPort, "/shop")).isEqualTo("shop /200");
    assertThat(get("/shop")).isEqualTo("404");
  }

  @ParameterizedTest
  @EnumSource
  void limitsAccessToAService(HttpClient.Version version) throws IOException {
    this.version = version;
    service(
        "wiki",
        Map.of(
            "com.df.servicePath", "/wiki",
            "com.df.users", "ann:x, bob:" + PASSWORD,
            "com.df.allowedMethods", "GET,PUT",
            "com.df.balance", "leastconn",
            "com.df.timeoutServer", "20",
            "com.df.timeoutTunnel", "1h",
            "com.df.sessionType", "sticky-server",
            "com.df.maxConnections", "5"));
    service(
        "archive",
        Map.of(
            "com.df.servicePath", "/archive",
            "com.df.usersPassEncrypted", "true",
            "com.df.users",
                "ann:$6$abcdefgh$D7W7qyozKBT.t6FD3DVYHvADbIO0eSyI4.p20LaEUjro8PqTGYYo/EQcuNjhFbzo9Yg5ir1KIEqFY/yJpgFph0",
            "com.df.denyHttp", "true"));
    service("staff", Map.of("com.df.servicePath", "/staff", "com.df.usersSecret", "staff"));
    service("nobody", Map.of("com.df.servicePath", "/nobody", "com.df.usersSecret", "other"));
    Wait.QUICK.until(() -> curl(port, "/nobody").endsWith("401"));

    assertThat(curl(port, "/wiki", "--user", "bob:" + PASSWORD)).isEqualTo("wiki /wiki200");
    assertThat(authorization).isNull();
    assertThat(curl(port, "/wiki", "--user", "ann:" + PASSWORD)).endsWith("401");
    assertThat(curl(port, "/wiki", "--user", "ann:x", "--request", "POST")).endsWith("403");
    assertThat(curl(port, "/wiki", "--user", "ann:x", "--dump-header", "-"))
        .contains("set-cookie: wiki=");
    assertThat(curl(port, "/staff", "--user", "bob:" + PASSWORD)).endsWith("200");
    assertThat(curl(port, "/staff", "--user", "ann:$1")).endsWith("200");
    assertThat(curl(port, "/staff", "--user", "ann:" + PASSWORD)).endsWith("401");
    assertThat(curl(port, "/.apiarist/stats", "--user", "ann:x")).endsWith("401");
    assertThat(curl(port, "/.apiarist/stats", "--user", "eve:x")).contains("wiki").endsWith("200");
    assertThat(curl(port, "/archive", "--user", "ann:x")).endsWith("403");
    assertThat(curl(tlsPort, "/archive", "--user", "ann:x")).endsWith("200");
    assertThat(curl(tlsPort, "/archive", "--user", "ann:y")).endsWith("401");
  }

  @Test
  void repeatsOnlyReadingRequestsIfAServerStopsBeforeItAnswers() {
    stopping.set(true);
    assertThat(curl(port, "/hello/v1")).isEqualTo("hello1 /hello/v1200");

    stopping.set(true);
    assertThat(curl(port, "/hello/v1", "--request", "POST")).endsWith("502");
  }

  @ParameterizedTest
  @EnumSource
  void refusesAPathThatLeadsOutOfItsRoute(HttpClient.Version version) {
    this.version = version;
    assertThat(List.of("/..", "/%2e%2E", "/..%2f", "/..;a=b", "\\..\\", "/x/../.."))
        .allSatisfy(
            parent ->
                assertThat(curl(port, "/hello/v1" + parent + "/admin", "--path-as-is"))
                    .endsWith("400"));
    assertThat(curl(port, "/hello/v1/..a/b../?c=/../", "--path-as-is")).endsWith("200");
  }

  @ParameterizedTest
  @EnumSource
  void protectsAPathAndAHostInEverySpelling(HttpClient.Version version) throws IOException {
    this.version = version;
    int site =
        lenientSite(
            Map.of(
                "com.df.servicePath", "/",
                "com.df.servicePath.1", "/admin,/caf%C3%A9%20menu",
                "com.df.users.1", "ann:x",
                "com.df.servicePath.2", "/",
                "com.df.serviceDomain.2", "admin.example.com",
                "com.df.users.2", "ann:x",
                "com.df.servicePath.3", "/",
                "com.df.serviceDomain.3", "a-longer-name.example.com"));

    assertThat(
            List.of(
                "/admin/page",
                "/%61dmin/page",
                "//admin/page",
                "/./admin/page",
                "/%2e/admin",
                "/admin%2fpage",
                "/admin\\page",
                "/ADMIN",
                "/admin;a=b/page",
                "/;a%2fb/admin",
                "/admin%3bx/a",
                "/%3b/admin",
                "/;x%2fadmin",
                "//host/admin",
                "/\\host/admin",
                "/admin#part",
                "/admin%00",
                "/a/%zz/../../admin/page",
                "/caf%c3%a9%20menu",
                "/.".repeat(5000) + "/admin"))
        .allSatisfy(path -> assertProtected(site, "www.example.com", path));
    assertThat(
            List.of(
                "admin.example.com",
                "admin.example.com.",
                "Admin.example.com.:80",
                "admin.example.com:x",
                "admin.example.com,a-longer-name.example.com"))
        .allSatisfy(host -> assertProtected(site, host, "/"));
    assertThat(withoutHost(site, "http://admin.example.com/")).isEqualTo("secret 200");
    assertThat(withoutHost(port, "http://admin.example.com/")).endsWith("400");
    assertThat(withoutHost(port, "/")).endsWith("200");
    assertThat(request(port, "www.example.com", "/admin", "--user", "ann:x"))
        .isEqualTo("secret 200");
    assertThat(request(port, "admin.example.com.", "/", "--user", "ann:x")).isEqualTo("secret 200");
    assertThat(List.of("/a%20b+c", "//a/./b;c", "/a%2Fadmin", "/Administration", "/?a=%zz/admin"))
        .allSatisfy(
            path ->
                assertThat(request(port, "[::1]:81", path)).isEqualTo("[::1]:81 " + path + " 200"));
  }

  @ParameterizedTest
  @EnumSource
  void opensOnlyTheExactPathOfAnExceptionToAPassword(HttpClient.Version version)
      throws IOException {
    this.version = version;
    int site =
        lenientSite(
            Map.of(
                "com.df.servicePath", "/",
                "com.df.users", "ann:x",
                "com.df.servicePath.1", "/public",
                "com.df.ignoreAuthorization.1", "true",
                "com.df.deniedMethods.1", "PUT"));

    assertThat(List.of("//public/admin", "/public/%zz/../../admin", "/public/%00/../../admin"))
        .allSatisfy(path -> assertProtected(site, "www.example.com", path));
    assertThat(request(port, "a.de.:81", "/public/a")).isEqualTo("a.de:81 /public/a 200");
    assertThat(curl(port, "/public", "--request", "put")).endsWith("403");
  }

  private String withoutHost(int port, String target) {
    return request(port, "", target, "--http1.0");
  }

  /** The site gives its secret to this request, but not through the router. */
  private void assertProtected(int site, String host, String path) {
    assertThat(request(site, host, path)).isEqualTo("secret 200");
    // HTTP/2 refuses a malformed request with a reset, which has no status.
    String refusals = version == HttpClient.Version.HTTP_2 ? "(?s).*40[01]|000" : "(?s).*40[01]";
    assertThat(request(port, host, path)).matches(refusals);
  }

  @ParameterizedTest
  @EnumSource
  void takesTheProtocolFromThePort(HttpClient.Version version) throws IOException {
    this.version = version;
    servicesThatNeedHttps();

    curl(port, "/hello/v1", "-H", "X-Forwarded-Proto: https");
    assertThat(protocol).isEqualTo("[http]");
    curl(tlsPort, "/hello/v1", "-H", "X-Forwarded-Proto: http");
    assertThat(protocol).isEqualTo("[https]");
    assertThat(curl(port, "/shop", "-H", "X-Forwarded-Proto: https")).startsWith("302");
    assertThat(curl(port, "/bank", "-H", "X-Forwarded-Proto: https")).endsWith("403");
  }

  @ParameterizedTest
  @EnumSource
  @Tag(BEHIND_A_PROXY)
  void takesTheProtocolFromAProxyInFrontOfIt(HttpClient.Version version) throws IOException {
    this.version = version;
    servicesThatNeedHttps();

    assertThat(curl(port, "/shop", "-H", "X-Forwarded-Proto: https")).isEqualTo("shop /shop200");
    assertThat(protocol).isEqualTo("[https]");
    assertThat(curl(port, "/bank", "-H", "X-Forwarded-Proto: https")).isEqualTo("bank /bank200");
    assertThat(curl(tlsPort, "/shop", "-H", "X-Forwarded-Proto: http")).startsWith("302");
    assertThat(curl(tlsPort, "/bank")).isEqualTo("bank /bank200");
    assertThat(curl(port, "/bank")).endsWith("403");
  }

  private void servicesThatNeedHttps() throws IOException {
    service("shop", Map.of("com.df.servicePath", "/shop", "com.df.httpsOnly", "true"));
    service("bank", Map.of("com.df.servicePath", "/bank", "com.df.denyHttp", "true"));
    await("/bank", "403");
  }

  @ParameterizedTest
  @EnumSource
  void removesTheHeadersWithWhichAVisitorCouldHideHisAddress(HttpClient.Version version) {
    this.version = version;
    curl(port, "/hello/v1", "-H", FORGED.get(0), "-H", FORGED.get(1), "-H", FORGED.get(2));

    assertThat(forwarded).isEqualTo("[127.0.0.1] null null");
  }

  @ParameterizedTest
  @EnumSource
  @Tag(BEHIND_A_PROXY)
  void keepsTheHeadersOfAProxyInFrontOfIt(HttpClient.Version version) {
    this.version = version;
    curl(port, "/hello/v1", "-H", FORGED.get(0), "-H", FORGED.get(2));

    assertThat(forwarded).isEqualTo("[192.0.2.1, 127.0.0.1] null [for=a]");
  }

  @Test
  void failsTheHealthCheckBeforeItStopsEvenRightAfterAReload()
      throws IOException, InterruptedException {
    assertThat(get("/.apiarist/health")).contains("200 OK");
    service("hello3", Map.of("com.df.servicePath", "/hello/v3"));
    await("/hello/v3", "hello3 /hello/v3");
    Path hold = Files.createFile(folder.resolve("hold"));
    router.destroy();

    await("/.apiarist/health", "503");
    assertThat(get("/hello/v1")).isEqualTo("hello1 /hello/v1");
    Files.delete(hold);
    client.close(); // HAProxy waits for open connections
    assertThat(router.waitFor(LIMIT)).isTrue();
    assertThat(router.exitValue()).isZero();
  }

  @Test
  @Tag(SHORT_PAUSES)
  void staysAsTheLastRouterUntilAnotherHasRestarted() throws IOException, InterruptedException {
    stopAfterSeeing("3 4", "3", "");

    assertStaysUntilAnotherIsListed();
  }

  @Test
  @Tag(SHORT_PAUSES)
  void staysIfTheOtherBeganToLeaveSinceItsLastLook() throws IOException, InterruptedException {
    anotherRouter(4, 503);
    stopAfterSeeing("3 4", "");

    assertStaysUntilAnotherIsListed();
  }

  @Test
  @Tag(SHORT_PAUSES)
  void staysWithTheLastAddressIfAllStopAtOnce() throws IOException, InterruptedException {
    anotherRouter(2, 200);
    stopAfterSeeing("3 2", "");

    assertStaysUntilAnotherIsListed();
  }

  @Test
  @Tag(SHORT_PAUSES)
  void leavesIfAnotherStays() throws IOException, InterruptedException {
    anotherRouter(4, 200);
    stopAfterSeeing("3 4", "3", "");

    assertThat(router.waitFor(LIMIT)).isTrue();
  }

  @Test
  @Tag(SHORT_PAUSES)
  void waitsForNobodyAsTheOnlyRouter() throws IOException, InterruptedException {
    stopAfterSeeing("3", "");

    assertThat(router.waitFor(LIMIT)).isTrue();
  }

  private void assertStaysUntilAnotherIsListed() throws IOException, InterruptedException {
    awaitLookups(10);
    assertThat(curl(port, "/.apiarist/health")).endsWith("200");
    listRouters("5");
    assertThat(router.waitFor(LIMIT)).isTrue();
  }

  private void anotherRouter(int number, int health) throws IOException {
    serve(
        new InetSocketAddress(InetAddress.ofLiteral("127.0.0." + number), port),
        it -> send(it, health, "health"));
  }

  private void stopAfterSeeing(String... looks) throws IOException {
    client.close();
    for (String numbers : looks) {
      listRouters(numbers);
      awaitLookups(2);
    }
    router.destroy();
  }

  /** Takes the last numbers of their addresses. That of the tested router is 3. */
  private void listRouters(String numbers) throws IOException {
    Files.writeString(
        folder.resolve("routers"), numbers.replaceAll("(\\d) ?", "127.0.0.$1  STREAM\n"));
  }

  private void awaitLookups(int count) {
    File lookups = folder.resolve("lookups").toFile();
    long wanted = lookups.length() + count;
    Wait.QUICK.until(() -> lookups.length() >= wanted);
  }

  @Test
  @Tag(SHORT_PAUSES)
  void logsAndReportsFailedRequestsIncludingItsOwnAnswers() throws IOException {
    addService("gone", Map.of("com.df.servicePath", "/gone"), EngineFixture.freePort());
    addService(
        "slow", Map.of("com.df.servicePath", "/slow", "com.df.timeoutServer", "1"), serve(_ -> {}));
    service("shop", Map.of("com.df.servicePath", "/shop", "com.df.requests", "9/s"));
    Wait.QUICK.until(() -> reported("shop").seconds() > 0);
    Wait.QUICK.until(() -> reaches("shop") > 0 && reaches("gone") == 0);
    awaitEndOfFirstSeconds();

    assertThat(curl(port, "/shop")).endsWith("200");
    assertThat(curl(port, "/other")).endsWith("404");
    assertThat(curl(port, "/shop/..")).endsWith("400");
    assertThat(curl(port, "/no valid request")).endsWith("400");
    assertThat(curl(port, "/shop/fail?token=secret")).endsWith("500");
    stopping.set(true);
    assertThat(curl(port, "/shop/a%20b;id=secret", "--request", "POST")).endsWith("502");
    assertThat(curl(port, "http://www.example.com/gone?secret")).endsWith("503");
    assertThat(curl(port, "/slow?secret")).endsWith("504");

    Wait.QUICK.until(() -> reported("slow").count() > 0 && log.size() >= 4);
    assertThat(log)
        .noneMatch(line -> line.contains("secret"))
        .satisfiesExactlyInAnyOrder(
            it -> assertThat(it).contains("500 shop GET www.example.com/shop/fail task=127.0.0.1"),
            it -> assertThat(it).contains("502 shop POST www.example.com/shop/a%20b "),
            it -> assertThat(it).contains("503 gone GET www.example.com/gone "),
            it -> assertThat(it).contains("504 slow GET www.example.com/slow "));
    assertThat(List.of("shop", "gone", "slow", "hello2"))
        .map(service -> reported(service).errors() + " of " + reported(service).count())
        .containsExactly("2 of 3", "1 of 1", "1 of 1", "0 of 0");
    Wait.QUICK.until(
        () -> requests.stream().anyMatch(it -> it.rates().getOrDefault("shop", 0.0) > 0));
  }

  @Test
  @Tag(SHORT_PAUSES)
  void sendsTheLastFourSamplesOfOneProcessWithEachPull() throws IOException {
    int before = pulls.get();
    Wait.QUICK.until(() -> pulls.get() > before + 5);
    assertThat(recent).as("without a counted service").isEmpty();
    service("shop", Map.of("com.df.servicePath", "/shop", "com.df.requests", "9/s"));
    Wait.QUICK.until(() -> !recent.isEmpty());

    assertThat(curl(port, "/shop")).endsWith("200");
    Wait.QUICK.until(() -> recentCounts().contains("1111"));
    service("late", Map.of("com.df.servicePath", "/late"));
    Wait.QUICK.until(() -> recentCounts().getLast().endsWith("0"));

    assertThat(recent).allMatch(it -> it.matches("0123456789ab( [0-9.]+ shop=[01],){4}"));
    assertThat(recentCounts())
        .containsSequence("0000", "0001", "0011", "0111", "1111")
        .as("after the reload")
        .containsSequence("1111", "0000");
  }

  /** Returns the four counters of each header, as one text. */
  private List<String> recentCounts() {
    return recent.stream().map(it -> it.replaceAll("[^=,]*=|,", "")).toList();
  }

  @Test
  void followsTheLabelsForRedirectsAndRepetitions() throws IOException {
    service(
        "shop",
        Map.of(
            "apiarist.servicePath",
            "/shop",
            "apiarist.httpsOnly",
            "true",
            "apiarist.redirectStatus",
            "308",
            "apiarist.repeatRequests",
            "false"));
    await("/shop", "308");

    stopping.set(true);

    assertThat(curl(tlsPort, "/shop")).endsWith("502");
  }

  @Test
  @Tag(BEHIND_A_PROXY)
  void usesTheNewestRoutesOnAConnectionFromBeforeAReload() throws IOException {
    service("late", Map.of("com.df.servicePath", "/late"));
    Wait.QUICK.until(() -> curl(port, "/late").endsWith("200"));
    int before = pulls.get();
    Wait.QUICK.until(() -> pulls.get() > before);

    assertThat(get("/late")).isEqualTo("late /late");
    assertThat(forwarded).startsWith("[127.0.0.1] ");
  }

  @Test
  void guardsRequestsOnConnectionsFromBeforeAReload() throws IOException {
    try (Socket guest = keptConnection(port);
        Socket climber = keptConnection(port);
        Socket secure = keptConnection(tlsPort)) {
      service("late", Map.of("com.df.servicePath", "/late", "com.df.users", "ann:x"));
      Wait.QUICK.until(() -> curl(port, "/late").endsWith("401"));
      int before = pulls.get();
      Wait.QUICK.until(() -> pulls.get() > before);

      assertThat(head(guest, "/late")).startsWith("HTTP/1.1 401");
      assertThat(head(climber, "/hello/v1/../a")).startsWith("HTTP/1.1 400");
      assertThat(head(secure, "/hello/v1")).startsWith("HTTP/1.1 200");
      assertThat(protocol + forwarded).isEqualTo("[https][127.0.0.1] null null");
    }
  }

  @ParameterizedTest
  @EnumSource
  void tellsOnlyACheckWhichBackendHasAnswered(HttpClient.Version version) throws IOException {
    this.version = version;
    addService("gone", Map.of("com.df.servicePath", "/gone"), EngineFixture.freePort());
    addService(
        "forger",
        Map.of("com.df.servicePath", "/forger"),
        serve(
            exchange -> {
              exchange.getResponseHeaders().add(ServiceRoutes.BACKEND_HEADER, "hello1");
              send(exchange, 200, "forged");
            }));
    service("shop", Map.of("com.df.servicePath.1", "/shop", "com.df.httpsOnly", "true"));
    Wait.QUICK.until(() -> curl(port, "/shop").startsWith("302"));

    assertThat(List.of("/hello/v1", "/shop", "/gone", "/forger", "/other", "/shop/.."))
        .map(path -> backends(curl(port, path, "--include", "-H", CHECK)))
        .containsExactly("hello1", "shop.1", "gone", "forger", "not.found", "the.router");
    assertThat(backends(curl(port, "/hello/v1", "--include"))).isEmpty();
  }

  @Test
  void namesTheBackendOfTheNewestProcessOnAConnectionFromBeforeAReload() throws IOException {
    try (Socket kept = keptConnection(port)) {
      service("late", Map.of("com.df.servicePath", "/late"));
      Wait.QUICK.until(() -> curl(port, "/late").endsWith("200"));
      int before = pulls.get();
      Wait.QUICK.until(() -> pulls.get() > before);

      assertThat(backends(head(kept, "/late", List.of(CHECK)))).isEqualTo("late");
    }
  }

  /** Returns the backends that a response names, with commas between them. */
  private static String backends(String response) {
    String start = ServiceRoutes.BACKEND_HEADER.toLowerCase(Locale.ROOT) + ": ";
    return response
        .lines()
        .filter(it -> it.startsWith(start))
        .map(it -> it.substring(start.length()))
        .collect(Collectors.joining(","));
  }

  private static Socket keptConnection(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    assertThat(head(socket, "/hello/v1/fail"))
        .as("a response without a body")
        .startsWith("HTTP/1.1 500");
    return socket;
  }

  /** Sends a GET with forged headers, and returns the head of its response. */
  private static String head(Socket socket, String path) throws IOException {
    return head(socket, path, FORGED);
  }

  private static String head(Socket socket, String path, List<String> headers) throws IOException {
    String request =
        "GET " + path + " HTTP/1.1\r\nHost: a\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
    socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
    return new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
        .lines()
        .takeWhile(it -> !it.isEmpty())
        .collect(Collectors.joining("\n"));
  }

  @Test
  @Tag(SHORT_PAUSES)
  void leavesInTimeDespiteAnOpenRequest() throws IOException, InterruptedException {
    AtomicBoolean hasArrived = new AtomicBoolean();
    addService(
        "endless", Map.of("com.df.servicePath", "/endless"), serve(_ -> hasArrived.set(true)));
    service("late", Map.of("com.df.servicePath", "/late"));
    await("/late", "late /late");
    Thread.startVirtualThread(() -> get("/endless"));
    Wait.QUICK.until(hasArrived::get);

    router.destroy();

    assertThat(router.waitFor(LIMIT)).isTrue();
    assertThat(folder.resolve("haproxy.cfg")).content().contains("acl has_successor always_false");
  }

  @Test
  void writesRoutesThatHaproxyAcceptsWithoutTheEntryPoint() throws IOException {
    service(
        "rpc",
        Map.of(
            "apiarist.servicePath",
            "/rpc",
            "apiarist.protocol",
            "h2",
            "apiarist.timeoutServer",
            "10m",
            "apiarist.servicePath.1",
            "/rpc/plain",
            "apiarist.protocol.1",
            "h1",
            "apiarist.reuseConnections.1",
            "false",
            "apiarist.servicePath.2",
            "/rpc/tls",
            "apiarist.sslVerifyNone.2",
            "true"));
    Path file = Files.writeString(folder.resolve("earlier.cfg"), routes);

    Command.Result withoutVariables =
        Command.run(LIMIT, Map.of(), List.of("haproxy", "-c", "-f", file.toString()));

    assertThat(withoutVariables.status()).isZero();
  }

  @Test
  void logsTenFailedRequestsASecond() {
    long start = Instant.now().getEpochSecond();
    for (int request = 0; request < 300; request++) {
      assertThat(get("/hello/v1/fail")).isEqualTo("500");
    }
    long seconds = Instant.now().getEpochSecond() - start + 1;

    Wait.QUICK.until(
        "the log continues", () -> get("/hello/v2/fail").equals("500") && lines("hello2") > 0);
    assertThat(lines("hello1")).isBetween(10L, 10 * seconds);
  }

  /** Whether a row of the newest process begins with this pattern. */
  private boolean hasStatistics(String row) {
    return request(countersPort, "", "/;csv").matches("(?s).*\n" + row + ".*");
  }

  private void awaitEndOfFirstSeconds() {
    Wait.QUICK.until(() -> hasStatistics("first.seconds,starting,[^\n]*,DOWN,"));
  }

  @Test
  @Tag(SHORT_PAUSES)
  void sendsNoReportOfIncompleteStatistics() throws IOException {
    service("shop", Map.of("com.df.servicePath", "/shop", "com.df.requests", "9/s"));
    Wait.QUICK.until(() -> !recent.isEmpty());

    replaceProgram("wget", "busybox wget \"$@\" && case $* in *csv*) exit 1 ;; esac");
    awaitPulls(2);
    recent.clear();
    awaitPulls(7);

    assertThat(recent).isEmpty();
  }

  @Test
  @Tag(SHORT_PAUSES)
  void asksForRoutesWithTheRequestOfItsReports() throws IOException {
    service("shop", Map.of("com.df.servicePath", "/shop", "com.df.requests", "9/s"));
    Wait.QUICK.until(() -> !recent.isEmpty());
    int withoutReports = pulls.get() - recent.size();

    awaitPulls(8);

    assertThat(pulls.get() - recent.size()).isLessThanOrEqualTo(withoutReports + 1);
  }

  @Test
  @Tag(SHORT_PAUSES)
  void getsRoutesFromAWebhookThatRefusesItsReports() throws IOException {
    refusesReports = true;
    service("shop", Map.of("com.df.servicePath", "/shop", "com.df.requests", "9/s"));
    Wait.QUICK.until(() -> !recent.isEmpty());

    service("late", Map.of("com.df.servicePath", "/late"));

    await("/late", "late /late");
  }

  private void awaitPulls(int count) {
    int wanted = pulls.get() + count;
    Wait.QUICK.until(() -> pulls.get() >= wanted);
  }

  private long lines(String service) {
    return log.stream().filter(line -> line.contains("500 " + service)).count();
  }

  private long reaches(String service) {
    return responses.getLast().reachable().getOrDefault(service, -1L);
  }

  private Responses reported(String service) {
    return responses.stream()
        .map(it -> it.responses().getOrDefault(service, Responses.NOT_COUNTED))
        .reduce(Responses.NOT_COUNTED, Responses::plusLater);
  }

  @Nested
  class ForAServiceThatMaySleep {
    private final int taskPort = EngineFixture.freePort();

    private void addSleeper(Map<String, String> more) {
      Map<String, String> labels = new HashMap<>(more);
      labels.putAll(Map.of("apiarist.servicePath", "/wiki", "apiarist.sleepAfter", "5m"));
      route("my_wiki", labels, taskPort);
      Wait.QUICK.until(() -> !activity.isEmpty());
      // Before HAProxy 3.1, a task counts as up until its first check.
      Wait.QUICK.until(() -> !hasStatistics("my_wiki[^\\n]*INI"));
    }

    private void startTask(HttpHandler handler) throws IOException {
      serve(new InetSocketAddress(InetAddress.getLoopbackAddress(), taskPort), handler);
    }

    private CompletableFuture<HttpResponse<String>> ask(String path) {
      URI address = URI.create("http://127.0.0.1:" + port + path);
      return client.sendAsync(
          HttpRequest.newBuilder(address).version(HttpClient.Version.HTTP_1_1).build(),
          HttpResponse.BodyHandlers.ofString());
    }

    private void awaitReportedRequest() {
      Wait.QUICK.until(() -> !activity.getLast().lastRequests().containsValue(Instant.EPOCH));
    }

    private ActivityReport nextReport() {
      int before = activity.size();
      Wait.QUICK.until(() -> activity.size() > before);
      return activity.getLast();
    }

    @ParameterizedTest
    @CsvSource({"roundrobin, HTTP_1_1", "source, HTTP_2"})
    @Tag(SHORT_PAUSES)
    void holdsOnlyARequestThatPassesItsRules(String balance, HttpClient.Version protocol)
        throws IOException {
      version = protocol;
      addSleeper(
          Map.of(
              "apiarist.users", "ann:secret",
              "apiarist.httpsOnly", "true",
              "apiarist.balance", balance,
              "apiarist.sessionType", "sticky-server"));
      assertThat(curl(tlsPort, "/wiki")).endsWith("401");
      assertThat(curl(port, "/wiki", "-u", "ann:secret")).startsWith("302");
      assertThat(curl(tlsPort, "//wiki", "-u", "ann:secret")).endsWith("400");
      nextReport();
      assertThat(nextReport().lastRequests()).containsEntry("my_wiki", Instant.EPOCH);

      var answer = CompletableFuture.supplyAsync(() -> curl(tlsPort, "/wiki", "-u", "ann:secret"));
      awaitReportedRequest();
      startTask(exchange -> answer(exchange, "wiki"));

      assertThat(answer.join()).isEqualTo("wiki /wiki200");
    }

    @Test
    @Tag(SHORT_PAUSES)
    void dropsAWaitingRequestWhoseClientHasLeft() throws IOException {
      addSleeper(Map.of());
      try (Socket leaving = new Socket(InetAddress.getLoopbackAddress(), port)) {
        String post = "POST /wiki/left HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\n{}";
        leaving.getOutputStream().write(post.getBytes(StandardCharsets.US_ASCII));
        awaitReportedRequest();
      }
      var staying = ask("/wiki/stayed");
      List<String> paths = new CopyOnWriteArrayList<>();

      startTask(
          exchange -> {
            paths.add(exchange.getRequestURI().getPath());
            answer(exchange, "wiki");
          });

      assertThat(staying.join().statusCode()).isEqualTo(200);
      nextReport();
      nextReport();
      assertThat(paths).containsExactly("/wiki/stayed");
    }

    @Test
    @Tag(SHORT_PAUSES)
    void deliversAWaitingRequestAfterReloadsAndAppliesItsRulesOnce() throws IOException {
      addSleeper(Map.of("apiarist.users", "ann:x", "apiarist.reqPathSearch", "^/wiki"));
      var answer =
          CompletableFuture.supplyAsync(() -> curl(port, "/wiki/wiki", "-u", "ann:x", "-d", "a"));
      awaitReportedRequest();

      for (String name : List.of("one", "two", "three")) {
        service(name, Map.of("com.df.servicePath", "/" + name));
        Wait.QUICK.until(() -> curl(port, "/" + name).endsWith("200"));
        awaitWaitingRequest();
      }
      startTask(exchange -> answer(exchange, "wiki"));

      assertThat(answer.join()).isEqualTo("wiki /wiki200");
      assertThat(forwarded).startsWith("[127.0.0.1] ");
    }

    @Test
    void deliversAWaitingRequestBeforeItLeaves() throws IOException, InterruptedException {
      addSleeper(Map.of());
      var answer = CompletableFuture.supplyAsync(() -> curl(port, "/wiki", "-d", "a"));
      awaitReportedRequest();
      client.close();

      router.destroy();
      Wait.QUICK.until(() -> curl(port, "/.apiarist/health").endsWith("503"));
      assertThat(router.waitFor(Duration.ofSeconds(6))).as("after LEAVE_SECONDS").isFalse();
      startTask(exchange -> answer(exchange, "wiki"));

      assertThat(answer.join()).isEqualTo("wiki /wiki200");
      assertThat(router.waitFor(LIMIT)).isTrue();
    }

    @Test
    @Tag(SHORT_PAUSES)
    void reportsAWaitingRequestWhileItChecksNewRoutes() throws IOException {
      addSleeper(Map.of());
      Files.createFile(folder.resolve("slow"));
      service("late", Map.of("com.df.servicePath", "/late"));
      Wait.QUICK.until(() -> Files.exists(folder.resolve("checking")));

      var _ = ask("/wiki");

      awaitReportedRequest();
      assertThat(get("/late")).isEqualTo("404");
    }

    /** Waits until the newest process has it. */
    private void awaitWaitingRequest() {
      Wait.QUICK.until(() -> hasStatistics("my_wiki.waiting,BACKEND,\\d*,\\d*,1,"));
    }

    @Test
    @Tag(SHORT_PAUSES)
    void keepsConnectionsFreeForOtherServices() {
      addSleeper(Map.of());

      var answers = Stream.generate(() -> ask("/wiki")).limit(70).toList();
      HttpResponse<?> first =
          (HttpResponse<?>)
              CompletableFuture.anyOf(answers.toArray(CompletableFuture<?>[]::new)).join();

      assertThat(first.statusCode()).isEqualTo(503);
      assertThat(first.headers().firstValue("Retry-After")).hasValue("5");
      assertThat(get("/hello/v1")).isEqualTo("hello1 /hello/v1");
      assertThat(answers).as("those that still wait").anyMatch(it -> !it.isDone());
    }

    @Test
    @Tag(SHORT_PAUSES)
    @Tag(NO_MAXCONN)
    void holdsAtMost250Requests() throws IOException {
      addSleeper(Map.of());
      awaitEndOfFirstSeconds();
      var answers = Stream.generate(() -> ask("/wiki")).limit(300).toList();
      Wait.QUICK.until(() -> answers.stream().filter(CompletableFuture::isDone).count() >= 50);

      startTask(exchange -> answer(exchange, "wiki"));

      // A request counts while it is being refused, so a few more can be refused beside it.
      assertThat(answers).filteredOn(it -> it.join().statusCode() == 200).hasSizeBetween(200, 250);
    }

    @Test
    @Tag(SHORT_PAUSES)
    void isNotIdleWhileAnOldProcessHasAStream() throws IOException {
      CompletableFuture<HttpExchange> stream = new CompletableFuture<>();
      startTask(stream::complete);
      addSleeper(Map.of());
      var _ = ask("/wiki");
      stream.join();

      service("hello3", Map.of("com.df.servicePath", "/hello/v3"));
      await("/hello/v3", "hello3 /hello/v3");
      Instant afterReload = Instant.now();
      Stream.generate(this::nextReport).limit(3).forEach(_ -> {});

      assertThat(nextReport().since()).isAfter(afterReload);
      send(stream.join(), 200, "");
      Wait.QUICK.until(
          "a report of idle time",
          () -> {
            Instant asked = Instant.now();
            return nextReport().since().isBefore(asked.minusSeconds(2));
          });
    }
  }

  /** Starts a service that answers with its name and the path that it gets. */
  private void service(String name, Map<String, String> labels) throws IOException {
    route(name, labels, serve(exchange -> answer(exchange, name)));
  }

  /** Starts a service that decodes paths and has a password for /admin. Returns its port. */
  private int lenientSite(Map<String, String> labels) throws IOException {
    Process site = new ProcessBuilder("node", LENIENT_SERVER).start();
    sites.add(site);
    int sitePort = Integer.parseInt(site.inputReader(StandardCharsets.UTF_8).readLine());
    route("site", labels, sitePort);
    await("/admin", "401");
    return sitePort;
  }

  private void addService(String name, Map<String, String> labels, int serverPort) {
    Map<String, String> all = new HashMap<>(labels);
    all.put("com.df.port", "8080");
    services.add(new ServiceDraft(new ServiceId(name), name).labels(all).service());
    ports.put(name, serverPort);
  }

  private void route(String name, Map<String, String> labels, int serverPort) {
    addService(name, labels, serverPort);
    String text = RouterConfiguration.haproxy(services, (service, why) -> {});
    for (Map.Entry<String, Integer> each : ports.entrySet()) {
      text =
          text.replaceAll(
              "t \\d+ tasks\\." + each.getKey() + "(\\.proxy)?:8080",
              "t 1 127.0.0.1:" + each.getValue());
    }
    routes =
        text.replace("bind :80\n", "bind 127.0.0.1:" + port + "\n")
            .replace("bind :443\n", "bind 127.0.0.1:" + tlsPort + "\n")
            .replace(":8404", ":" + countersPort)
            .replace(":8405", ":" + handoverPort)
            .replace("dst_port 443", "dst_port " + tlsPort);
  }

  private void answer(HttpExchange exchange, String name) throws IOException {
    Headers headers = exchange.getRequestHeaders();
    authorization = headers.getFirst("Authorization");
    protocol = String.valueOf(headers.get("X-Forwarded-Proto"));
    forwarded =
        headers.get("X-Forwarded-For")
            + (" " + headers.get("X_Forwarded_For"))
            + (" " + headers.get("Forwarded"));
    if (stopping.getAndSet(false)) {
      exchange.close();
    } else if (exchange.getRequestURI().getPath().endsWith("/fail")) {
      exchange.sendResponseHeaders(500, -1);
      exchange.close();
    } else {
      send(exchange, 200, name + " " + exchange.getRequestURI());
    }
  }

  private int serve(HttpHandler handler) throws IOException {
    return serve(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), handler);
  }

  private int serve(InetSocketAddress address, HttpHandler handler) throws IOException {
    HttpServer server = HttpServer.create(address, 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", handler);
    server.start();
    servers.add(server);
    return server.getAddress().getPort();
  }

  /** Answers like {@code GET /v1/routes}. */
  private void sendRoutes(HttpExchange exchange) throws IOException {
    pulls.incrementAndGet();
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    report(body, RequestCounters.HEADER)
        .flatMap(header -> RequestCounters.read(header, routes))
        .ifPresent(requests::add);
    report(body, ResponseCounters.HEADER)
        .flatMap(header -> ResponseCounters.read(header, routes))
        .ifPresent(responses::add);
    report(body, ActivityReport.HEADER)
        .flatMap(header -> ActivityReport.read(header, routes, Instant.now()))
        .ifPresent(activity::add);
    report(body, RecentRequests.HEADER).ifPresent(recent::add);
    String tag = "\"" + RequestFingerprint.of(routes) + "\"";
    if (!"Bearer secret".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      send(exchange, 401, "");
    } else if (refusesReports && !body.isEmpty()) {
      send(exchange, 405, "");
    } else if (tag.equals(exchange.getRequestHeaders().getFirst("If-None-Match"))) {
      exchange.sendResponseHeaders(304, -1);
      exchange.close();
    } else {
      send(exchange, 200, routes);
    }
  }

  /** Only in a container is the host name the ID that a report needs. */
  private static Optional<String> report(String body, String name) {
    return body.lines()
        .filter(it -> it.toLowerCase(Locale.ROOT).startsWith(name + ": "))
        .map(it -> it.replaceFirst("^\\S+ \\S+", "0123456789ab"))
        .findFirst();
  }

  private static void send(HttpExchange exchange, int status, String text) throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private void await(String path, String answer) {
    Wait.QUICK.until(path, () -> get(path).equals(answer));
  }

  /** Returns the body of a successful response, or else the status. */
  private String get(String path) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
    try {
      HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
      return response.statusCode() == 200 ? response.body() : "" + response.statusCode();
    } catch (IOException failed) {
      return failed.toString();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new ProgramException("interrupted", interrupted);
    }
  }

  /** Sends a request to www.example.com. */
  private String curl(int port, String path, String... options) {
    return request(port, "www.example.com", path, options);
  }

  /** Sends a host and a path exactly as they are. */
  private String request(int port, String host, String path, String... options) {
    List<String> command = new ArrayList<>(List.of("curl", "-s", "-H", ("Host: " + host).strip()));
    command.addAll(List.of("--request-target", path));
    command.addAll(List.of("-w", "%{http_code} %{redirect_url}", "http://127.0.0.1:" + port));
    if (version == HttpClient.Version.HTTP_2 && (port == this.port || port == tlsPort)) {
      command.add("--http2-prior-knowledge");
    }
    command.addAll(List.of(options));
    return Command.run(LIMIT, Map.of(), command).output();
  }
}
