package dev.apiarist.cli.access;

import java.util.regex.Pattern;

/**
 * Explains a refusal by a service control policy. AWS names such a policy only in its message
 * (https://docs.aws.amazon.com/IAM/latest/UserGuide/troubleshoot_access-denied.html). Accounts from
 * its new sign-up have fixed ones
 * (https://docs.aws.amazon.com/accounts/latest/reference/scps-and-rcps-for-projects.html).
 */
public final class ServiceControlPolicy {
  /** The words of an explicit and of an implicit denial. */
  public static final String REFUSAL = "(deny in a|because no) service control policy";

  /** What such a refusal means, and what to do. */
  public static final String ADVICE =
      """
      A service control policy forbids this, even for the account's administrators.
        An account from AWS's new sign-up has one region: us-east-2, eu-north-1 or ap-southeast-2. AWS Settings shows yours, so use that one.
        It also denies some services and iam:*Provider* until you activate its advanced features.
        In a company, ask the owner of the organization.\
      """;

  private static final Pattern WORDS = Pattern.compile(REFUSAL);

  private ServiceControlPolicy() {}

  /** Whether a message quotes such a refusal. */
  public static boolean hasRefused(String message) {
    return WORDS.matcher(message).find();
  }

  public static boolean hasRefused(RuntimeException failure) {
    return hasRefused(String.valueOf(failure.getMessage()));
  }

  /** Adds the advice to a message that needs it. */
  public static String explain(String message) {
    return hasRefused(message) && !message.contains(ADVICE) ? message + "\n  " + ADVICE : message;
  }
}
