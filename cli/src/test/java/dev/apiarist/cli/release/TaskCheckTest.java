package dev.apiarist.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.release.site.DirectRequest;
import dev.apiarist.cli.release.site.PageCheck;
import dev.apiarist.cli.release.site.Proof;
import dev.apiarist.cli.release.site.Site;
import dev.apiarist.cli.run.ShortTask;
import dev.apiarist.cli.stack.TestStack;
import dev.apiarist.cli.stack.engine.Engine;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.TaskLog;
import dev.apiarist.cli.stack.fake.FakeEngine;
import dev.apiarist.json.Json;
import java.io.PrintStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Requests the page from a task, through short tasks with the given exit statuses. */
class TaskCheckTest {
  private static final URI PAGE = URI.create("https://shop.example.com/orders?a=1");

  private final TestStack stack = new TestStack();
  private final FakeEngine engine = stack.engine;
  private final List<String> created = new ArrayList<>();
  private String log = "";
  private URI address = URI.create("https://shop.example.com");

  private Optional<String> check(boolean mayBeRewritten, Integer... exits) {
    engine.containers.oneOffExits.addAll(List.of(exits));
    engine.time.after(1, this::noteTemporaryService);
    Site site = new Site.OnAws(address, Optional.empty());
    Engine withLog =
        new Engine() {
          @Override
          public Answer send(String method, String path, String login, byte[] body) {
            return engine.send(method, path, login, body);
          }

          @Override
          public String log(String task) {
            return log;
          }

          @Override
          public TaskLog openLog(TaskLog.Limits limits, PrintStream out, PrintStream err) {
            return engine.openLog(limits, out, err);
          }
        };
    return new TaskCheck(
            new PageCheck(
                site,
                "/orders?a=1",
                Set.of("shop.example.com"),
                Set.of(),
                Proof.BACKEND_HEADER,
                engine.time),
            page ->
                page.getPath().startsWith("/auth")
                    ? Optional.empty()
                    : Optional.of(new DirectRequest("shop_web", 8080, page, mayBeRewritten)),
            () -> stack.spec("web").image(),
            new ShortTask(Swarm.connect(withLog, "shop", engine.time), engine.time, _ -> {}),
            _ -> "")
        .run("shop_web");
  }

  private void noteTemporaryService() {
    engine.swarm.services().stream()
        .filter(it -> it.isOneOff())
        .forEach(it -> created.add(Json.write(engine.services.service(it.id()))));
  }

  private void deploy(String line) {
    assertThat(stack.deploy(line).status()).isZero();
  }

  @Test
  void asksTheTasksWithoutTheirSecretsAndLeavesNothing() {
    deploy("web:1 env=PASSWORD=hunter2 secret=db");

    assertThat(check(false, 6, 0)).isEmpty();

    assertThat(created)
        .singleElement()
        .asString()
        .contains("\"8080\",\"/orders?a=1\",\"shop.example.com\",\"https\",\"tasks.shop_web\"")
        .doesNotContain("hunter2", "shop_db");
    assertThat(stack.services()).containsExactly("web");
  }

  @Test
  void namesTheStatus() {
    deploy("web:1");

    assertThat(check(false, 200, 200, 200, 200)).contains(PAGE + " answers 500");
    assertThat(check(false, 203, 203, 203, 203)).contains(PAGE + " answers 503");
    assertThat(check(false, 14, 14, 14, 14).orElse("")).startsWith(PAGE + " answers 404");
  }

  @Test
  void waitsForATaskThatIsStillStarting() {
    deploy("web:1");

    assertThat(check(false, 6, 6, 6, 203, 203, 203, 0)).isEmpty();
    assertThat(engine.containers.oneOffExits).isEmpty();
  }

  @Test
  void followsARedirectOnlyToTheSameService() {
    deploy("web:1");

    log = "location=/login\r";
    assertThat(check(false, 3, 200, 3, 200, 3, 200, 3, 200))
        .contains("https://shop.example.com/login answers 500");
    log = "location=/auth/login";
    assertThat(check(false, 3)).isEmpty();
  }

  @Test
  void repeatsARedirectWhoseTargetSwarmDoesNotShow() {
    deploy("web:1");
    log = "error from daemon in stream: the node is not available";

    assertThat(check(false, 3, 200, 200, 200, 200)).contains(PAGE + " answers 500");
  }

  /** WordPress redirects each request whose host lacks the port of its address. */
  @Test
  void sendsThePortWithTheHost() {
    deploy("web:1");
    address = URI.create("http://shop.example.com:8443");

    assertThat(check(false, 6, 0)).isEmpty();

    assertThat(created).singleElement().asString().contains("\"shop.example.com:8443\",\"http\"");
  }

  @Test
  void acceptsARefusalOfARequestThatTheProxyWouldRewrite() {
    deploy("web:1");

    assertThat(check(true, 14)).isEmpty();
  }

  @Test
  void aServiceWithoutTasksHasNotAnswered() {
    deploy("web:1 replicas=0");

    assertThat(check(false).orElse("")).endsWith("no task runs");
  }
}
