package dev.apiarist.cli.destination;

import dev.apiarist.store.Remedies;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites the commands in a message so that they reach a destination. A remedy is written for a
 * stack or a service in the shell's swarm, or with the word {@code DESTINATION}.
 *
 * @param options those that follow the destination's name, each after a space
 * @param clusterOptions those that follow the cluster's name
 */
record DestinationAdvice(ResolvedDestination target, String options, String clusterOptions) {
  /** ResolvedDestinationTest compares these with the commands' options. */
  private static final String WITH_VALUE = "-n|--(?:node-host|service|since|tail|timeout|to|watch)";

  private static final String FLAGS = "(?: (?:" + WITH_VALUE + ") \\S+| --?[a-zA-Z][a-z-]*)*";
  private static final String END = "(?![\\w-])";

  /** Returns the same text when it is applied again. */
  String putInto(String advice) {
    String stack = Pattern.quote(target.stack());
    String destination = target.destination().name() + options;
    String named = Pattern.quote(destination);
    String text =
        advice.replaceAll(
            "(?<![\\w/.-])docker stack rm " + stack + END, "./apiarist remove DESTINATION");
    Matcher command =
        Pattern.compile(
                "(\\./apiarist (?:release|github|remove|secrets [a-z]+)) DESTINATION"
                    + "|(\\./apiarist stack (?:rollback|releases)%s) (?:%s|%s|STACK)%s"
                        .formatted(FLAGS, named, stack, END)
                    + "|(\\./apiarist (?:logs|exec|run)%s) (?:%s |%s_)"
                        .formatted(FLAGS, named, stack))
            .matcher(text);
    StringBuilder adapted = new StringBuilder();
    int end = 0;
    while (command.find()) {
      adapted.append(inCluster(text.substring(end, command.start())));
      adapted.append(withDestination(command, destination));
      end = command.end();
    }
    return adapted + inCluster(text.substring(end));
  }

  /** The short name of a service follows the third form. */
  private static String withDestination(Matcher command, String destination) {
    if (command.group(3) != null) {
      return command.group(3) + " " + destination + " ";
    }
    return Objects.requireNonNullElse(command.group(1), command.group(2)) + " " + destination;
  }

  /** Adapts the commands that take no destination. */
  private String inCluster(String advice) {
    String cluster = target.cluster().name();
    return Remedies.forCluster(cluster, clusterOptions, target.putInto(advice))
        .replace(cluster + clusterOptions + clusterOptions, cluster + clusterOptions);
  }
}
