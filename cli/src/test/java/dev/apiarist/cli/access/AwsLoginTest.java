package dev.apiarist.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class AwsLoginTest {
  private static final String KEYS = "aws_access_key_id = %s\naws_secret_access_key = secret\n";
  private final Instant tomorrow = Instant.now().plus(Duration.ofDays(1));

  @TempDir private Path home;
  @AutoClose private final FakeAws server = new FakeAws();
  @AutoClose private final FakeAws metadata = new FakeAws();
  private final Map<String, String> shell = server.shell();

  @BeforeEach
  void useProfiles() {
    shell.keySet().removeIf(name -> name.matches("AWS_REGION|.*ACCESS_KEY.*"));
    shell.put("HOME", home.toString());
    shell.put("AWS_EC2_METADATA_SERVICE_ENDPOINT", metadata.shell().get("AWS_ENDPOINT_URL"));
    server.answer("DescribeVpcs", "{}");
    server.answer("DescribeStacks", "{\"Stacks\": [{\"StackStatus\": \"CREATE_COMPLETE\"}]}");
    metadata.answer("PUT /latest/api/token", "token");
    metadata.answer(
        "GET /latest/dynamic/instance-identity/document", "{\"region\": \"sa-east-1\"}");
    metadata.answer("GET /latest/meta-data/iam/security-credentials/", "role");
    metadata.answer(
        "GET /latest/meta-data/iam/security-credentials/role",
        """
        {"AccessKeyId": "instance", "SecretAccessKey": "secret", "Token": "t", "Expiration": "%s"}
        """
            .formatted(tomorrow));
  }

  private void write(String file, String text) {
    Checkout.writePrivately(home.resolve(".aws/" + file), text);
  }

  private void configure(String profile) {
    write("config", "[default]\nregion = eu-north-1\n" + profile);
  }

  private static void call(AwsAccess aws) {
    assertThat(aws.describe("DescribeVpcs", "vpcSet")).isEmpty();
  }

  private static String processOutput(String key, Instant expiration) {
    return """
    {"Version": 1, "AccessKeyId": "%s", "SecretAccessKey": "s", "SessionToken": "t", "Expiration": "%s"}
    """
        .formatted(key, expiration);
  }

  @Test
  void findsCredentialsAndTheRegionInTheProfile() {
    write("config", "[profile me]\nregion = eu-north-1\n");
    write("credentials", "[me]\n" + KEYS.formatted("mine"));
    shell.put("AWS_PROFILE", "me");

    call(new AwsAccess(shell));

    assertThat(server.signers()).containsExactly("mine/eu-north-1/ec2");
  }

  @Test
  void prefersCredentialsAndTheRegionOfTheShell() {
    configure(KEYS.formatted("mine"));
    shell.putAll(server.shell());
    shell.putAll(
        Map.of("HOME", home.toString(), "AWS_REGION", "", "AWS_DEFAULT_REGION", "us-west-2"));

    call(new AwsAccess(shell));

    assertThat(server.signers()).containsExactly("shell/us-west-2/ec2");
  }

  @Test
  void explainsARoleThatNeedsTheCredentialsOfTheShell() {
    configure("role_arn = arn:aws:iam::1:role/deploy\ncredential_source = Environment\n");

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> call(new AwsAccess(shell)))
        .withMessageContainingAll("default needs AWS_ACCESS_KEY_ID", "export-credentials");
    assertThat(metadata.calls()).isEmpty();
  }

  @Test
  void refusesAnUnknownProfile() {
    configure(KEYS.formatted("mine"));

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(new AwsAccess(shell).withProfile("typo")::clients)
        .withMessage("there is no AWS profile typo");
  }

  @Test
  void renewsCredentialsUntilTheLoginExpires() {
    Path output = home.resolve(".aws/output");
    configure("credential_process = cat '" + output + "'\n");
    AwsAccess aws = new AwsAccess(shell);
    write("output", processOutput("first", Instant.now()));
    call(aws);
    write("output", processOutput("second", Instant.now()));
    // The SDK keeps even expired credentials for a moment.
    repeat(() -> call(aws), () -> server.signers().getLast().startsWith("second/"));
    assertThat(aws.stack("bees").status()).isEqualTo("CREATE_COMPLETE");
    write("output", "");

    assertThat(server.signers())
        .startsWith("first/eu-north-1/ec2")
        .endsWith("second/eu-north-1/cloudformation");
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> repeat(aws.stack("bees")::status, () -> false))
        .withMessageContainingAll("Log in again", "continues without this command");
  }

  private static void repeat(Runnable call, BooleanSupplier isDone) {
    for (int i = 0; i < 600 && !isDone.getAsBoolean(); i++) {
      AwsClients.sleep(Duration.ofMillis(100));
      call.run();
    }
  }

  @Test
  void assumesTheRoleOfAProfile() {
    configure(
        "role_arn = arn:aws:iam::123456789012:role/admin\nsource_profile = me\n[profile me]\n"
            + KEYS.formatted("mine"));
    server.answer(
        "AssumeRole",
        """
        {"Credentials": {"AccessKeyId": "admin", "SecretAccessKey": "s", "SessionToken": "t",
          "Expiration": "%s"}, "AssumedRoleUser": {"Arn": "arn:aws:sts::123456789012:assumed-role/admin/me"}}
        """
            .formatted(tomorrow));

    assertThat(AwsProcess.run(shell, "ec2")).isEqualTo("0 VPCs\n");
    assertThat(server.signers()).containsExactly("mine/eu-north-1/sts", "admin/eu-north-1/ec2");
  }

  private void installAwsCli(String script) throws IOException {
    write("aws", "#!/bin/sh\n" + script + "\necho '" + processOutput("'$2-$4'", tomorrow) + "'");
    Files.setPosixFilePermissions(
        home.resolve(".aws/aws"), PosixFilePermissions.fromString("rwx------"));
    shell.put("PATH", home.resolve(".aws").toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "role_arn = admin; mfa_serial = device",
        "role_arn = admin; source_profile = me; [profile me]; role_arn = user; mfa_serial = device",
        "aws_access_key_id = mine; aws_secret_access_key = secret; credential_process = false",
        "role_arn = admin; source_profile = default; sso_session = company",
        "role_arn = admin; source_profile = me; [profile me]; role_arn = user; sso_account_id = 1"
      })
  void leavesMfaCodesAndMixedProfilesToTheAwsCli(String profile) throws IOException {
    configure(profile.replace("; ", "\n"));
    installAwsCli("");

    assertThat(AwsProcess.run(shell, "ec2")).isEqualTo("0 VPCs\n");
    assertThat(server.signers()).containsExactly("export-credentials-default/eu-north-1/ec2");
  }

  @Test
  void keepsItsKeysWhenAnotherLoginRewritesTheProfile() throws IOException {
    configure("");
    write("credentials", "[default]\n" + KEYS.formatted("first"));
    AwsAccess aws = new AwsAccess(shell);
    call(aws);
    write("credentials", "[default]\n" + KEYS.formatted("other"));
    Files.setLastModifiedTime(home.resolve(".aws/credentials"), FileTime.from(tomorrow));

    // The SDK would look at the file once a second.
    repeat(() -> call(aws), () -> server.signers().size() > 15);

    assertThat(server.signers()).containsOnly("first/eu-north-1/ec2");
  }

  @Test
  void stopsWhenAProfileThatTheAwsCliReadsIsRewritten() throws IOException {
    configure("role_arn = admin\nmfa_serial = device\n");
    installAwsCli("echo source_profile = other >>~/.aws/config");

    assertThat(AwsProcess.run(shell, "ec2")).contains("has changed");
    assertThat(server.calls()).isEmpty();
  }

  @Test
  void ignoresTheKeysOfTheShellForAChosenProfileWithoutCredentials() {
    configure("");
    shell.putAll(Map.of("AWS_ACCESS_KEY_ID", "shell", "AWS_SECRET_ACCESS_KEY", "secret"));

    assertThat(AwsProcess.run(shell, "chosen")).isEqualTo("[]\n");
    assertThat(server.signers()).containsExactly("instance/eu-north-1/ec2");
  }

  @Nested
  class SingleSignOn {
    @BeforeEach
    void logInYesterday() {
      configure(
          """
          sso_session = company
          sso_account_id = 123456789012
          sso_role_name = admin
          [sso-session company]
          sso_region = eu-north-1
          sso_start_url = https://company.example/start
          """);
      // The file's name is the SHA-1 of the session's name.
      write(
          "sso/cache/71b21161ffa1e6516bcc072aaf5ef38cbe85b511.json",
          """
          {"accessToken": "old", "expiresAt": "2020-01-01T00:00:00Z", "refreshToken": "refresh",
           "region": "eu-north-1", "startUrl": "https://company.example/start",
           "clientId": "id", "clientSecret": "secret", "registrationExpiresAt": "%s"}
          """
              .formatted(tomorrow));
    }

    @Test
    void renewsItsToken() {
      server.answer("POST /token", "{\"accessToken\": \"new\", \"expiresIn\": 3600}");
      server.on(
          "GET /federation/credentials",
          call ->
              HttpAnswer.text(
                  200,
                  "application/json",
                  """
                  {"roleCredentials": {"accessKeyId": "%s-token", "secretAccessKey": "s",
                    "sessionToken": "t", "expiration": %d}}
                  """
                      .formatted(
                          call.header("x-amz-sso_bearer_token").orElseThrow(),
                          tomorrow.toEpochMilli())));

      assertThat(AwsProcess.run(shell, "ec2")).isEqualTo("0 VPCs\n");
      assertThat(server.signers()).containsExactly("new-token/eu-north-1/ec2");
    }

    @Test
    void isNotReplacedWithTheInstancesRoleWhenItHasExpired() {
      assertThat(AwsProcess.run(shell, "ec2"))
          .contains(
              "the AWS profile default gives no credentials", "aws sso login --profile default")
          .doesNotContain("continues");
      assertThat(metadata.calls()).isEmpty();
    }
  }

  @Test
  void usesTheRoleAndTheRegionOfTheInstance() {
    assertThat(AwsProcess.run(shell, "ec2")).isEqualTo("0 VPCs\n");
    assertThat(server.signers()).containsExactly("instance/sa-east-1/ec2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "aws_access_key_id = mine\naws_secret_access_key = secret",
        "role_arn = arn:aws:iam::123456789012:role/admin\ncredential_source = Ec2InstanceMetadata"
      })
  void leavesTheMetadataServiceAloneUnlessTheUserAskedForAws(String profile) {
    write("config", "[default]\n" + profile);

    assertThat(AwsProcess.run(shell, "unasked")).isEqualTo("not logged in\n");
    assertThat(metadata.calls()).isEmpty();
  }

  @Test
  void saysWhatIsMissing() {
    shell.remove("AWS_EC2_METADATA_SERVICE_ENDPOINT");
    assertThat(AwsProcess.run(shell, "ec2")).startsWith("found no AWS credentials");

    write("credentials", "[default]\n" + KEYS.formatted("mine"));
    assertThat(AwsProcess.run(shell, "ec2")).contains("no AWS region", "export AWS_REGION=");
  }
}
