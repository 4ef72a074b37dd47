package dev.apiarist.cli.release.github;

import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the policy that says which workflows may assume a role:
 * https://docs.github.com/en/actions/how-tos/secure-your-work/security-harden-deployments/oidc-in-aws
 */
final class TrustPolicy {
  static final String ISSUER = "token.actions.githubusercontent.com";
  static final String AUDIENCE = "sts.amazonaws.com";
  private static final String SUBJECT = ISSUER + ":sub";

  private TrustPolicy() {}

  /** Returns the JSON of a policy that trusts exactly one subject. */
  static String of(String providerArn, String subject) {
    Object claims = Json.object(ISSUER + ":aud", AUDIENCE, SUBJECT, subject);
    Object statement =
        Json.object(
            "Effect",
            "Allow",
            "Action",
            "sts:AssumeRoleWithWebIdentity",
            "Principal",
            Map.of("Federated", providerArn),
            "Condition",
            Map.of("StringEquals", claims));
    return Json.write(Json.object("Version", "2012-10-17", "Statement", List.of(statement)));
  }

  /**
   * Returns the subjects on GitHub that any policy trusts. They may have wildcards. A statement
   * that names no subject counts as {@code *}.
   */
  static Set<String> subjects(String policy) {
    Set<String> subjects = new TreeSet<>();
    for (Object statement : Json.oneOrMany(Json.at(Json.parse(policy), "Statement"))) {
      if (allowsGitHub(statement)) {
        List<String> named = namedSubjects(statement);
        subjects.addAll(named.isEmpty() ? List.of("*") : named);
      }
    }
    return subjects;
  }

  private static boolean allowsGitHub(@Nullable Object statement) {
    return Json.textAt(statement, "", "Effect").equals("Allow")
        && Json.oneOrMany(Json.at(statement, "Principal", "Federated")).stream()
            .anyMatch(provider -> String.valueOf(provider).endsWith("/" + ISSUER));
  }

  private static List<String> namedSubjects(@Nullable Object statement) {
    List<String> named = new ArrayList<>();
    for (var condition : Json.objectAt(statement, "Condition").entrySet()) {
      if (condition.getKey().matches("(\\w+:)?String(Equals|Like).*")) {
        for (var claim : Json.objectAt(condition.getValue()).entrySet()) {
          if (claim.getKey().equalsIgnoreCase(SUBJECT)) {
            Json.oneOrMany(claim.getValue()).forEach(it -> named.add(String.valueOf(it)));
          }
        }
      }
    }
    return named;
  }
}
