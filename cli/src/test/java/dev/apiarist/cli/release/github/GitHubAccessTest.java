package dev.apiarist.cli.release.github;

import static dev.apiarist.cli.release.github.FakeIam.DEPLOY;
import static dev.apiarist.cli.release.github.FakeIam.PROVIDER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.json.Json;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GitHubAccessTest {
  private static final String ROLE = "github.shop.store";
  private static final String ARN = "arn:aws:iam::123456789012:role/" + ROLE;
  private static final String MAIN = "repo:acme/shop:ref:refs/heads/main";
  private static final String NEXT = "repo:acme/shop:ref:refs/heads/next";
  private static final String SET =
      "gh variable set APIARIST_ROLE_EU_LIVE --body " + ARN + " --repo acme/shop";
  private static final String DELETE = "gh variable delete APIARIST_ROLE_EU_LIVE --repo acme/shop";
  private static final Deployer SHOP = deployer("shop", "acme/shop", "main");

  private final FakeIam iam = new FakeIam();
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final List<String> questions = new ArrayList<>();
  private final GitHubAccess access =
      new GitHubAccess(
          new AwsAccess(iam.aws.shell()),
          new Terminal(new PrintStream(printed, true, UTF_8), InstantSource.system()),
          this::confirm);
  private boolean declines;
  private boolean hasOwnSubjects;
  private String prefix = "";
  private String variable = "";

  private static Deployer deployer(
      String cluster, String repository, String branch, String... sources) {
    return new Deployer(
        "eu-live",
        "aws",
        "123456789012",
        "eu-west-1",
        cluster,
        "store",
        "images",
        List.of(sources),
        repository,
        branch);
  }

  @AfterEach
  void close() {
    iam.close();
  }

  private void confirm(String question) {
    questions.add(question);
    if (declines) {
      throw new CommandException("declined");
    }
  }

  private Command.Result gh(List<String> command) {
    return switch (String.join(" ", command)) {
      case "gh api repos/acme/shop/actions/oidc/customization/sub --jq .sub_claim_prefix" ->
          new Command.Result(0, prefix, "");
      case "gh api repos/acme/shop/actions/oidc/customization/sub --jq .use_default" ->
          new Command.Result(0, "" + !hasOwnSubjects, "");
      case "gh api repos/acme/shop/actions/variables/APIARIST_ROLE_EU_LIVE --jq .value" ->
          variable.isEmpty()
              ? new Command.Result(1, "{}", "gh: Not Found (HTTP 404)")
              : new Command.Result(0, variable, "");
      case SET -> changeVariable(ARN);
      case DELETE -> changeVariable("");
      default -> throw new AssertionError(command);
    };
  }

  private Command.Result changeVariable(String value) {
    variable = value;
    iam.changes.add("variable");
    return new Command.Result(0, "", "");
  }

  private static Command.Result missingGh(List<String> command) {
    throw new ProgramException("cannot run " + command.getFirst());
  }

  private void grant() {
    access.grant(SHOP, this::gh);
  }

  private void revoke() {
    access.revoke(SHOP, this::gh);
  }

  private void granted() {
    grant();
    iam.changes.clear();
    printed.reset();
  }

  private String output() {
    return printed.toString(UTF_8);
  }

  private void assertRefused(Runnable command, String... words) {
    assertThatThrownBy(command::run)
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll(words);
    assertThat(iam.changes).isEmpty();
  }

  private void assertGranted() {
    FakeIam.Role role = iam.role(ROLE);
    assertThat(Json.parse(role.trust))
        .isEqualTo(
            Json.parse(
                """
                {"Version": "2012-10-17", "Statement": [{
                  "Effect": "Allow", "Action": "sts:AssumeRoleWithWebIdentity", "Principal": {"Federated": "%s"},
                  "Condition": {"StringEquals": {
                    "token.actions.githubusercontent.com:aud": "sts.amazonaws.com",
                    "token.actions.githubusercontent.com:sub": "%s"}}}]}
                """
                    .formatted(PROVIDER, MAIN)));
    assertThat(role.seconds).isEqualTo("7200");
    assertThat(role.attached).containsExactly(DEPLOY);
    assertThat(role.inline).isEqualTo(Map.of("release", ReleasePolicy.of(SHOP)));
    assertThat(variable).isEqualTo(ARN);
  }

  @Nested
  class Granting {
    @Test
    void createsTheProviderTheRoleAndTheVariable() {
      grant();

      assertGranted();
      assertThat(iam.audiences).isEqualTo(Map.of(PROVIDER, "sts.amazonaws.com"));
      assertThat(questions).isEmpty();
      assertThat(output()).doesNotContain("Warning");
      assertThat(iam.aws.signers()).containsOnly("shell/us-east-1/iam");
    }

    @Test
    void usesGitHubsPrefix() {
      prefix = "repo:acme@1/shop@2";
      grant();

      assertThat(iam.role(ROLE).trust).contains("\"repo:acme@1/shop@2:ref:refs/heads/main\"");
    }

    @Test
    void changesNothingInASecondRun() {
      Deployer withPlus = deployer("shop", "acme/shop", "c++", "secretsmanager:a+b");
      access.grant(withPlus, GitHubAccessTest.this::gh);
      iam.changes.clear();
      access.grant(withPlus, GitHubAccessTest.this::gh);

      assertThat(iam.changes).isEmpty();
    }

    @Test
    void changesOnlyThePolicyForANewSecret() {
      granted();
      access.grant(deployer("shop", "acme/shop", "main", "/mail/key"), GitHubAccessTest.this::gh);

      assertThat(iam.changes).containsExactly("PutRolePolicy");
      assertThat(iam.role(ROLE).inline.get("release")).contains("parameter/mail/key");
    }

    @Test
    void restoresTheLengthOfSessions() {
      granted();
      iam.role(ROLE).seconds = "3600";
      grant();

      assertThat(iam.changes).containsExactly("UpdateRole");
      assertGranted();
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          "CreateOpenIDConnectProvider",
          "CreateRole",
          "PutRolePolicy",
          "AttachRolePolicy"
        })
    void continuesAfterAFailure(String action) {
      iam.failOnce(action, "AccessDenied");
      assertThatThrownBy(() -> grant()).hasMessageContainingAll(action, "as an administrator");
      assertThat(variable).isEmpty();
      grant();

      assertGranted();
      assertThat(iam.changes).doesNotHaveDuplicates();
    }

    @Test
    void waitsUntilIamShowsTheNewRole() {
      iam.failOnce("PutRolePolicy", "NoSuchEntity");
      iam.failOnce("AttachRolePolicy", "NoSuchEntity");
      grant();

      assertGranted();
    }

    @Test
    void printsTheCommandIfItCannotSetTheVariable() {
      access.grant(SHOP, it -> it.contains("set") ? new Command.Result(1, "", "HTTP 403") : gh(it));

      assertThat(output()).contains("HTTP 403", SET);
      assertThat(iam.role(ROLE).attached).containsExactly(DEPLOY);
    }

    @Test
    void onlyWarnsOfAProviderWithAnotherAudience() {
      iam.audiences.put(PROVIDER, "other");
      grant();

      assertThat(output()).contains("lacks the audience sts.amazonaws.com");
      assertThat(iam.audiences).isEqualTo(Map.of(PROVIDER, "other"));
      assertGranted();
    }
  }

  @Nested
  class BeforeAnyChange {
    @Test
    void explainsAMissingGh() {
      assertRefused(() -> access.grant(SHOP, GitHubAccessTest::missingGh), "Install GitHub's CLI");
    }

    @Test
    void explainsAMissingLogin() {
      assertRefused(
          () -> access.grant(SHOP, _ -> new Command.Result(4, "", "no token")),
          "no token",
          "Log in",
          "gh auth login");
    }

    @ParameterizedTest
    @CsvSource({
      "acme/*, main",
      "shop, main",
      "acme/shop, *",
      "acme/shop, v?",
      "acme/shop, ${a}",
      "acme/shop, ''"
    })
    void refusesAnythingButOneBranch(String repository, String branch) {
      assertRefused(
          () -> access.grant(deployer("shop", repository, branch), GitHubAccessTest.this::gh),
          "name one");
    }

    @Test
    void refusesAPrefixWithAWildcard() {
      prefix = "repo:acme/*";
      assertRefused(() -> grant(), "does not name one repository");
    }

    @Test
    void refusesARepositoryWithItsOwnSubjects() {
      hasOwnSubjects = true;
      assertRefused(() -> grant(), "use_default=true");
    }

    @Test
    void explainsAMissingCluster() {
      assertRefused(
          () -> access.grant(deployer("new", "acme/shop", "main"), GitHubAccessTest.this::gh),
          "Create the cluster new first");
    }

    @ParameterizedTest
    @ValueSource(
        strings = {"GetOpenIDConnectProvider", "GetPolicy", "GetRole", "ListEntitiesForPolicy"})
    void stopsAtADeniedRead(String action) {
      iam.failOnce(action, "AccessDenied");
      assertRefused(() -> grant(), action, "apiarist release eu-live");
    }

    @Test
    void explainsAServiceControlPolicy() {
      iam.aws.fail(
          "GetOpenIDConnectProvider",
          "AccessDenied",
          "with an explicit deny in a service control policy");
      assertRefused(() -> grant(), "new sign-up", "apiarist release eu-live");
    }
  }

  @Nested
  class WithAForeignRoleOfThatName {
    @Test
    void changesNothing() {
      iam.add(ROLE, "{}");

      assertRefused(() -> grant(), "is not from apiarist github");
      assertRefused(() -> revoke(), "is not from apiarist github");
    }

    @Test
    void keepsTheRoleOfAStackThatDiffersInCase() {
      iam.add("github.shop.Store", "{}").tags.put("apiarist:github", "github.shop.Store");

      assertRefused(() -> grant(), "is not from apiarist github");
    }

    @Test
    void keepsARoleThatIamShowsLate() {
      iam.audiences.put(PROVIDER, "sts.amazonaws.com");
      iam.add(ROLE, "{}");
      iam.failOnce("GetRole", "NoSuchEntity");

      assertRefused(() -> grant(), "is not from apiarist github");
    }
  }

  @Nested
  class WithOtherDeployers {
    @Test
    void asksBeforeASecondBranchBecomesRoot() {
      iam.add("first-page", "{}", DEPLOY);
      iam.add("shop-deploy-Role-1", TrustPolicy.of(PROVIDER, NEXT), DEPLOY);
      declines = true;

      assertRefused(() -> grant(), "declined");
      assertThat(output()).contains(NEXT, "shop-deploy-Role-1", MAIN, "root on the swarm");
    }

    @Test
    void asksOnlyOnce() {
      iam.add("github.shop.staging", TrustPolicy.of(PROVIDER, NEXT), DEPLOY);
      granted();
      grant();

      assertGranted();
      assertThat(questions)
          .containsExactly("Make the branch main of acme/shop root on the cluster shop?");
      assertThat(output()).contains(NEXT);
    }

    @Test
    void doesNotAskAboutTheSameBranchOrOtherClustersOrPeople() {
      iam.add("same-branch", TrustPolicy.of(PROVIDER, MAIN), DEPLOY);
      iam.add("other-cluster", TrustPolicy.of(PROVIDER, NEXT));
      iam.add(
          "people",
          "{\"Statement\": {\"Effect\": \"Allow\", \"Principal\": {\"AWS\": \"123456789012\"}}}",
          DEPLOY);
      grant();

      assertThat(questions).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        textBlock =
            """
            repo:acme/* | {"StringLike": {"Token.Actions.GitHubUserContent.com:sub": ["repo:acme/*"]}}
            *           | {"StringNotEquals": {"token.actions.githubusercontent.com:sub": "repo:acme/shop:ref:refs/heads/main"}}
            *           | {}
            """)
    void readsTrustPoliciesThatPeopleWrote(String subject, String condition) {
      String trust =
          """
          {"Statement": {"Effect": "Allow", "Principal": {"Federated": ["%s"]}, "Condition": %s}}
          """
              .formatted(PROVIDER, condition);
      iam.add("own", trust, DEPLOY);
      grant();

      assertThat(output()).contains("warning: " + subject + " may deploy");
      assertThat(questions).hasSize(1);
    }

    @Test
    void asksBeforeItGivesTheRoleToAnotherBranch() {
      access.grant(deployer("shop", "acme/shop", "next"), GitHubAccessTest.this::gh);
      iam.changes.clear();
      declines = true;
      assertRefused(() -> grant(), "declined");
      assertThat(output()).contains(NEXT + " loses the role");

      declines = false;
      grant();
      assertThat(iam.changes).containsExactly("UpdateAssumeRolePolicy");
      assertGranted();
    }
  }

  @Nested
  class Revoking {
    @Test
    void deletesTheRoleWithAllPoliciesAndTheVariable() {
      granted();
      iam.role(ROLE).inline.put("own-key", "{}");
      iam.role(ROLE).attached.add("arn:aws:iam::123456789012:policy/own");
      iam.failOnce("DeleteRole", "DeleteConflict");
      revoke();

      assertThat(iam.roles).isEmpty();
      assertThat(variable).isEmpty();
      assertThat(iam.audiences).containsKey(PROVIDER);
    }

    @Test
    void changesNothingWithoutARoleAndAVariable() {
      revoke();

      assertThat(iam.changes).isEmpty();
    }

    @Test
    void keepsAVariableThatNamesAnotherRole() {
      variable = "arn:aws:iam::123456789012:role/shop-deploy-Role-1";
      revoke();

      assertThat(iam.changes).isEmpty();
    }

    @Test
    void deletesTheRoleWithoutGh() {
      granted();
      access.revoke(SHOP, GitHubAccessTest::missingGh);

      assertThat(iam.roles).isEmpty();
      assertThat(output()).contains(DELETE);
    }
  }
}
