package dev.apiarist.cli.init;

import dev.apiarist.cli.access.AccountLimits;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.infra.config.Name;
import dev.apiarist.settings.Addresses;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * What {@code init} asks, in this order. Each question has a flag of its name.
 *
 * <p>The templates escape nothing. So no answer may have a character with a meaning in the files
 * that it is written to.
 */
enum Question {
  NAME("The name of the cluster and the stack", "the folder's name"),
  SIZE("The cluster's size: small, to try it, or production", "production"),
  REGION("The AWS region", "AWS_REGION, or else us-east-1"),
  ARCHITECTURE("The image's architecture: amd64 or arm64", "that of this machine"),
  PORT("The port on which the image listens", "EXPOSE in the Dockerfile, or else 8080"),
  DOMAIN("The domain, for HTTPS", "none"),
  ZONE("The ID of the domain's zone in Route 53, or the ARN of its certificate", "none"),
  MAIL("The address that gets the alarms", "none"),
  GITHUB("The GitHub repository that deploys, as OWNER/NAME", "Git's origin, or else none"),
  BRANCH("The branch that deploys", "the default branch of Git's origin, or else main"),
  POSTGRES("Whether to add PostgreSQL and a migration: yes or no", "yes"),
  WORKER("Whether to add a worker for an SQS queue: yes or no", "no");

  /** The name is also that of a path in Parameter Store, a context, a stack and a database. */
  private static final Pattern TAKEN =
      Pattern.compile("(aws|ssm|pg-).*|apiarist|default|postgres|public|none|template[01]");

  private static final Pattern GITHUB_ADDRESS =
      Pattern.compile(
          "^(?:(?:\\w+://)?(?:[^/@]+@)?github\\.com[:/])?([\\w-]+/[\\w.-]+?)(?:\\.git)?/?$");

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
    return "--" + key();
  }

  private boolean isOptional() {
    return this == DOMAIN || this == ZONE || this == MAIL || this == GITHUB;
  }

  boolean isSwitch() {
    return this == POSTGRES || this == WORKER;
  }

  /**
   * Returns an answer as the files have it. That is empty for none and for no.
   *
   * @throws IllegalArgumentException with what is expected
   */
  String read(String typed) {
    String answer = typed.strip();
    String lower = answer.toLowerCase(Locale.ROOT);
    if (isOptional() && lower.matches("none|")) {
      return "";
    }
    return switch (this) {
      case NAME -> readName(answer);
      case SIZE -> require(lower, "small|production", "small or production");
      case REGION -> readRegion(lower);
      case ARCHITECTURE ->
          require(
              lower
                  .replaceFirst("^linux/", "")
                  .replaceFirst("^x(86|64|86[_-]64)$", "amd64")
                  .replace("aarch64", "arm64"),
              "amd64|arm64",
              "amd64 or arm64");
      case PORT -> readPort(answer);
      case DOMAIN ->
          require(
              lower.replaceAll("^https?://|\\.?/?$", ""),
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
              answer.replaceFirst("^refs/heads/", ""),
              "\\w[\\w./-]{0,199}",
              "one branch, with only letters, digits and . _ / -");
      case POSTGRES, WORKER ->
          require(lower, "y|yes|true|n|no|false", "yes or no").matches("y|yes|true") ? "yes" : "";
    };
  }

  private static String readName(String name) {
    if (TAKEN.matcher(name).matches() || StackDeployment.BUNDLED.contains(name)) {
      throw new IllegalArgumentException("AWS, Docker, PostgreSQL or Apiarist reserves this name");
    }
    return new Name(require(name, "(?s).{2,}", "at least two characters")).value();
  }

  private static String readRegion(String region) {
    if (!AccountLimits.hasFunctionUrls(
        require(region, "[a-z]{2}(-[a-z]+){1,2}-\\d", "a region such as eu-central-1"))) {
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
