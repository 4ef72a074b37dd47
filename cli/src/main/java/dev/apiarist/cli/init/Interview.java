package dev.apiarist.cli.init;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.Excerpt;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Collects the answers: from the flags, or else from the user, or else from the defaults. */
final class Interview {
  /** Its own databases and logins. The application's have the project's name. */
  private static final String NAMES_OF_MARIADB =
      "mysql|sys|(information|performance)-schema|root|healthcheck";

  private final Map<Question, String> answers = new EnumMap<>(Question.class);
  private final Map<Question, String> flags;
  private final Defaults defaults;
  private final Optional<UnaryOperator<String>> user;

  /**
   * @param user shows a question, and returns the typed line. Empty without a terminal
   */
  Interview(Map<Question, String> flags, Defaults defaults, Optional<UnaryOperator<String>> user) {
    this.flags = flags;
    this.defaults = defaults;
    this.user = user;
  }

  /**
   * @throws CommandException for a wrong flag, before the first question. Without a terminal, also
   *     for a question that has neither a flag nor a default. Only the mail address may stay open,
   *     because the local cloud needs none
   */
  Map<Question, String> run() {
    flags.forEach(this::accept);
    // A flag for one database answers for both, so that `--postgres no` means no database.
    if (flags.containsKey(Question.POSTGRES) && !flags.containsKey(Question.MARIADB)) {
      accept(Question.MARIADB, "no");
    }
    if (has(Question.MARIADB)) {
      answers.putIfAbsent(Question.POSTGRES, "");
    }
    if (has(Question.WORKER_COMMAND)) {
      answers.putIfAbsent(Question.WORKER, "yes");
    }
    for (Question question : Question.values()) {
      if (answers.containsKey(question)) {
        continue;
      }
      if (user.isPresent() && applies(question)) {
        ask(question, user.get());
      } else if (question != Question.MAIL) {
        accept(question, suggest(question).orElseThrow(() -> missingFlag(question)));
      }
    }
    return answers;
  }

  private Optional<String> suggest(Question question) {
    return defaults.of(question, defaults.project(answers));
  }

  private boolean applies(Question question) {
    boolean hasOwnImage = !has(Question.SAMPLE);
    return switch (question) {
      case SAMPLE -> suggest(question).isEmpty();
      case ZONE -> has(Question.DOMAIN) && !has(Question.CLUSTER);
      case MAIL, NEW_ACCOUNT -> !has(Question.CLUSTER);
      case BRANCH -> has(Question.GITHUB);
      case PORT, UPLOADS, SECRETS, CHECK, HEALTH -> hasOwnImage;
      case MARIADB -> !has(Question.POSTGRES);
      case MIGRATE -> hasOwnImage && (has(Question.POSTGRES) || has(Question.MARIADB));
      case WORKER_COMMAND -> hasOwnImage && has(Question.WORKER);
      case NAME, CLUSTER, SIZE, REGION, ARCHITECTURE, DOMAIN, GITHUB, POSTGRES, WORKER -> true;
    };
  }

  private CommandException missingFlag(Question question) {
    if (question == Question.SAMPLE) {
      return new CommandException(
          "nothing was written, because the folder has files, but no Dockerfile\n  Add your application's Dockerfile. Or pass --sample=no to add it later, or --sample for a sample in Python"
              + ComposeFile.in(defaults.folder()).map(it -> "\n  " + it.asItIs()).orElse(""));
    }
    return new CommandException(
        "nothing was written, because the folder's name cannot name a project\n  Pass --name NAME");
  }

  private void accept(Question question, String answer) {
    try {
      answers.put(question, question.read(answer));
    } catch (IllegalArgumentException wrong) {
      throw new CommandException(
          "%s '%s': %s".formatted(question.flag(), Excerpt.printable(answer), wrong.getMessage()),
          wrong);
    }
    Optional<String> conflict = conflict();
    if (conflict.isPresent()) {
      throw new CommandException(conflict.get());
    }
  }

  private void ask(Question question, UnaryOperator<String> terminal) {
    Optional<String> suggestion = question == Question.ZONE ? Optional.empty() : suggest(question);
    String prompt = question.text + suggestion.map(" [%s]: "::formatted).orElse(": ");
    String complaint = "";
    while (true) {
      String typed = terminal.apply(complaint + prompt);
      Optional<String> problem =
          tryAnswer(question, typed.isBlank() ? suggestion.orElse("") : typed);
      if (problem.isEmpty()) {
        return;
      }
      complaint = "  " + problem.get() + "\n";
    }
  }

  /** Stores a typed answer, and returns what is wrong with it. */
  private Optional<String> tryAnswer(Question question, String typed) {
    if (question == Question.ZONE && typed.isEmpty()) {
      return Optional.of(
          "HTTPS needs it. To list your zones: aws route53 list-hosted-zones\n  To go on without the domain, type none");
    }
    if (question == Question.MAIL && typed.isEmpty()) {
      return Optional.of(
          "Only an alarm tells you of a full volume, or that scaling has stopped.\n  To get no alarms, type none");
    }
    try {
      answers.put(question, question.read(typed));
    } catch (IllegalArgumentException wrong) {
      return Optional.of(String.valueOf(wrong.getMessage()));
    }
    if (question == Question.ZONE && isDeclined(question)) {
      answers.put(Question.DOMAIN, "");
    }
    return conflict();
  }

  /** Says which of the answers so far contradict each other. */
  private Optional<String> conflict() {
    if (has(Question.CLUSTER) && (has(Question.ZONE) || has(Question.MAIL))) {
      return Optional.of(
          "--zone and --mail are for a new cluster, so leave them out with --cluster");
    }
    boolean lacksZone = has(Question.DOMAIN) && isDeclined(Question.ZONE) && !has(Question.CLUSTER);
    if (lacksZone || (has(Question.ZONE) && isDeclined(Question.DOMAIN))) {
      return Optional.of(
          "--domain and --zone need each other. To list your zones: aws route53 list-hosted-zones\n  You can also leave out both, and add the domain later");
    }
    String zone = answers.getOrDefault(Question.ZONE, "");
    String region = answers.get(Question.REGION);
    if (region != null && zone.startsWith("arn:") && !zone.contains(":" + region + ":")) {
      return Optional.of("--zone: the certificate must be in the region " + region);
    }
    if (has(Question.WORKER_COMMAND) && isDeclined(Question.WORKER)) {
      return Optional.of("--worker-command needs --worker");
    }
    return accountConflict().or(this::databaseConflict);
  }

  private Optional<String> accountConflict() {
    if (!has(Question.NEW_ACCOUNT)) {
      return Optional.empty();
    }
    if ("production".equals(answers.get(Question.SIZE))) {
      return Optional.of(
          "A new account may run 5 vCPUs, which is too few for the size production.\n  Begin with --size small, or ask AWS for more vCPUs first");
    }
    if ("arm64".equals(answers.get(Question.ARCHITECTURE))) {
      return Optional.of(
          "The Free plan has no arm64 instance that is large enough, so choose amd64");
    }
    return Optional.empty();
  }

  private Optional<String> databaseConflict() {
    if (has(Question.POSTGRES) && has(Question.MARIADB)) {
      return Optional.of("--postgres and --mariadb exclude each other");
    }
    if (has(Question.MIGRATE) && isDeclined(Question.POSTGRES) && isDeclined(Question.MARIADB)) {
      return Optional.of("--migrate needs --postgres or --mariadb");
    }
    String name = answers.getOrDefault(Question.NAME, "");
    if (has(Question.MARIADB) && name.matches(NAMES_OF_MARIADB)) {
      return Optional.of("MariaDB reserves the name %s, so choose another --name".formatted(name));
    }
    return Optional.empty();
  }

  private boolean has(Question question) {
    return !answers.getOrDefault(question, "").isEmpty();
  }

  /** Whether the answer is no or none. An open question is not declined. */
  private boolean isDeclined(Question question) {
    return "".equals(answers.get(question));
  }
}
