package dev.apiarist.cli.deploy;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.AwsOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The arguments that a user passes on to the CDK.
 *
 * @param stacks the names or patterns that would select stacks
 * @param options the others with their values, except {@code --all}
 */
record CdkArguments(List<String> stacks, List<String> options) {
  /** The options with a value, from the pinned CDK's {@code lib/cli/cli-type-registry.json}. */
  private static final Pattern TAKES_VALUE =
      Pattern.compile(
          "-\\w*[aEmOoprt]|--(app|build|build-exclude|context-lines|fail-on|method|output|parameters"
              + "|plugin|profile|progress|proxy|region|require-approval|tags|template|unstable"
              + "|[a-z-]*(arns?|concurrency|file|minutes|name|path|percent|seconds))");

  private static final Pattern CAPITAL = Pattern.compile("[A-Z]");

  static CdkArguments of(List<String> arguments) {
    List<String> stacks = new ArrayList<>();
    List<String> options = new ArrayList<>();
    String previous = "";
    for (String word : arguments) {
      boolean isValue =
          TAKES_VALUE.matcher(name(previous)).matches()
              || (previous.startsWith("-") && word.matches("true|false"));
      if (!isValue && !word.startsWith("-")) {
        stacks.add(word);
      } else if (!name(isValue ? previous : word).matches("--all(=.*)?")) {
        options.add(word);
      }
      previous = word;
    }
    return new CdkArguments(stacks, options);
  }

  /** The CDK also accepts {@code --roleArn} for {@code --role-arn}. */
  private static String name(String option) {
    return option.startsWith("--")
        ? CAPITAL.matcher(option).replaceAll("-$0").toLowerCase(Locale.ROOT)
        : option;
  }

  /** Returns a selection that matches none of these names. */
  Optional<String> stackOtherThan(List<String> names) {
    return stacks.stream()
        .filter(stack -> names.stream().noneMatch(glob(stack).asMatchPredicate()))
        .findFirst();
  }

  private static Pattern glob(String text) {
    return Pattern.compile(Pattern.quote(text).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q"));
  }

  boolean hasAny(String... names) {
    return options.stream().anyMatch(it -> List.of(names).contains(name(it).split("=", 2)[0]));
  }

  /** Whether the user has answered all questions beforehand. */
  boolean hasYes() {
    return hasAny("--yes", "-y");
  }

  Optional<String> value(String option) {
    int separate = options.indexOf(option);
    return separate >= 0 && separate + 1 < options.size()
        ? Optional.of(options.get(separate + 1))
        : options.stream()
            .filter(it -> it.startsWith(option + "="))
            .map(it -> it.substring(option.length() + 1))
            .findFirst();
  }

  /** Returns {@code --region} and {@code --profile} for a printed command, if they were given. */
  String forRemedies() {
    return AwsOptions.asText(value("--region"), value("--profile"));
  }

  /** Returns the account and region that the CDK will use. */
  AwsAccess applyTo(AwsAccess shell) {
    AwsAccess aws = value("--profile").map(shell::withProfile).orElse(shell);
    return value("--region").map(aws::withRegion).orElse(aws);
  }
}
