package dev.apiarist.cli.release.github;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.files.SecretSource;
import dev.apiarist.json.Json;
import dev.apiarist.settings.PackagedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The role's inline policy: {@code release-policy.json} with the names of one destination. The
 * judges evaluate the same file.
 */
final class ReleasePolicy {
  /** Parameter Store reads these names from Secrets Manager, with the caller's permissions. */
  private static final String SECRET_REFERENCE = "/aws/reference/secretsmanager/";

  private final Deployer deployer;
  private final Set<String> parameters = new TreeSet<>();
  private final Set<String> secrets = new TreeSet<>();

  private ReleasePolicy(Deployer deployer) {
    this.deployer = deployer;
  }

  /**
   * Returns the policy's JSON.
   *
   * @throws CommandException for a name with a wildcard, and for a parameter of a cluster
   */
  static String of(Deployer deployer) {
    requireExact(deployer.stack());
    requireExact(deployer.imageRepository());
    ReleasePolicy policy = new ReleasePolicy(deployer);
    deployer.secretSources().forEach(policy::allow);
    return policy.write();
  }

  /** Accepts only the characters of AWS's names, so that IAM finds no wildcard or variable. */
  private static void requireExact(String name) {
    if (!name.matches("[\\w/+=.@:!-]+")) {
      throw new CommandException("the role needs exact names, but '" + name + "' is not one");
    }
  }

  private void allow(String label) {
    SecretSource source = SecretSource.parse(label);
    requireExact(source.id());
    switch (source.store()) {
      case SECRETS_MANAGER -> allowSecret(source.id());
      case PARAMETER_STORE -> allowParameter(source);
    }
  }

  /**
   * A secret's ARN ends with six random characters, which a name or a partial ARN lacks:
   * https://docs.aws.amazon.com/secretsmanager/latest/userguide/auth-and-access_iam-policies.html
   */
  private void allowSecret(String name) {
    if (name.startsWith("arn:")) {
      secrets.addAll(List.of(name, name + "-??????"));
    } else {
      secrets.add(arn("secretsmanager", "secret:" + name + "-??????"));
    }
  }

  private void allowParameter(SecretSource source) {
    String name = source.unversioned();
    String arn = source.isArn() ? name : parameterArn(name);
    if (arn.contains(":parameter/apiarist/")) {
      throw new CommandException(
          "the workflow may not read %s, because /apiarist/ holds the keys of clusters\n  Store the value under another name."
              .formatted(source.id()));
    }
    if (name.startsWith(SECRET_REFERENCE)) {
      allowSecret(name.substring(SECRET_REFERENCE.length()));
    }
    if (!arn.startsWith(parameterArn(deployer.stack() + "/"))) {
      parameters.add(arn);
    }
  }

  private String parameterArn(String name) {
    return arn("ssm", "parameter/" + name.replaceFirst("^/", ""));
  }

  private String arn(String service, String resource) {
    return String.join(
        ":", "arn", deployer.partition(), service, deployer.region(), deployer.account(), resource);
  }

  /** Leaves out a statement without resources, which IAM would refuse. */
  private String write() {
    Map<String, @Nullable Object> policy =
        Json.parseObject(PackagedText.of(ReleasePolicy.class, "release-policy.json"));
    List<Object> statements = new ArrayList<>();
    for (Object element : Json.listAt(policy, "Statement")) {
      Map<String, @Nullable Object> statement = Json.objectAt(element);
      List<String> resources = new ArrayList<>();
      Json.textsAt(statement, "Resource").forEach(it -> resources.addAll(expand(it)));
      if (!resources.isEmpty()) {
        statement.put("Resource", resources);
        statements.add(statement);
      }
    }
    policy.put("Statement", statements);
    return Json.write(policy);
  }

  private Set<String> expand(String resource) {
    return switch (resource) {
      case "{parameters}" -> parameters;
      case "{secrets}" -> secrets;
      default ->
          Set.of(
              resource
                  .replace("{partition}", deployer.partition())
                  .replace("{region}", deployer.region())
                  .replace("{account}", deployer.account())
                  .replace("{imageRepository}", deployer.imageRepository())
                  .replace("{stack}", deployer.stack())
                  .replace("{clusterStack}", deployer.clusterNames().stack()));
    };
  }
}
