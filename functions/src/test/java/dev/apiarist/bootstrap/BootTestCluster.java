package dev.apiarist.bootstrap;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.apiarist.aws.AwsClients;
import dev.apiarist.bootstrap.pki.CertificateAuthority;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.port.BackupStore;
import dev.apiarist.fake.EnrollTestCluster;
import dev.apiarist.fake.FakeBackupStore;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.json.Json;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.settings.Section;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A cluster with fake AWS services and engines. Its machines run the real loader and node script
 * with bash, curl and OpenSSL. They call the real enroll handler through a Function URL that
 * verifies signatures. One lock guards the fakes.
 */
final class BootTestCluster extends EnrollTestCluster implements AutoCloseable {
  static final String CLUSTER = "demo";

  final CertificateAuthority authority = CertificateAuthority.create(CLUSTER, clock.instant());

  /** Enroll's responses in order, as {@code phase status}. */
  final List<String> responses = new ArrayList<>();

  /** For each request, whether its signature covers the session token. */
  final List<Boolean> tokenSigned = new ArrayList<>();

  private final Map<String, Machine> machines = new HashMap<>();
  private final Deque<Integer> outages = new ArrayDeque<>();
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpServer server;
  private final Path directory;
  private EnrollSettings settings = enrollSettings(EnvironmentMapping.NONE);

  private static final class SystemClock extends MutableClock {
    @Override
    public Instant instant() {
      return InstantSource.system().instant();
    }
  }

  BootTestCluster(Path directory) throws IOException {
    super(CLUSTER, new SystemClock());
    this.directory = directory;
    parameters.put("ca-certificate", authority.certificatePem());
    parameters.putSecret("ca-key", authority.keyPem());
    parameters.put(IdentityCheck.SINCE, Instant.EPOCH.toString());
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.createContext("/backups/", this::storeOrLoad);
    backups = new FakeBackupStore(URI.create(enrollUrl() + "backups/"));
    server.setExecutor(executor);
    server.start();
  }

  void settings(EnvironmentMapping environment, Duration joinTimeout) {
    settings =
        new EnrollSettings(
            CLUSTER,
            LABELS,
            environment,
            Optional.empty(),
            Map.of(),
            false,
            Optional.of(Duration.ofSeconds(30)),
            "",
            joinTimeout,
            Optional.empty(),
            ExistingSwarm.DATA_PORT,
            List.of());
  }

  /** Uses settings in the format of {@code apiarist.yaml}, as JSON. */
  void settings(String json) {
    settings = EnrollSettings.read(CLUSTER, Section.of("", Json.parseObject(json)));
  }

  /** Creates a group and launches its machines. */
  List<Machine> launch(String group, Node.Role role, int count, Map<String, String> tags)
      throws IOException {
    asg.create(group, role, count, count, tags);
    List<Machine> launched = new ArrayList<>();
    for (InstanceId id : asg.tick()) {
      Machine machine = new Machine(this, instances.get(id), role, directory.resolve(id.value()));
      machines.put(machine.accessKey(), machine);
      launched.add(machine);
    }
    return launched;
  }

  /** Lets nodes mount block volumes. */
  void addVolumes() {
    hasVolumes = true;
  }

  /** Makes the next requests fail with these statuses. */
  void outage(Integer... statuses) {
    outages.addAll(List.of(statuses));
  }

  String enrollUrl() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
  }

  @Override
  public EnrollHandler enrollHandler() {
    return new EnrollHandler(
        clients(),
        firstManager,
        trigger(),
        AwsClients.of(
                Map.of(
                    "AWS_REGION", "eu-west-1",
                    "AWS_ACCESS_KEY_ID", "unused",
                    "AWS_SECRET_ACCESS_KEY", "unused",
                    "AWS_ENDPOINT_URL", enrollUrl()),
                clock)
            .tokenService(),
        settings);
  }

  /** Copies a backup into the bucket. */
  void storeBackup(Path backup) throws IOException {
    String name = backup.getFileName().toString();
    backups.uploadUrl("", BackupStore.Backup.of(name).orElseThrow());
    Files.copy(backup, directory.resolve(name));
  }

  private void storeOrLoad(HttpExchange exchange) throws IOException {
    Path file = directory.resolve(Path.of(exchange.getRequestURI().getPath()).getFileName());
    if (exchange.getRequestMethod().equals("PUT")) {
      Files.write(file, exchange.getRequestBody().readAllBytes());
      exchange.sendResponseHeaders(200, -1);
    } else {
      exchange.sendResponseHeaders(200, Files.size(file));
      Files.copy(file, exchange.getResponseBody());
    }
    exchange.close();
  }

  private void handle(HttpExchange exchange) throws IOException {
    Map<String, String> headers = new LinkedHashMap<>();
    exchange
        .getRequestHeaders()
        .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
    byte[] body = exchange.getRequestBody().readAllBytes();
    if (exchange.getRequestMethod().equals("GET")) {
      callerIdentity(exchange, headers);
      return;
    }
    String phase = Json.textAt(Json.parse(new String(body, StandardCharsets.UTF_8)), "", "phase");
    Map<String, Object> answer;
    synchronized (this) {
      answer = answer(exchange.getRequestURI().getPath(), headers, body);
      responses.add(phase + " " + Json.longAt(answer, 0, "statusCode"));
    }
    byte[] sent = Json.textAt(answer, "", "body").getBytes(StandardCharsets.UTF_8);
    Json.texts(Json.objectAt(answer, "headers")).forEach(exchange.getResponseHeaders()::set);
    exchange.sendResponseHeaders((int) Json.longAt(answer, 500, "statusCode"), sent.length);
    exchange.getResponseBody().write(sent);
    exchange.close();
  }

  /** Answers like STS. A machine's credentials stay valid here after it has received new ones. */
  private void callerIdentity(HttpExchange exchange, Map<String, String> headers)
      throws IOException {
    Machine machine = machines.get(SigV4Check.accessKey(headers.getOrDefault("authorization", "")));
    String token = headers.getOrDefault("x-amz-security-token", "");
    String secret = token.replace("token//", "secret/").replace("==", "+");
    String arn = "";
    try {
      if (machine != null
          && CLUSTER.equals(headers.get("x-apiarist-cluster"))
          && SigV4Check.valid(
              "GET", exchange.getRequestURI().toString(), headers, new byte[0], secret)) {
        arn = machine.arn();
      }
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
    String answer =
        arn.isEmpty()
            ? "<ErrorResponse><Error><Code>SignatureDoesNotMatch</Code></Error></ErrorResponse>"
            : "<GetCallerIdentityResponse><GetCallerIdentityResult><Arn>%s</Arn></GetCallerIdentityResult></GetCallerIdentityResponse>"
                .formatted(arn);
    byte[] sent = answer.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(arn.isEmpty() ? 403 : 200, sent.length);
    exchange.getResponseBody().write(sent);
    exchange.close();
  }

  private Map<String, Object> answer(String path, Map<String, String> headers, byte[] body) {
    Integer outage = outages.poll();
    if (outage != null) {
      return Map.of("statusCode", outage, "body", "outage");
    }
    String authorization = headers.getOrDefault("authorization", "");
    Machine machine = machines.get(SigV4Check.accessKey(authorization));
    try {
      if (machine == null
          || !SigV4Check.scope(authorization).endsWith("/eu-west-1/lambda/aws4_request")
          || !machine.sessionToken().equals(headers.get("x-amz-security-token"))
          || !SigV4Check.valid("POST", path, headers, body, machine.secretKey())) {
        return Map.of("statusCode", 403, "body", "{\"Message\":\"Forbidden\"}");
      }
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
    tokenSigned.add(SigV4Check.signedHeaders(authorization).contains("x-amz-security-token"));
    String response =
        EnrollApi.encode(
            enrollHandler().handle(machine.arn(), new String(body, StandardCharsets.UTF_8)));
    Map<String, Object> tree = new LinkedHashMap<>();
    Json.parseObject(response).forEach((key, value) -> tree.put(key, value == null ? "" : value));
    return tree;
  }

  @Override
  public void close() throws IOException {
    server.stop(0);
    for (Machine machine : machines.values()) {
      machine.close();
    }
    executor.close();
  }
}
