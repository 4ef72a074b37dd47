package dev.apiarist.cli.release.needs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.FakeAws;
import dev.apiarist.cli.release.Outlines;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.files.StackOutline;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.UrlEncoding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MissingResourceTest {
  private static final StackOutline SHOP = Outlines.example("shop");
  private static final List<String> GENERATED = List.of("db_owner", "db_app");

  private final FakeAws server = FakeAws.judged();
  private final AwsAccess aws = new AwsAccess(server.shell());
  private final Map<String, String> errors = new HashMap<>();
  private final List<Object> writes = new ArrayList<>();

  private String answer = "{}";

  @BeforeEach
  void answer() {
    server.on(
        "PutMetricAlarm",
        call -> {
          writes.add(UrlEncoding.decodeForm(call.text()));
          return HttpAnswer.text(200, "text/xml", "<PutMetricAlarmResponse/>");
        });
    server.on(
        "POST /",
        call -> {
          String operation = call.header("x-amz-target").orElseThrow().replaceFirst(".*\\.", "");
          if (errors.containsKey(operation)) {
            String error = Json.write(Map.of("__type", errors.get(operation), "message", "no"));
            return HttpAnswer.text(400, "application/json", error);
          }
          if (operation.matches("(Create|Put).*")) {
            writes.add(Json.parseObject(call.text()));
          }
          String body = operation.equals("GetQueueAttributes") ? answer : "{}";
          return HttpAnswer.text(200, "application/json", body);
        });
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private Secrets secrets(List<String> generated, Optional<String> earlierUse) {
    return new Secrets(aws, SHOP, generated, () -> earlierUse, "");
  }

  private Queues queues() {
    return new Queues(
        aws,
        "arn:aws:iam::123456789012",
        "arn:aws:iam::123456789012:role/apiarist.main."::concat,
        "apiarist-main-alarms",
        SHOP.services());
  }

  private Repositories repositories() {
    return new Repositories(aws, List.of("shop"));
  }

  private void create(List<MissingResource> missing) {
    assertThat(writes).isEmpty();
    missing.forEach(it -> it.creation().run());
  }

  @Test
  void whatExistsIsNotMissing() {
    assertThat(secrets(GENERATED, Optional.of("it runs")).missing()).isEmpty();
    assertThat(queues().missing()).isEmpty();
    assertThat(repositories().missing()).isEmpty();
  }

  @Test
  void aDenialIsNotMissing() {
    List.of("GetParameter", "GetQueueUrl", "BatchGetImage")
        .forEach(it -> errors.put(it, "AccessDeniedException"));

    assertThatThrownBy(secrets(GENERATED, Optional.empty())::missing)
        .hasMessageStartingWith("cannot tell whether the secret /shop/db-app exists")
        .hasMessageContaining("./apiarist github");
    assertThatThrownBy(queues()::missing).hasMessageStartingWith("cannot tell whether the queue");
    assertThatThrownBy(repositories()::missing).hasMessageStartingWith("cannot tell whether the");
  }

  @Test
  void generatesDifferentSecretsAndOverwritesNone() {
    errors.put("GetParameter", "ParameterNotFound");

    create(secrets(GENERATED, Optional.empty()).missing());

    assertThat(writes)
        .hasSize(2)
        .allSatisfy(it -> assertThat(Json.asObject(it)).containsOnlyKeys("Name", "Type", "Value"))
        .map(it -> Json.textAt(it, "", "Value"))
        .allMatch(it -> it.matches("\\p{XDigit}{64}"))
        .doesNotHaveDuplicates();
  }

  @Test
  void generatesNoSecretForDataThatExists() {
    errors.put("GetParameter", "ParameterNotFound");

    assertThatThrownBy(secrets(GENERATED, Optional.of("the volume shop_data exists"))::missing)
        .hasMessageContainingAll(
            "because the volume shop_data exists", "| ./apiarist secrets set DESTINATION db_app\n");
  }

  @Test
  void generatesNoSecretThatIsNotMarked() {
    errors.put("GetParameter", "ParameterNotFound");

    assertThatThrownBy(secrets(List.of("db_app"), Optional.empty())::missing)
        .hasMessageStartingWith("Parameter Store lacks /shop/db-owner\n");
    assertThatThrownBy(secrets(List.of("db_ap"), Optional.empty())::missing)
        .hasMessageStartingWith("x-apiarist.generated: db_ap is no secret");
  }

  @Test
  void aNewQueueOutlastsTheLongestJobAndAdmitsOnlyTheStacksRole() {
    errors.put("GetQueueUrl", "com.amazonaws.sqs#QueueDoesNotExist");

    create(queues().missing());

    Map<String, ?> attributes = Json.objectAt(writes.getLast(), "Attributes");
    Object statement =
        Json.listAt(Json.parse(Json.textAt(attributes, "", "Policy")), "Statement").getFirst();
    assertThat(attributes.get("VisibilityTimeout")).isEqualTo("1500");
    assertThat(Json.at(statement, "Resource"))
        .isEqualTo("arn:aws:sqs:eu-west-1:123456789012:shop-jobs");
    assertThat(Json.textsAt(statement, "Condition", "ArnEquals", "aws:PrincipalArn"))
        .containsExactly("arn:aws:iam::123456789012:role/apiarist.main.shop-worker");
  }

  @Test
  void aNewQueueLosesNoMessageUnnoticed() {
    errors.put("GetQueueUrl", "com.amazonaws.sqs#QueueDoesNotExist");

    create(queues().missing());

    assertThat(writes).hasSize(3);
    assertThat(Json.at(writes.getFirst(), "QueueName")).isEqualTo("shop-jobs-dead-letters");
    assertThat(Json.asObject(writes.get(1)))
        .containsEntry("Dimensions.member.1.Value", "shop-jobs-dead-letters")
        .containsEntry(
            "AlarmActions.member.1", "arn:aws:sns:eu-west-1:123456789012:apiarist-main-alarms");
    assertThat(Json.textAt(writes.getLast(), "", "Attributes", "RedrivePolicy"))
        .contains("arn:aws:sqs:eu-west-1:123456789012:shop-jobs-dead-letters");
    assertThat(List.of(writes.getFirst(), writes.getLast()))
        .map(it -> Json.textAt(it, "", "Attributes", "MessageRetentionPeriod"))
        .containsOnly("1209600");
  }

  @Test
  void aDeadLetterQueueHasAValidNameOfItsQueuesType() {
    assertThat(new DeadLetters("a.fifo").name()).isEqualTo("a-dead-letters.fifo");
    assertThat(new DeadLetters("a".repeat(75) + ".fifo").name())
        .hasSizeLessThanOrEqualTo(80)
        .isNotEqualTo(new DeadLetters("a".repeat(74) + ".fifo").name());
  }

  @Test
  void warnsOfARoleThatAnEarlierQueueDoesNotAdmit() {
    assertThat(queues().warnings()).isEmpty();

    String policy =
        "{'Statement': [{'Sid': 'ApiaristRoles', 'Condition': {'ArnEquals': {'aws:PrincipalArn': 'old'}}}]}";
    answer = Json.write(Map.of("Attributes", Map.of("Policy", policy.replace('\'', '"'))));

    assertThat(queues().warnings())
        .singleElement()
        .asString()
        .contains("apiarist.main.shop-worker");
  }

  @Test
  void warnsOfAQueueThatHidesAMessageForLessThanAJob() {
    answer = Json.write(Map.of("Attributes", Map.of("VisibilityTimeout", "30")));

    assertThat(queues().warnings()).singleElement().asString().contains("for 30 s");
  }

  @Test
  void refusesLongerJobsThanItsOwnQueueHidesAMessageFor() {
    String policy = "{\"Statement\": [{\"Sid\": \"ApiaristRoles\"}]}";
    answer = Json.write(Map.of("Attributes", Map.of("VisibilityTimeout", "330", "Policy", policy)));

    assertThatThrownBy(() -> queues().requireTimeForLongerJobs(List.of(), "aws"))
        .hasMessageContainingAll("aws sqs set-queue-attributes", "VisibilityTimeout=1500");
    queues().requireTimeForLongerJobs(SHOP.services().stream().map(Spec::service).toList(), "aws");
  }

  @Test
  void aNewRepositoryHasImmutableTags() {
    errors.put("BatchGetImage", "RepositoryNotFoundException");

    create(repositories().missing());

    assertThat(writes)
        .containsExactly(Map.of("repositoryName", "shop", "imageTagMutability", "IMMUTABLE"));
  }
}
