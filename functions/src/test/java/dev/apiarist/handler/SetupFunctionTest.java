package dev.apiarist.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.amazonaws.services.lambda.runtime.events.CloudFormationCustomResourceEvent;
import com.amazonaws.services.lambda.runtime.serialization.events.LambdaEventSerializers;
import com.sun.net.httpserver.HttpServer;
import dev.apiarist.bootstrap.SecretRotation;
import dev.apiarist.bootstrap.setup.ClusterSetup;
import dev.apiarist.bootstrap.setup.FunctionCheck;
import dev.apiarist.bootstrap.setup.MaxSize;
import dev.apiarist.bootstrap.setup.StackCheck;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Version;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.cluster.port.StackResources;
import dev.apiarist.fake.FailingParameterStore;
import dev.apiarist.fake.FakeAutoScalingGroups;
import dev.apiarist.fake.FakeInstances;
import dev.apiarist.fake.FakeParameters;
import dev.apiarist.fake.InvocationContext;
import dev.apiarist.fake.ListLogger;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends real CloudFormation requests to the function, which responds over HTTP. */
class SetupFunctionTest {
  private static final List<String> MADE =
      List.of(
          "ca-certificate",
          "ca-key",
          "client-certificate",
          "client-key",
          "webhook-token",
          "alert-token",
          "app-token-keys",
          "identity-proof-since");

  private final MutableClock clock = new MutableClock();
  private final FakeParameters parameters = new FakeParameters();
  private final FakeAutoScalingGroups groups =
      new FakeAutoScalingGroups("demo", new FakeInstances(), clock);
  private final List<String> log = new ArrayList<>();
  private final List<Map<String, @Nullable Object>> answers = new ArrayList<>();
  private final List<@Nullable String> contentTypes = new ArrayList<>();
  private final Deque<Integer> statuses = new ArrayDeque<>();
  private final List<Optional<String>> keys = new ArrayList<>();
  private final List<String> closedAt = new ArrayList<>();
  private Optional<String> stackStatus = Optional.of("UPDATE_IN_PROGRESS");
  private Optional<StackResources.Resource> resource = Optional.empty();
  private final List<String> invoked = new ArrayList<>();
  private int denials;
  private HttpServer bucket;

  @BeforeEach
  void open() throws IOException {
    bucket = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    bucket.createContext(
        "/",
        exchange -> {
          String body =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          Integer status = statuses.poll();
          if (status == null) {
            answers.add(Json.parseObject(body));
            contentTypes.add(exchange.getRequestHeaders().getFirst("content-type"));
          }
          exchange.sendResponseHeaders(status == null ? 200 : status, -1);
          exchange.close();
        });
    bucket.start();
  }

  @AfterEach
  void close() {
    bucket.stop(0);
  }

  @Nested
  class Create {
    @Test
    void createsAllSecretsAndReturnsOnlyTheTokenHashes() throws Exception {
      Map<String, @Nullable Object> answer = send("create");

      assertThat(answer)
          .containsEntry("Status", "SUCCESS")
          .containsEntry("RequestId", "7e8d6c5b-4a39-4281-9706-5f4e3d2c1b0a")
          .containsEntry("LogicalResourceId", "FunctionsCluster0A1B2C3D");
      Map<String, String> made = parameters.get(MADE);
      assertThat(made).containsOnlyKeys(MADE);
      String token = Objects.requireNonNull(made.get("webhook-token"));
      assertThat(token).matches("[A-Za-z0-9_-]{43}");
      assertThat(Json.at(answer, "Data", "WebhookTokenSha256")).isEqualTo(sha256(token));
      String alertToken = Objects.requireNonNull(made.get("alert-token"));
      assertThat(Json.at(answer, "Data", "AlertTokenSha256")).isEqualTo(sha256(alertToken));
      assertThat(MADE)
          .filteredOn(parameters::isSecret)
          .containsExactly(
              "ca-key", "client-key", "webhook-token", "alert-token", "app-token-keys");
      assertThat(answer.toString())
          .doesNotContain(token)
          .doesNotContain(alertToken)
          .doesNotContain("PRIVATE");
      assertThat(contentTypes).containsOnlyNulls();
    }

    @Test
    void refusesAnEarlierTemplateButAcceptsTheRollback() throws Exception {
      for (String oldVersion : List.of("0.0.9", Version.current())) {
        Map<String, @Nullable Object> event = Json.parseObject(event("update"));
        Json.objectAt(event, "OldResourceProperties")
            .putAll(Map.of("TemplateVersion", oldVersion, "CodeKey", "b.zip"));
        Json.objectAt(event, "ResourceProperties")
            .putAll(Map.of("TemplateVersion", "0.0.9", "CodeKey", "a.zip"));

        stackStatus = Optional.of("UPDATE_IN_PROGRESS");
        assertThat(sendEvent(parameters, Json.write(event))).containsEntry("Status", "FAILED");

        stackStatus = Optional.of("UPDATE_ROLLBACK_IN_PROGRESS");
        assertThat(sendEvent(parameters, Json.write(event))).containsEntry("Status", "SUCCESS");
      }
    }

    @Test
    void allowsEveryUpdateToAnEarlierTemplateIfItMayNotReadTheStack() throws Exception {
      stackStatus = Optional.empty();
      Map<String, @Nullable Object> event = Json.parseObject(event("update"));
      Json.objectAt(event, "ResourceProperties")
          .putAll(Map.of("TemplateVersion", "0.0.9", "CodeKey", "a.zip"));
      Map<String, @Nullable Object> old = Json.objectAt(event, "OldResourceProperties");
      for (String version : List.of("0.0.9", Version.current())) {
        for (String key : List.of("a.zip", "b.zip")) {
          old.putAll(Map.of("TemplateVersion", version, "CodeKey", key));
          assertThat(sendEvent(parameters, Json.write(event))).containsEntry("Status", "SUCCESS");
        }
      }

      event.put("RequestType", "Create");
      assertThat(sendEvent(parameters, Json.write(event))).containsEntry("Status", "FAILED");
    }

    @Test
    void refusesALaterTemplateIfTheNewKeyHasTheEarlierCode() throws Exception {
      stackStatus = Optional.empty();
      Map<String, @Nullable Object> event = Json.parseObject(event("update"));
      Json.objectAt(event, "OldResourceProperties")
          .putAll(Map.of("TemplateVersion", Version.current(), "CodeKey", "a.zip"));
      Json.objectAt(event, "ResourceProperties")
          .putAll(Map.of("TemplateVersion", "99.0.0", "CodeKey", "b.zip"));

      assertThat(Json.textAt(sendEvent(parameters, Json.write(event)), "", "Reason"))
          .startsWith("the template has version 99.0.0, but the code has " + Version.current());
    }

    @Test
    void needsATemplateOfTheCodesVersion() throws Exception {
      String event =
          event("create").replace("\"Cluster\":", "\"TemplateVersion\": \"0.0.9\", \"Cluster\":");

      assertThat(Json.textAt(sendEvent(parameters, event), "", "Reason"))
          .startsWith("the template has version 0.0.9, but the code has " + Version.current());
      assertThat(parameters.writes()).isEmpty();

      Object answer = sendEvent(parameters, event.replace("0.0.9", Version.current()));
      assertThat(Json.at(answer, "Data", "CodeVersion")).isEqualTo(Version.current());
    }

    @Test
    void twiceKeepsExistingSecrets() throws Exception {
      Map<String, @Nullable Object> first = send("create");
      Map<String, String> before = parameters.get(MADE);

      assertThat(send("create")).isEqualTo(first);

      assertThat(parameters.get(MADE)).isEqualTo(before);
      assertThat(parameters.writes()).hasSize(MADE.size());
    }

    @Test
    void completesAnInterruptedSetup() throws Exception {
      for (int writes = 0; writes < MADE.size(); writes++) {
        parameters.delete(MADE);
        ParameterStore dying = new FailingParameterStore(parameters, writes);
        assertThat(send(dying, "create")).containsEntry("Status", "FAILED");

        assertThat(send("create")).containsEntry("Status", "SUCCESS");
        assertThat(parameters.get(MADE)).containsOnlyKeys(MADE);
        assertThat(send("update")).containsEntry("Status", "SUCCESS");
      }
    }

    @Test
    void forAnotherClusterIsRefusedWithAReason() throws Exception {
      assertThat(sendEvent(parameters, event("create").replace("\"demo\"", "\"other\"")))
          .containsEntry("Status", "FAILED")
          .containsEntry(
              "Reason", "the property Cluster is 'other', but this is the function of 'demo'");
      assertThat(parameters.writes()).isEmpty();
    }

    @Test
    void withoutAPermissionFailsWithItsCode() throws Exception {
      assertThat(send(new FailingParameterStore(parameters, 0), "create"))
          .containsEntry("Status", "FAILED")
          .containsEntry("PhysicalResourceId", "apiarist-cluster")
          .containsEntry("Reason", "ACCESS_DENIED: not allowed to write ca-key");
      assertThat(log).singleElement().asString().contains("ACCESS_DENIED");
    }

    @Test
    void failsForAKeyOfAnotherAuthorityWithoutExposingIt() throws Exception {
      send("create");
      String other = Objects.requireNonNull(parameters.get(MADE).get("client-key"));
      parameters.putSecret("ca-key", other);

      assertThat(send("create"))
          .containsEntry("Status", "FAILED")
          .extractingByKey("Reason")
          .asString()
          .contains("does not match its certificate");
      assertThat(answers.toString() + log).doesNotContain("BEGIN");
    }
  }

  @Nested
  class Update {
    @Test
    void keepsEverything() throws Exception {
      Map<String, @Nullable Object> created = send("create");
      Map<String, String> before = parameters.get(MADE);

      assertThat(send("update").get("Data")).isEqualTo(created.get("Data"));

      assertThat(parameters.get(MADE)).isEqualTo(before);
    }

    @Test
    void createsOnlyMissingSecrets() throws Exception {
      Map<String, @Nullable Object> created = send("create");
      Map<String, String> before = parameters.get(MADE);
      parameters.delete(List.of("alert-token", "app-token-keys"));

      assertThat(send("update").get("Data")).isEqualTo(created.get("Data"));

      assertThat(parameters.get(MADE)).isEqualTo(before);
    }

    @Test
    void renewsAClientCertificateInItsLastYear() throws Exception {
      send("create");
      Map<String, String> before = parameters.get(MADE);
      clock.advance(Duration.ofDays(9 * 365L + 1));

      send("update");

      assertThat(parameters.get(MADE))
          .doesNotContainEntry("client-certificate", before.get("client-certificate"))
          .containsEntry("ca-key", before.get("ca-key"))
          .containsEntry("webhook-token", before.get("webhook-token"));
    }
  }

  /** Running managers only accept certificates of their current authority. */
  @Nested
  class AnIncompleteCertificateAuthority {
    @Test
    void isNotReplacedWhileThereAreManagers() throws Exception {
      send("create");
      parameters.put("managers", "[{\"instance\":\"i-1\",\"address\":\"10.0.0.1\"}]");
      parameters.delete(List.of("ca-certificate"));
      Map<String, String> before = parameters.get(MADE);

      assertThat(send("update"))
          .containsEntry("Status", "FAILED")
          .extractingByKey("Reason")
          .asString()
          .contains("ca-certificate is missing", "/etc/apiarist/tls/ca.pem");
      assertThat(parameters.get(MADE)).isEqualTo(before);
    }

    @Test
    void isReplacedWhileThereAreNone() throws Exception {
      send("create");
      parameters.delete(List.of("ca-certificate"));

      assertThat(send("update")).containsEntry("Status", "SUCCESS");
    }
  }

  @Nested
  class TheKmsKey {
    @Test
    void isNotUsedByAnUpdateThatRotatesNothing() throws Exception {
      send("create");
      int writes = parameters.writes().size();

      assertThat(send("update")).containsEntry("Status", "SUCCESS");

      assertThat(parameters.writes()).hasSize(writes);
    }

    @Test
    void encryptsEverySecret() throws Exception {
      send("create");
      send("update-rotating");

      assertThat(keys).hasSize(2).allSatisfy(key -> assertThat(key).isPresent());
    }
  }

  @Nested
  class Rotate {
    @Test
    void returnsTheHashesOfBothTokensAndNoSecret() throws Exception {
      send("create");
      String first = Objects.requireNonNull(parameters.get(MADE).get("webhook-token"));

      Map<String, @Nullable Object> answer = send("update-rotating");

      String second = Objects.requireNonNull(parameters.get(MADE).get("webhook-token"));
      assertThat(second).isNotEqualTo(first);
      assertThat(Json.at(answer, "Data", "WebhookTokenSha256"))
          .isEqualTo(sha256(second) + "," + sha256(first));
      assertThat(answer.toString() + log)
          .doesNotContain(first)
          .doesNotContain(second)
          .doesNotContain("PRIVATE");
    }

    /** Parameter Store may answer with old values for a moment after a change. */
    @Test
    void keepsTheNewSecretsIfOldOnesAreReadAfterIt() throws Exception {
      send("create");
      Map<String, String> old = parameters.get(MADE);
      ParameterStore late =
          new ParameterStore() {
            @Override
            public Map<String, String> get(Collection<String> names) {
              Map<String, String> found = new HashMap<>(old);
              found.keySet().retainAll(names);
              return found;
            }

            @Override
            public void put(String name, String value) {
              parameters.put(name, value);
            }

            @Override
            public void putSecret(String name, String value) {
              parameters.putSecret(name, value);
            }

            @Override
            public void delete(Collection<String> names) {
              parameters.delete(names);
            }
          };

      Map<String, @Nullable Object> answer = sendEvent(late, event("update-rotating"));

      Map<String, String> rotated = parameters.get(MADE);
      assertThat(Json.textAt(answer, "", "Data", "WebhookTokenSha256"))
          .startsWith(sha256(Objects.requireNonNull(rotated.get("webhook-token"))));
      assertThat(
              new ClusterSetup(parameters, clock)
                  .createSecrets("demo", new SecretRotation(2, true, 2)))
          .isNotNull();
      assertThat(parameters.get(MADE)).isEqualTo(rotated);
    }

    @Test
    void failsForAnInvalidSerialNumber() throws Exception {
      send("create");
      assertThat(
              sendEvent(
                  parameters,
                  event("update-rotating")
                      .replace("\"WebhookTokenSerial\": \"2\"", "\"WebhookTokenSerial\": \"two\"")))
          .containsEntry("Status", "FAILED")
          .containsEntry(
              "Reason",
              "the property WebhookTokenSerial is a whole number from 1 to 9999999, not 'two'");
    }
  }

  @Nested
  class Delete {
    @Test
    void removesEveryParameter() throws Exception {
      send("create");
      send("update-rotating");
      parameters.put("managers", "[]");
      parameters.putSecret("monitoring-password", "secret");

      assertThat(send("delete")).containsEntry("Status", "SUCCESS");

      assertThat(parameters.get(MADE)).isEmpty();
      assertThat(
              parameters.get(List.of("managers", "webhook-token-previous", "monitoring-password")))
          .isEmpty();
    }

    @Test
    void ofThePublishedPortsClosesThemAndKeepsTheSecrets() throws Exception {
      send("create");
      Map<String, String> before = parameters.get(MADE);
      String event =
          event("delete").replace("\"Cluster\":", "\"LoadBalancer\": \"arn:1\", \"Cluster\":");
      String type = "Custom::ApiaristPublishedPorts";
      resource = Optional.of(new StackResources.Resource(type, "CREATE_IN_PROGRESS"));
      assertThat(sendEvent(parameters, event.replace("Delete", "Create")))
          .containsEntry("Status", "SUCCESS");
      assertThat(closedAt).isEmpty();

      resource = Optional.of(new StackResources.Resource(type, "DELETE_IN_PROGRESS"));
      assertThat(sendEvent(parameters, event)).containsEntry("Status", "SUCCESS");

      assertThat(closedAt).containsExactly("arn:1");
      assertThat(parameters.get(MADE)).isEqualTo(before);
    }

    @Test
    void succeedsAfterAFailedCreate() throws Exception {
      send(new FailingParameterStore(parameters, 2), "create");

      assertThat(send("delete")).containsEntry("Status", "SUCCESS");

      assertThat(parameters.get(MADE)).isEmpty();
    }
  }

  @Nested
  class TheMaxSizeOfAGroup {
    private String after(int max) throws Exception {
      resource =
          Optional.of(new StackResources.Resource(StackCheck.MAX_SIZE, "UPDATE_IN_PROGRESS"));
      String properties = "\"Group\": \"web\", \"Max\": \"%d\", \"Cluster\":".formatted(max);
      return Json.textAt(
          sendEvent(parameters, event("update").replace("\"Cluster\":", properties)),
          "",
          "Data",
          "MaxSize");
    }

    @Test
    void isOneAboveANewOrHigherMaximum() throws Exception {
      groups.create("other", Node.Role.WORKER, 0, 50, Map.of());
      assertThat(after(3)).isEqualTo("4");

      groups.create("web", Node.Role.WORKER, 0, 3, Map.of());
      assertThat(after(10)).isEqualTo("11");
      assertThat(parameters.get(MADE)).isEmpty();
    }

    @Test
    void waitsForItsNewPermission() throws Exception {
      groups.failNext(3, ErrorCode.ACCESS_DENIED);

      assertThat(after(3)).isEqualTo("4");
    }

    @Test
    void coversWhatTheGroupMayGrowToDuringTheDeployment() throws Exception {
      groups.create("web", Node.Role.WORKER, 1, 10, Map.of());

      assertThat(after(3)).isEqualTo("11");
    }

    @Test
    void coversTheInstancesThatStayedWhenTheMaximumWasLastLowered() throws Exception {
      GroupName size =
          groups.create("web.4x16", Node.Role.WORKER, 6, 10, Map.of(Group.POOL_TAG, "web"));
      groups.tick();
      groups.resize(size, 0, 3);
      groups.setDesiredCapacity(size, 3);

      assertThat(after(2)).isEqualTo("7");
    }
  }

  @Nested
  class TheResponse {
    @Test
    void isSentAgainWhenTheBucketFails() throws Exception {
      statuses.addAll(List.of(500, 503));
      assertThat(send("create")).containsEntry("Status", "SUCCESS");
    }

    @Test
    void failsTheInvocationWhenItCannotBeSent() {
      statuses.addAll(List.of(500, 500, 500));
      assertThatThrownBy(() -> send("create"))
          .isInstanceOf(UncheckedIOException.class)
          .hasMessageContaining("500");
    }

    @Test
    void isSentAfterADefect() throws Exception {
      SetupFunction broken =
          new SetupFunction(
              "demo",
              stackCheck(event("create")),
              key -> {
                throw new IllegalStateException("a defect");
              },
              functionCheck(),
              new MaxSize(groups, clock::advance),
              closedAt::add);
      invoke(broken, event("create"));
      assertThat(answers.getLast())
          .containsEntry("Status", "FAILED")
          .extractingByKey("Reason")
          .asString()
          .startsWith("see the log of request");
    }
  }

  @Nested
  class TheCheckOfBrokenFunctions {
    @Test
    void failsTheCreationWithTheReason() throws IOException {
      assertThat(check("create"))
          .containsEntry("Status", "FAILED")
          .containsEntry("Reason", "the function controller cannot work: no route");
    }

    @ParameterizedTest
    @ValueSource(strings = {"update", "delete"})
    void neitherBlocksOtherChangesNorTouchesTheSecrets(String change) throws IOException {
      send("create");
      Map<String, String> before = parameters.get(MADE);

      assertThat(check(change)).containsEntry("Status", "SUCCESS");

      assertThat(invoked).isEmpty();
      assertThat(parameters.get(MADE)).isEqualTo(before);
    }

    private Map<String, @Nullable Object> check(String change) throws IOException {
      String status = change.toUpperCase(Locale.ROOT) + "_IN_PROGRESS";
      resource = Optional.of(new StackResources.Resource(StackCheck.FUNCTION_CHECK, status));
      Map<String, @Nullable Object> event = Json.parseObject(event(change));
      event.put("ResourceProperties", Map.of("Functions", "controller,enroll"));
      return sendEvent(parameters, Json.write(event));
    }
  }

  /** Anyone who may invoke the function can send any of these events. */
  @Nested
  class CloudFormation {
    @Test
    void mustBeChangingTheResource() throws Exception {
      send("create");
      Map<String, String> before = parameters.get(MADE);

      for (String status : List.of("CREATE_COMPLETE", "UPDATE_IN_PROGRESS")) {
        resource = Optional.of(new StackResources.Resource("Custom::ApiaristCluster", status));
        assertThat(send("delete"))
            .containsEntry("Status", "FAILED")
            .containsEntry(
                "Reason", "CloudFormation did not send this request: the resource is " + status);
      }
      resource = Optional.of(new StackResources.Resource("AWS::SNS::Topic", "DELETE_IN_PROGRESS"));
      assertThat(send("delete")).containsEntry("Status", "FAILED");

      assertThat(parameters.get(MADE)).isEqualTo(before);
    }

    @Test
    void isAskedAgainUntilANewPermissionIsEffective() throws Exception {
      denials = 5;

      assertThat(send("create")).containsEntry("Status", "SUCCESS");
    }
  }

  @Nested
  class TheProofOfIdentity {
    @Test
    void isRequiredFromAllInstancesOfANewCluster() throws Exception {
      send("create");
      clock.advance(Duration.ofDays(1));
      send("update");

      assertThat(since()).isEqualTo(clock.instant().minus(Duration.ofDays(1)));
    }

    @Test
    void isNotRequiredFromInstancesThatBootDuringAnUpdateOfAnEarlierVersion() throws Exception {
      send("create");
      clock.advance(Duration.ofDays(1));
      String update = event("update");
      int old = update.indexOf("OldResourceProperties");
      sendEvent(
          parameters,
          update.substring(0, old) + update.substring(old).replace("identity-proof-since,", ""));

      assertThat(since()).isEqualTo(clock.instant().plus(Duration.ofMinutes(15)));
    }

    private Instant since() {
      return Instant.parse(
          Objects.requireNonNull(
              parameters.get(List.of("identity-proof-since")).get("identity-proof-since")));
    }
  }

  /** CloudFormation reports the change that an event requests, unless a test sets a resource. */
  private StackCheck stackCheck(String event) {
    String change = Json.textAt(Json.parse(event), "", "RequestType").toUpperCase(Locale.ROOT);
    return new StackCheck(
        new StackResources() {
          @Override
          public Resource find(String stackId, String logicalId) {
            if (denials-- > 0) {
              throw new DependencyException(ErrorCode.ACCESS_DENIED, "not yet");
            }
            return resource.orElse(
                new StackResources.Resource("Custom::ApiaristCluster", change + "_IN_PROGRESS"));
          }

          @Override
          public String status(String stackId) {
            return stackStatus.orElseThrow(
                () -> new DependencyException(ErrorCode.ACCESS_DENIED, "no"));
          }
        },
        clock::advance);
  }

  private FunctionCheck functionCheck() {
    return new FunctionCheck(
        (function, event) -> {
          invoked.add(function);
          return Json.object("errorMessage", "no route");
        },
        parameters,
        clock,
        clock::advance);
  }

  private static String sha256(String text) throws GeneralSecurityException {
    return HexFormat.of()
        .formatHex(
            MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.US_ASCII)));
  }

  private Map<String, @Nullable Object> send(String kind) throws IOException {
    return send(parameters, kind);
  }

  private Map<String, @Nullable Object> send(ParameterStore over, String kind) throws IOException {
    return sendEvent(over, event(kind));
  }

  private Map<String, @Nullable Object> sendEvent(ParameterStore over, String event)
      throws IOException {
    int before = answers.size();
    invoke(
        new SetupFunction(
            "demo",
            stackCheck(event),
            key -> {
              keys.add(key);
              return new ClusterSetup(over, clock);
            },
            functionCheck(),
            new MaxSize(groups, clock::advance),
            closedAt::add),
        event);
    assertThat(answers).hasSize(before + 1);
    return answers.getLast();
  }

  private void invoke(SetupFunction function, String event) throws IOException {
    function.handleRequest(
        LambdaEventSerializers.serializerFor(
                CloudFormationCustomResourceEvent.class, getClass().getClassLoader())
            .fromJson(event),
        new InvocationContext(new ListLogger(log)));
  }

  private String event(String kind) throws IOException {
    return Files.readString(Path.of("..", "events", "cloudformation-" + kind + ".json"))
        .replaceFirst(
            "https://cloudformation[^\"]*",
            "http://127.0.0.1:" + bucket.getAddress().getPort() + "/answer?X-Amz-Signature=s");
  }
}
