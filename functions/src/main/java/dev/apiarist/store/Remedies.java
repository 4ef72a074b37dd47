package dev.apiarist.store;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Puts a cluster's name into the commands that a text advises, so that people can paste them.
 *
 * <p>A remedy is written without the name, as {@code ./apiarist upgrade --back}, or with the word
 * {@code CLUSTER} in its place. It gets the name where it leaves Apiarist: in the API's reports, in
 * notifications, and in the CLI's output.
 */
public final class Remedies {
  /** The commands whose first argument is a running cluster. */
  public static final List<String> COMMANDS =
      List.of(
          "adopt",
          "backup",
          "connect",
          "console",
          "doctor",
          "example",
          "image",
          "journal",
          "leave",
          "logging",
          "monitoring",
          "new-swarm",
          "output",
          "pause",
          "plan",
          "restore",
          "resume",
          "router",
          "status",
          "takeover",
          "upgrade",
          "volumes");

  /** Skips a synopsis, and a piece of output whose arguments are printed separately. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(\\./apiarist (?:" + String.join("|", COMMANDS) + "))(?![\\w-]| \\[| \\z)( [\\w-]+)?");

  private Remedies() {}

  /**
   * Returns a text whose commands name the cluster. The text may be JSON, and may have the name
   * already.
   *
   * @param cluster empty if the name is unknown, which leaves the text unchanged
   */
  public static String forCluster(String cluster, String text) {
    return forCluster(cluster, "", text);
  }

  /**
   * Also adds options after the name.
   *
   * @param options each after a space
   */
  public static String forCluster(String cluster, String options, String text) {
    if (cluster.isEmpty()) {
      return text;
    }
    return COMMAND
        .matcher(text)
        .replaceAll(it -> Matcher.quoteReplacement(named(it, cluster, options)));
  }

  private static String named(MatchResult command, String cluster, String options) {
    String named = command.group(1) + " " + cluster + options;
    String nextWord = command.group(2);
    if (nextWord == null || nextWord.equals(" CLUSTER") || nextWord.equals(" " + cluster)) {
      return named;
    }
    return named + nextWord;
  }
}
