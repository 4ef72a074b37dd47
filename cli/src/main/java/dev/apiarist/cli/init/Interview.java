package dev.apiarist.cli.init;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.Excerpt;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Collects the answers: from the flags, or else from the user, or else from the defaults.
 *
 * @param user shows a question, and returns the typed line. Empty without a terminal
 */
record Interview(
    Map<Question, String> flags, Defaults defaults, Optional<UnaryOperator<String>> user) {
  /**
   * @throws CommandException for a wrong flag, before the first question
   */
  Map<Question, String> run() {
    Map<Question, String> answers = new EnumMap<>(Question.class);
    flags.forEach((question, answer) -> answers.put(question, readFlag(question, answer)));
    for (Question question : Question.values()) {
      if (!answers.containsKey(question)) {
        boolean isNeedless = question == Question.ZONE && "".equals(answers.get(Question.DOMAIN));
        answers.put(
            question,
            user.isEmpty() || isNeedless
                ? readFlag(question, defaults.of(question))
                : ask(question, user.get()));
      }
      if (question == Question.ZONE) {
        requireCertificate(answers);
      }
    }
    return answers;
  }

  private static String readFlag(Question question, String answer) {
    try {
      return question.read(answer);
    } catch (IllegalArgumentException wrong) {
      throw new CommandException(
          "%s '%s': %s".formatted(question.flag(), Excerpt.printable(answer), wrong.getMessage()),
          wrong);
    }
  }

  private String ask(Question question, UnaryOperator<String> terminal) {
    String suggestion = defaults.of(question);
    String complaint = "";
    while (true) {
      String typed = terminal.apply("%s%s [%s]: ".formatted(complaint, question.text, suggestion));
      try {
        return question.read(typed.isBlank() ? suggestion : typed);
      } catch (IllegalArgumentException wrong) {
        complaint = "  " + wrong.getMessage() + "\n";
      }
    }
  }

  private static void requireCertificate(Map<Question, String> answers) {
    String zone = answers.getOrDefault(Question.ZONE, "");
    String region = answers.getOrDefault(Question.REGION, "");
    if (zone.isEmpty() != "".equals(answers.get(Question.DOMAIN))) {
      throw new CommandException(
          "--domain and --zone need each other. To list your zones: aws route53 list-hosted-zones\n  You can also leave out both, and add the domain later");
    }
    if (zone.startsWith("arn:") && !zone.contains(":" + region + ":")) {
      throw new CommandException("--zone: the certificate must be in the region " + region);
    }
  }
}
