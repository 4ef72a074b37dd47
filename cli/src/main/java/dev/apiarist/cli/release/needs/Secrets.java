package dev.apiarist.cli.release.needs;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.files.SecretSource;
import dev.apiarist.cli.stack.files.StackOutline;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The values in Parameter Store that a stack's secrets name.
 *
 * @param generated the keys of the secrets that may get a random value
 * @param earlierUse returns why something may depend on an earlier value
 * @param options those that {@code secrets set} needs to read the stack, each after a space
 */
public record Secrets(
    AwsAccess aws,
    StackOutline stack,
    List<String> generated,
    Supplier<Optional<String>> earlierUse,
    String options) {
  private static final int RANDOM_BYTES = 32;

  /**
   * Returns the values that the command may generate.
   *
   * @throws CommandException when another one is missing
   */
  public List<MissingResource> missing() {
    List<String> generatable = generated.stream().map(this::parameterOf).toList();
    List<String> absent =
        stack.sources().values().stream()
            .map(SecretSource::parse)
            .filter(SecretSource::isPlainParameter)
            .map(SecretSource::id)
            .distinct()
            .filter(it -> !new Parameter(aws, it).exists())
            .toList();
    List<String> usersOwn = new ArrayList<>(absent);
    usersOwn.removeAll(generatable);
    if (!usersOwn.isEmpty()) {
      throw refusal(usersOwn, "Store each value:", "");
    }
    Optional<String> use = absent.isEmpty() ? Optional.empty() : earlierUse.get();
    if (use.isPresent()) {
      throw refusal(
          absent,
          "Nothing is generated, because %s, and its data may need an earlier value.\n  Store that value again. For a new secret:"
              .formatted(use.get()),
          "openssl rand -hex " + RANDOM_BYTES + " | ");
    }
    return absent.stream()
        .map(it -> new Parameter(aws, it))
        .map(it -> new MissingResource(it.describe(), () -> it.create(randomValue())))
        .toList();
  }

  private String parameterOf(String key) {
    SecretSource source = SecretSource.parse(stack.sources().getOrDefault(key, ""));
    if (!source.isPlainParameter() || source.key().isPresent()) {
      throw new CommandException(
          "x-apiarist.generated: %s is no secret whose label %s names a parameter, such as /shop/db"
              .formatted(key, SecretSource.LABEL));
    }
    return source.id();
  }

  /** Hex needs no encoding in a URL. */
  private static String randomValue() {
    byte[] random = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  /**
   * @param input what precedes each command
   */
  private CommandException refusal(List<String> names, String advice, String input) {
    return new CommandException(
        "Parameter Store lacks %s\n  %s%s"
            .formatted(
                String.join(", ", names),
                advice,
                names.stream()
                    .map(it -> "\n    " + input + commandFor(it))
                    .collect(Collectors.joining())));
  }

  private String commandFor(String parameter) {
    String key =
        stack.sources().entrySet().stream()
            .filter(it -> SecretSource.parse(it.getValue()).id().equals(parameter))
            .findFirst()
            .orElseThrow()
            .getKey();
    return "./apiarist secrets set DESTINATION %s%s".formatted(key, options);
  }
}
