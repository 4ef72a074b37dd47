package dev.apiarist.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.access.Endpoints;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.aws.HttpEndpoint;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands one after the other in a JVM with variables of its own. Its AWS, its local cloud
 * and its programs refuse every call, and note that they were called.
 */
final class CommandShell implements AutoCloseable {
  private final Set<String> called = ConcurrentHashMap.newKeySet();
  private final HttpEndpoint aws = refusing("aws");
  private final HttpEndpoint local = refusing("local");
  private final HttpEndpoint webhook = refusing("webhook");
  private final Path folder;
  private final ProcessBuilder builder;
  private @Nullable Process jvm;
  private volatile Function<HttpCall, HttpAnswer> answers =
      _ -> HttpAnswer.text(400, "text/plain", "refused");

  /**
   * @param called the names of the servers and programs
   */
  record Outcome(long status, String output, String errors, Set<String> called) {}

  CommandShell(Path folder) throws IOException {
    this.folder = folder;
    for (String program : List.of("aws", "docker", "ssh", "ssh-keygen", "session-manager-plugin")) {
      String script = "#!/bin/sh\necho %s >>\"$HOME/called\"\nexit 1\n".formatted(program);
      Files.setPosixFilePermissions(
          Files.writeString(folder.resolve(program), script),
          PosixFilePermissions.fromString("rwx------"));
    }
    builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + folder,
                "-cp",
                System.getProperty("java.class.path"),
                CommandShell.class.getName())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().clear();
    export(
        Map.of(
            "PATH",
            folder + ":/usr/bin:/bin",
            "HOME",
            folder.toString(),
            "APIARIST_HOME",
            folder.toString(),
            "AWS_ENDPOINT_URL",
            aws.uri().toString(),
            "AWS_REGION",
            "eu-west-1",
            "AWS_ACCESS_KEY_ID",
            "id",
            "AWS_SECRET_ACCESS_KEY",
            "secret",
            "AWS_EC2_METADATA_DISABLED",
            "true"));
  }

  /** Sets variables, before the first command. */
  void export(Map<String, String> variables) {
    builder.environment().putAll(variables);
  }

  /** Runs the commands in its folder, from the first one on. */
  void enterFolder() {
    builder.directory(folder.toFile());
  }

  void unset(String variable) {
    builder.environment().remove(variable);
  }

  /** Lets the servers describe a cluster without nodes and services. */
  void answerEmpty() {
    answer(_ -> HttpAnswer.text(200, "application/json", "{}"));
  }

  void answer(Function<HttpCall, HttpAnswer> servers) {
    answers = servers;
  }

  String otherWebhook() {
    return webhook.uri().toString();
  }

  /** Writes the files of a running local cloud. */
  EndpointsFile startLocalCloud(String cluster) {
    Checkout checkout = new Checkout(folder);
    String url = local.uri().toString();
    String stack = "Apiarist-" + cluster;
    Map<String, String> outputs =
        Map.of("ParameterPrefix", "/apiarist/" + cluster, "WebhookUrl", url);
    Checkout.writeJson(
        checkout.endpointsFile(), new Endpoints(url, "local", "key", stack, outputs, Map.of(), ""));
    List<EndpointsFile.Manager> managers =
        List.of(
            new EndpointsFile.Manager(
                "i-1", "tcp://127.0.0.1:" + local.port(), checkout.certificates().toString()));
    EndpointsFile file =
        new EndpointsFile(
            url, "local", "key", url, "token", "token", "", managers, stack, "", Map.of());
    file.write(checkout);
    return file;
  }

  Outcome run(String line) throws IOException {
    if (jvm == null) {
      jvm = builder.start();
    }
    called.clear();
    Path programs = Files.writeString(folder.resolve("called"), "");
    jvm.outputWriter(UTF_8).append(line).append('\n').flush();
    Object answer = Json.parse(Objects.requireNonNull(jvm.inputReader(UTF_8).readLine(), line));
    called.addAll(Files.readAllLines(programs));
    return new Outcome(
        Json.longAt(answer, 0, "status"),
        Json.textAt(answer, "", "output"),
        Json.textAt(answer, "", "errors"),
        Set.copyOf(called));
  }

  @Override
  public void close() {
    if (jvm != null) {
      jvm.destroyForcibly().onExit().join();
    }
    List.of(aws, local, webhook).forEach(HttpEndpoint::close);
  }

  private HttpEndpoint refusing(String name) {
    return HttpEndpoint.open(
        name,
        "127.0.0.1",
        0,
        call -> {
          called.add(name);
          return answers.apply(call);
        });
  }

  /** Answers each line of arguments with one line of JSON. Input follows {@code <<<}. */
  public static void main(String[] none) throws IOException {
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    PrintStream answers = System.out;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      ByteArrayOutputStream output = new ByteArrayOutputStream();
      System.setOut(new PrintStream(output, true, UTF_8));
      ByteArrayOutputStream errors = new ByteArrayOutputStream();
      System.setErr(new PrintStream(errors, true, UTF_8));
      String[] parts = line.split(" <<< ", 2);
      String input = parts.length == 2 ? parts[1] + "\n" : "";
      System.setIn(new ByteArrayInputStream(input.getBytes(UTF_8)));
      int status = Main.runWithRemedies(parts[0].split(" "));
      answers.println(
          Json.write(
              Json.object(
                  "status",
                  status,
                  "output",
                  output.toString(UTF_8),
                  "errors",
                  errors.toString(UTF_8))));
    }
  }
}
