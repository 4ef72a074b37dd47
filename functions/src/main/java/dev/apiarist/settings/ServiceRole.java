package dev.apiarist.settings;

import java.util.List;
import java.util.Optional;

/**
 * An entry of the section {@code roles}: an IAM role for containers.
 *
 * @param name what a service writes into {@link #VARIABLE}, after a slash
 * @param arn the user's own role; empty if the stack creates one
 * @param groups those whose nodes may assume it; empty for all groups of workers
 */
public record ServiceRole(
    String name, Optional<String> arn, List<String> policies, List<String> groups) {
  /** AWS's SDKs ask the node for the credentials at this path. */
  public static final String VARIABLE = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI";

  private static final String MANAGERS = "managers";
  private static final String NAME = "[a-z][a-z0-9_-]{0,29}";

  /** Enough edits to leave out a word of {@link #VARIABLE}, such as {@code CONTAINER_}. */
  private static final int MOST_TYPING_ERRORS = 10;

  /** Reads the section {@code roles}. */
  public static List<ServiceRole> readAll(Section root) {
    return List.copyOf(root.sections("roles", ServiceRole::read).values());
  }

  private static ServiceRole read(String name, Section section) {
    // IAM ignores the case of a role's name, which has at most 64 characters.
    if (!name.matches(NAME)) {
      throw section.refusal(
          "is not a name: 1 to 30 lower-case letters, digits, hyphens and underscores, first a letter");
    }
    ServiceRole role =
        new ServiceRole(
            name,
            section.value(
                "arn",
                Section.matching(
                    "arn:aws[a-z-]*:iam::\\d{12}:role/[\\w+=,.@/-]+",
                    "is not the ARN of an IAM role")),
            section.values(
                "policies",
                List.of(),
                Section.matching(
                    "arn:aws[a-z-]*:iam::(aws|\\d{12}):policy/[!-~]+",
                    "is not the ARN of an IAM policy")),
            section.texts("groups", List.of()));
    if (role.arn.isPresent() && !role.policies.isEmpty()) {
      throw section.refusal("policies: cannot be combined with arn: attach them to your role");
    }
    if (section.has("groups") && role.groups.isEmpty()) {
      throw section.refusal("groups: is empty: name a group, or remove the key for all workers");
    }
    return role;
  }

  /** Says why a value of {@link #VARIABLE} can name no role of any cluster. */
  public static Optional<String> problemOfPath(String path) {
    return Optional.of(
            "its %s must be a slash and a role's name, such as /orders, not '%s'"
                .formatted(VARIABLE, path))
        .filter(_ -> !path.matches("/+" + NAME + "/*"));
  }

  /**
   * Finds a variable that stands in the place of {@link #VARIABLE}: its name is similar, and its
   * value could name a role.
   *
   * @param environment entries such as {@code NAME=value}
   */
  public static Optional<String> misspeltVariable(List<String> environment) {
    if (environment.stream().anyMatch(it -> it.startsWith(VARIABLE + "="))) {
      return Optional.empty();
    }
    return environment.stream()
        .filter(it -> Math.abs(it.indexOf('=') - VARIABLE.length()) <= MOST_TYPING_ERRORS)
        .filter(it -> it.matches("[^=]+=/*" + NAME + "/*"))
        .map(it -> it.substring(0, it.indexOf('=')))
        .filter(it -> KeySuggestion.distance(it, VARIABLE) <= MOST_TYPING_ERRORS)
        .findFirst();
  }

  /** Describes a result of {@link #misspeltVariable}. */
  public static String problemOfName(String variable) {
    return "its variable '%s' gives it no role; did you mean %s?".formatted(variable, VARIABLE);
  }

  /** Whether a group's nodes get the program, which spares workers an upgrade for a later role. */
  public static boolean hasProgram(List<ServiceRole> roles, String group) {
    return group.equals(MANAGERS)
        ? roles.stream().anyMatch(it -> it.isFor(group))
        : !roles.isEmpty();
  }

  public boolean isFor(String group) {
    return groups.isEmpty() ? !group.equals(MANAGERS) : groups.contains(group);
  }

  public String iamName(String cluster) {
    return namePrefix(cluster) + name;
  }

  /** With dots, because {@code enroll} takes some names with hyphens for those of nodes. */
  private static String namePrefix(String cluster) {
    return "apiarist." + cluster + ".";
  }

  /** Returns what precedes a role's name in its ARN, if the stack creates the role. */
  public static String arnPrefix(String account, String cluster) {
    return account + ":role/" + namePrefix(cluster);
  }

  /**
   * Returns its ARN.
   *
   * @param account the start of the account's ARNs, such as {@code arn:aws:iam::123456789012}
   */
  public String arnIn(String account, String cluster) {
    return arn.orElse(arnPrefix(account, cluster) + name);
  }
}
