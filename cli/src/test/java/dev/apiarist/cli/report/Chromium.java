package dev.apiarist.cli.report;

import dev.apiarist.json.Json;
import dev.apiarist.program.Wait;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A headless Chromium with one page at a time.
 *
 * @see <a href="https://chromedevtools.github.io/devtools-protocol/">DevTools protocol</a>
 */
final class Chromium implements AutoCloseable {
  private static final String LISTENING = "DevTools listening on ";

  private final Process process;
  private final HttpClient http = HttpClient.newHttpClient();
  private final WebSocket socket;
  private final AtomicLong calls = new AtomicLong();
  private final Map<Long, CompletableFuture<Object>> answers = new ConcurrentHashMap<>();
  private final List<String> errors = new CopyOnWriteArrayList<>();
  private @Nullable Object page;
  private volatile String session = "";

  /**
   * @param profile an empty folder
   */
  Chromium(Path program, Path profile) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                program.toString(),
                "--headless",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile,
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--disable-background-networking",
                "--disable-gpu",
                "--hide-scrollbars",
                "--no-first-run"));
    if (System.getProperty("user.name").equals("root")) {
      command.add("--no-sandbox");
    }
    process = new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    BufferedReader log = process.errorReader();
    String line = "";
    while (line != null && !line.startsWith(LISTENING)) {
      line = log.readLine();
    }
    if (line == null) {
      throw new IOException(program + " has ended");
    }
    Thread.ofVirtual().start(() -> log.lines().forEach(ignored -> {}));
    socket =
        http.newWebSocketBuilder()
            .buildAsync(URI.create(line.substring(LISTENING.length())), new Reports())
            .join();
  }

  /** Finds a browser on the PATH. */
  static Optional<Path> find() {
    return Stream.of(System.getenv("PATH").split(":"))
        .flatMap(
            folder ->
                Stream.of("chromium", "google-chrome", "chromium-browser")
                    .map(name -> Path.of(folder, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Opens an address in a new page, and waits until an element is there. */
  void open(String url, String selector) {
    session = "";
    if (page != null) {
      call("Target.closeTarget", "targetId", page);
    }
    errors.clear();
    page = Json.at(call("Target.createTarget", "url", "about:blank"), "targetId");
    session =
        Json.textAt(
            call("Target.attachToTarget", "targetId", page, "flatten", true), "", "sessionId");
    call("Runtime.enable");
    call("Log.enable");
    call("Page.navigate", "url", url);
    waitFor("document.querySelector('" + selector + "')");
  }

  /** Waits until an expression is true. */
  void waitFor(String condition) {
    evaluate(
        """
        new Promise((done) => {
          const look = () => ((%s) ? done() : setTimeout(look, 20));
          look();
        })\
        """
            .formatted(condition));
  }

  /** The value of a JavaScript expression, or of its promise. */
  @Nullable Object evaluate(String expression) {
    Object answer =
        call(
            "Runtime.evaluate",
            "expression",
            expression,
            "awaitPromise",
            true,
            "returnByValue",
            true);
    if (Json.at(answer, "exceptionDetails") != null) {
      throw new AssertionError(expression + ": " + Json.write(answer));
    }
    return Json.at(answer, "result", "value");
  }

  /** The visible text of an element. */
  String text(String selector) {
    return String.valueOf(evaluate("document.querySelector('" + selector + "').innerText"));
  }

  /** Presses a key, such as {@code ArrowDown} or {@code a}. */
  void press(String key) {
    String text = key.equals("Enter") ? "\r" : key.length() == 1 ? key : "";
    int code = key.equals("Enter") ? 13 : 0;
    call(
        "Input.dispatchKeyEvent",
        "type",
        "keyDown",
        "key",
        key,
        "text",
        text,
        "windowsVirtualKeyCode",
        code);
    call("Input.dispatchKeyEvent", "type", "keyUp", "key", key, "windowsVirtualKeyCode", code);
  }

  /** Returns the visible part of the page as PNG. */
  byte[] picture(int width, int height, String colorScheme) {
    call(
        "Emulation.setDeviceMetricsOverride",
        "width",
        width,
        "height",
        height,
        "deviceScaleFactor",
        1,
        "mobile",
        false);
    call(
        "Emulation.setEmulatedMedia",
        "features",
        List.of(Map.of("name", "prefers-color-scheme", "value", colorScheme)));
    Object picture = call("Page.captureScreenshot", "format", "png");
    return Base64.getDecoder().decode(Json.textAt(picture, "", "data"));
  }

  /** What the page wrote to the console as an error, also what its security policy refused. */
  List<String> errors() {
    return errors;
  }

  @Nullable Object call(String method, @Nullable Object... parameters) {
    long id = calls.incrementAndGet();
    CompletableFuture<Object> answer = new CompletableFuture<>();
    answers.put(id, answer);
    Map<String, @Nullable Object> request =
        Json.object("id", id, "method", method, "params", Json.object(parameters));
    if (!session.isEmpty()) {
      request.put("sessionId", session);
    }
    socket.sendText(Json.write(request), true).join();
    Object tree = answer.orTimeout(Wait.QUICK.limit().toSeconds(), TimeUnit.SECONDS).join();
    if (Json.at(tree, "error") != null) {
      throw new AssertionError(method + ": " + Json.write(tree));
    }
    return Json.at(tree, "result");
  }

  @Override
  public void close() {
    session = "";
    call("Browser.close");
    process.onExit().join();
    http.shutdownNow();
  }

  private final class Reports implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
      text.append(part);
      if (last) {
        receive(Json.parseObject(text.toString()));
        text.setLength(0);
      }
      from.request(1);
      return null;
    }

    private void receive(Map<String, @Nullable Object> message) {
      CompletableFuture<Object> waiting = answers.remove(Json.longAt(message, 0, "id"));
      if (waiting != null) {
        waiting.complete(message);
      }
      boolean failed =
          switch (Json.textAt(message, "", "method")) {
            case "Runtime.exceptionThrown" -> true;
            case "Runtime.consoleAPICalled" ->
                Json.textAt(message, "", "params", "type").equals("error");
            case "Log.entryAdded" ->
                Json.textAt(message, "", "params", "entry", "level").equals("error");
            default -> false;
          };
      // The page before may still fail to load something.
      if (failed && Json.textAt(message, "", "sessionId").equals(session)) {
        errors.add(Json.write(message.get("params")));
      }
    }
  }
}
