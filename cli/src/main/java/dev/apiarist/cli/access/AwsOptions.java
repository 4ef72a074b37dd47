package dev.apiarist.cli.access;

import dev.apiarist.program.ShellWord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * A mixin for {@code --profile} and {@code --region}. The launcher turns them into AWS's variables,
 * because Java cannot change its own environment. So they apply to the command and to every program
 * that it starts, such as ssh's proxy command.
 */
public final class AwsOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--profile",
      paramLabel = "NAME",
      description = "Use this AWS profile instead of your shell's credentials.")
  private @Nullable String profile;

  @Option(
      names = "--region",
      paramLabel = "REGION",
      description = "Use this AWS region instead of your shell's.")
  private @Nullable String region;

  /** Returns those of a command, also from within its other mixins. */
  public static List<AwsOptions> of(CommandSpec command) {
    if (command.userObject() instanceof AwsOptions options) {
      return List.of(options);
    }
    return command.mixins().values().stream().flatMap(it -> of(it).stream()).toList();
  }

  /** Refuses options that the launcher has not seen, as the command would use another account. */
  public void requireAppliedTo(Map<String, String> shell) {
    if (Stream.of(profile, region).anyMatch(it -> it != null && it.isBlank())) {
      throw wrong("--profile and --region cannot be empty");
    }
    boolean hasProfile =
        profile == null
            || (profile.equals(shell.get("AWS_PROFILE"))
                && !shell.containsKey("AWS_ACCESS_KEY_ID"));
    boolean hasRegion = region == null || region.equals(shell.get("AWS_REGION"));
    if (!hasProfile || !hasRegion) {
      throw wrong("--profile and --region must be arguments of ./apiarist itself, not in a file");
    }
  }

  /** Refuses another region than that of a destination or a Docker context. */
  public void requireRegion(String owner, String fixed) {
    if (region != null && !region.equals(fixed)) {
      throw wrong("%s is in %s, not in %s: leave out --region".formatted(owner, fixed, region));
    }
  }

  /** Refuses the options for a command that has chosen the local cloud. */
  public void refuseForLocalCloud(String remedy) {
    if (isGiven()) {
      throw wrong("--profile and --region are not for the local cloud: " + remedy);
    }
  }

  /**
   * Returns the options that lead another command to the same account and region, each after a
   * space. Given options are always repeated, because the launcher has replaced the shell's values.
   *
   * @param otherRegion the command's region, if the shell would choose another
   */
  public String forRemedies(Optional<String> otherRegion) {
    return asText(Optional.ofNullable(region).or(() -> otherRegion), Optional.ofNullable(profile));
  }

  /** Returns the options for a printed command, each after a space. */
  public static String asText(Optional<String> region, Optional<String> profile) {
    return option("--region", region) + option("--profile", profile);
  }

  private static String option(String name, Optional<String> value) {
    return value.map(it -> " " + name + " " + ShellWord.quoteIfNeeded(it)).orElse("");
  }

  boolean isGiven() {
    return profile != null || region != null;
  }

  private ParameterException wrong(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
