package dev.apiarist.local.iam;

import static dev.apiarist.local.iam.ResourcePolicies.texts;

import dev.apiarist.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The identity-based policies of roles. Effect, Action, Resource and the conditions {@code
 * ForAllValues:StringLike} and {@code ForAllValues:StringEquals} are evaluated, the latter with the
 * variable {@value #USER_ID}. An Allow statement ignores all other conditions. A Deny statement
 * with a condition is ignored. Managed policies are not supported.
 */
public final class RolePolicies {
  static final String USER_ID = "aws:userid";

  private final Map<String, List<Statement>> statements = new ConcurrentHashMap<>();

  private record Statement(
      boolean allow,
      List<Pattern> actions,
      List<Pattern> resources,
      Map<String, List<Pattern>> allLike,
      Map<String, List<String>> allEqual) {}

  /** Attaches a policy document to a role. */
  public void attach(String roleName, Map<String, @Nullable Object> document) {
    for (Object statement : Json.listAt(document, "Statement")) {
      boolean allow = Json.textAt(statement, "", "Effect").equals("Allow");
      Map<String, List<Pattern>> allLike = new HashMap<>();
      Json.objectAt(statement, "Condition", "ForAllValues:StringLike")
          .forEach((key, values) -> allLike.put(key, patterns(values, 0)));
      Map<String, List<String>> allEqual = new HashMap<>();
      Json.objectAt(statement, "Condition", "ForAllValues:StringEquals")
          .forEach((key, values) -> allEqual.put(key, texts(values)));
      if (allow || Json.at(statement, "Condition") == null) {
        statements
            .computeIfAbsent(roleName, name -> new CopyOnWriteArrayList<>())
            .add(
                new Statement(
                    allow,
                    patterns(Json.at(statement, "Action"), Pattern.CASE_INSENSITIVE),
                    patterns(Json.at(statement, "Resource"), 0),
                    allLike,
                    allEqual));
      }
    }
  }

  /**
   * Whether a role may perform an action.
   *
   * @param resource an ARN, or {@code *} to check whether the action is allowed on any resource
   * @param conditionKeys the values of condition keys. As in AWS, a missing key satisfies a
   *     condition
   */
  public boolean allows(
      String roleName, String action, String resource, Map<String, List<String>> conditionKeys) {
    List<Statement> matching =
        statements.getOrDefault(roleName, List.of()).stream()
            .filter(each -> matches(each.actions(), action))
            .filter(
                each ->
                    matches(each.resources(), resource) || (each.allow() && resource.equals("*")))
            .filter(each -> meetsConditions(each, conditionKeys))
            .filter(each -> hasOnlyListedValues(each, conditionKeys))
            .toList();
    return !matching.isEmpty() && matching.stream().allMatch(Statement::allow);
  }

  private static boolean meetsConditions(
      Statement statement, Map<String, List<String>> conditionKeys) {
    return statement.allLike().entrySet().stream()
        .allMatch(
            like ->
                conditionKeys.getOrDefault(like.getKey(), List.of()).stream()
                    .allMatch(value -> matches(like.getValue(), value)));
  }

  private static boolean hasOnlyListedValues(
      Statement statement, Map<String, List<String>> conditionKeys) {
    String user = String.join("", conditionKeys.getOrDefault(USER_ID, List.of()));
    return statement.allEqual().entrySet().stream()
        .allMatch(
            listed ->
                listed.getValue().stream()
                    .map(value -> value.replace("${" + USER_ID + "}", user))
                    .toList()
                    .containsAll(conditionKeys.getOrDefault(listed.getKey(), List.of())));
  }

  private static boolean matches(List<Pattern> patterns, String text) {
    return patterns.stream().anyMatch(pattern -> pattern.matcher(text).matches());
  }

  private static List<Pattern> patterns(@Nullable Object oneOrMany, int flags) {
    return texts(oneOrMany).stream()
        .map(glob -> Pattern.compile(Pattern.quote(glob).replace("*", "\\E.*\\Q"), flags))
        .toList();
  }
}
