package dev.apiarist.cli.access;

import dev.apiarist.program.ShellWord;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command or mixin that may work in another swarm than the shell's. The commands that it advises
 * must name that swarm, or they would change the user's own engine.
 */
public interface SwarmChoice {
  /** Docker's commands up to the place of its option, and ours up to their first argument. */
  Pattern COMMAND =
      Pattern.compile(
          "(?<![\\w/.-]|&& )(?:docker(?= (?:service|stack|config|secret|node) (?!deploy|config))"
              + "|\\./apiarist (?:stack (?:deploy|rollback|releases)|exec|run|logs)(?= (?!--context)))");

  /** Returns a text whose commands reach the chosen swarm. */
  String putInto(String advice);

  /** Whether {@link #putInto} also names the cluster, so that no other choice may do so. */
  default boolean knowsCluster() {
    return false;
  }

  /** Adds a Docker context to the commands of a text. */
  static String withContext(String context, String advice) {
    String option = " --context " + ShellWord.quoteIfNeeded(context);
    return COMMAND.matcher(advice).replaceAll("$0" + Matcher.quoteReplacement(option));
  }

  /** Puts another shell command before each command of a text. */
  static String after(String preparation, String advice) {
    return COMMAND.matcher(advice).replaceAll(Matcher.quoteReplacement(preparation) + " && $0");
  }
}
