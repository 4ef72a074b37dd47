package dev.apiarist.cli.init;

import dev.apiarist.cli.access.AccountLimits;
import dev.apiarist.cli.release.settings.ReleaseSettings;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.infra.config.Name;
import dev.apiarist.settings.Addresses;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * What {@code init} asks, in this order. Each question has a flag of its name.
 *
 * <p>The templates escape nothing. So no answer may have a character with a meaning in the files
 * that it is written to, except for a {@link ContainerCommand}.
 */
enum Question {
  SAMPLE(
      "Whether to add a sample in Python, if the folder has no Dockerfile: yes or no",
      "yes in an empty folder"),
  NAME("The name of the stack, and of a new cluster", "the folder's name"),
  CLUSTER("The name of an existing cluster to share, in place of a new one", "none"),
  SIZE("The cluster's size: small, or production, which outlasts the loss of a zone", "small"),
  NEW_ACCOUNT("Whether the AWS account is new, or on the Free plan: yes or no", "no"),
  REGION("The AWS region", "AWS_REGION, or that of your AWS profile, or else us-east-1"),
  ARCHITECTURE(
      "The image's architecture: amd64 or arm64",
      "that of this machine, or amd64 for a new account"),
  PORT(
      "The port on which the image listens", "EXPOSE in the Dockerfile's last stage, or else 8080"),
  DOMAIN("The domain, for HTTPS", "none"),
  ZONE("The ID of the domain's zone in Route 53, or the ARN of its certificate", "none"),
  MAIL("The address that gets the alarms", "no answer, so `deploy` asks for one"),
  GITHUB("The GitHub repository that deploys, as OWNER/NAME", "Git's origin, or else none"),
  BRANCH("The branch that deploys", "the default branch of Git's origin, or else main"),
  POSTGRES(
      "Whether to add PostgreSQL: yes, or no for MariaDB or no database",
      "yes, unless the application needs MariaDB or MySQL"),
  MARIADB("Whether to add MariaDB: yes or no", "yes if the application needs it, or MySQL"),
  MIGRATE("The command that migrates the database, after the image's ENTRYPOINT", "none"),
  WORKER("Whether to add a worker for an SQS queue: yes or no", "no"),
  WORKER_COMMAND("The worker's command, after the image's ENTRYPOINT", "none"),
  UPLOADS(
      "The container's folder for uploads, which all replicas share",
      "that of WordPress, or else none"),
  SECRETS("The variables that get a generated secret, such as SECRET_KEY_BASE", "none"),
  CHECK("The page that each release must pass, or none", "/"),
  HEALTH(
      "The page that shows that a task works, without the database. With any, each HTTP answer below 500 counts",
      "the framework's own, or else any");

  static final String YES_OR_NO = "(?i)y|yes|true|n|no|false";

  /** The project's files set these, or YAML does not read them as text. */
  private static final Pattern TAKEN_VARIABLES =
      Pattern.compile(
          "PATH|PORT|DATABASE_(URL|LOGIN)|QUEUE_URL|AWS_.*|DB_(APP|OWNER)|NULL|TRUE|FALSE|YES|NO|ON|OFF|Y|N");

  /** The name is also that of a path in Parameter Store, a context, a stack and a database. */
  private static final Pattern TAKEN =
      Pattern.compile("(aws|ssm|pg-).*|apiarist|default|postgres|public|none|template[01]");

  /** Also an alias from SSH's configuration, such as github-work or github.com-work. */
  private static final String GITHUB_HOST =
      "(?i:(?:www\\.|ssh\\.)?github\\.com(?:-[\\w-]+|:\\d+)?[:/]|[\\w-]*github[\\w-]*:)";

  private static final Pattern GITHUB_ADDRESS =
      Pattern.compile(
          "^(?:(?:\\w+://)?(?:[^/@]+@)?" + GITHUB_HOST + ")?([\\w-]+/[\\w.-]+?)(?:\\.git)?/?$");

  final String text;

  /** The default, in words. {@link Defaults} finds those that depend on the folder or the shell. */
  final String byDefault;

  Question(String text, String byDefault) {
    this.text = text;
    this.byDefault = byDefault;
  }

  String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  String flag() {
    return "--" + key().replace('_', '-');
  }

  /** Returns the word for the flag's value in the help. */
  String label() {
    return switch (this) {
      case SAMPLE, NEW_ACCOUNT, POSTGRES, MARIADB, WORKER -> "ANSWER";
      case MIGRATE, WORKER_COMMAND -> "COMMAND";
      case SECRETS -> "NAMES";
      case UPLOADS, CHECK, HEALTH -> "PATH";
      default -> name();
    };
  }

  private boolean isOptional() {
    return switch (this) {
      case CLUSTER,
          DOMAIN,
          ZONE,
          MAIL,
          GITHUB,
          MIGRATE,
          WORKER_COMMAND,
          UPLOADS,
          SECRETS,
          CHECK,
          HEALTH ->
          true;
      default -> false;
    };
  }

  boolean isSwitch() {
    return label().equals("ANSWER");
  }

  /**
   * Returns an answer as the files have it. That is empty for none and for no.
   *
   * @throws IllegalArgumentException with what is expected
   */
  String read(String typed) {
    String answer = typed.strip();
    String lower = answer.toLowerCase(Locale.ROOT);
    if (isOptional() && lower.matches("none|no|")) {
      return "";
    }
    return switch (this) {
      case NAME -> readName(lower);
      case CLUSTER -> new Name(lower).value();
      case SIZE ->
          require(
              lower.replaceFirst("^prod$", "production"),
              "small|production",
              "small or production");
      case REGION -> readRegion(lower);
      case ARCHITECTURE ->
          require(Addresses.architectureOf(answer), "amd64|arm64", "amd64 or arm64");
      case PORT -> readPort(lower.replaceAll("^:|/tcp$", ""));
      case DOMAIN ->
          require(
              Addresses.hostOf(answer),
              Addresses.DOMAIN.pattern(),
              "a domain such as shop.example.com");
      case ZONE ->
          require(
              answer.replaceFirst("^/hostedzone/", ""),
              Addresses.ZONE + "|" + Addresses.CERTIFICATE,
              "an ID such as Z0123456789ABC (aws route53 list-hosted-zones), or the ARN of a certificate in ACM");
      case MAIL -> require(answer, Addresses.EMAIL, "an address such as ops@example.com");
      case GITHUB ->
          GITHUB_ADDRESS
              .matcher(
                  require(answer, GITHUB_ADDRESS.pattern(), "a repository such as my-company/shop"))
              .replaceFirst("$1");
      case BRANCH ->
          require(
              answer.replaceFirst("^(refs/heads/|(refs/)?(remotes/)?origin/)", ""),
              Addresses.BRANCH,
              "one branch, with only letters, digits and . _ / -");
      case SAMPLE, NEW_ACCOUNT, POSTGRES, MARIADB, WORKER ->
          require(lower, YES_OR_NO, "yes or no").matches("y|yes|true") ? "yes" : "";
      case MIGRATE, WORKER_COMMAND -> new ContainerCommand(answer).typed();
      case SECRETS -> readVariables(answer);
      case UPLOADS ->
          require(
              answer.replaceFirst("/$", ""),
              "(/(?!\\.\\.?(/|$))[\\w.-]+)+",
              "a full path in the container, such as /app/uploads");
      case CHECK -> readPage(answer);
      case HEALTH -> lower.equals(ReleaseSettings.ANY_ANSWER) ? lower : readPage(answer);
    };
  }

  /** The file has it in double quotes, where Docker would take a $ for a variable. */
  private static String readPage(String typed) {
    String path = typed.replaceFirst("^(https?://[^/]+)?/?", "/");
    return Addresses.readPath(require(path, "[^$]*", "a path without a $, such as /products"));
  }

  private static String readVariables(String typed) {
    List<String> names =
        Pattern.compile("[,\\s]+")
            .splitAsStream(typed.toUpperCase(Locale.ROOT))
            .distinct()
            .toList();
    for (String name : names) {
      require(name, "[A-Z][A-Z0-9_]*", "names of variables, such as SECRET_KEY_BASE,SESSION_KEY");
      if (TAKEN_VARIABLES.matcher(name).matches()) {
        throw new IllegalArgumentException(name + " cannot be a generated secret");
      }
    }
    return String.join(",", names);
  }

  private static String readName(String typed) {
    String name = typed.replaceAll("[ _.-]+", "-");
    if (TAKEN.matcher(name).matches() || StackDeployment.Bundled.isReserved(name)) {
      throw new IllegalArgumentException("AWS, Docker, PostgreSQL or Apiarist reserves this name");
    }
    return new Name(require(name, "(?s).{2,}", "at least two characters")).value();
  }

  private static String readRegion(String region) {
    if (!AccountLimits.hasFunctionUrls(
        require(region, Addresses.REGION, "a region such as eu-central-1"))) {
      throw new IllegalArgumentException(
          "AWS offers no Lambda Function URLs there, and Apiarist needs them");
    }
    return region;
  }

  private static String readPort(String port) {
    if (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 65535) {
      throw new IllegalArgumentException("expected a port from 1 to 65535");
    }
    return port;
  }

  private static String require(String answer, String pattern, String expected) {
    if (!answer.matches(pattern)) {
      throw new IllegalArgumentException("expected " + expected);
    }
    return answer;
  }
}
