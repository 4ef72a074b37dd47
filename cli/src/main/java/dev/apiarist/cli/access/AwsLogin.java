package dev.apiarist.cli.access;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProcessCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.providers.InstanceProfileRegionProvider;

/**
 * Finds the user's region and credentials where the AWS CLI and the CDK find them: in the shell, in
 * a profile, or on the machine.
 *
 * @param chosen the profile of {@code --profile}, which wins over credentials in the shell
 */
public record AwsLogin(Map<String, String> shell, Optional<String> chosen) {
  private static final List<String> CREDENTIAL_SOURCES =
      List.of(
          "aws_access_key_id", "role_arn", "sso_account_id", "login_session", "credential_process");

  private static final List<String> CREDENTIAL_VARIABLES =
      List.of(
          "AWS_ACCESS_KEY_ID",
          "AWS_WEB_IDENTITY_TOKEN_FILE",
          "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
          "AWS_CONTAINER_CREDENTIALS_FULL_URI");

  Optional<String> region() {
    return configuredRegion().or(AwsLogin::regionOfInstance);
  }

  /** Makes no call, and leaves a wrong profile to be reported by the first one. */
  public Optional<String> knownRegion() {
    try {
      return configuredRegion();
    } catch (CommandException wrongProfile) {
      return Optional.empty();
    }
  }

  private Optional<String> configuredRegion() {
    return variable("AWS_REGION")
        .or(() -> variable("AWS_DEFAULT_REGION"))
        .or(() -> profile().flatMap(it -> it.property("region")));
  }

  private static Optional<String> regionOfInstance() {
    try {
      return Optional.of(new InstanceProfileRegionProvider().getRegion().id());
    } catch (SdkException notOnEc2) {
      return Optional.empty();
    }
  }

  /**
   * Returns credentials that renew themselves. They throw {@link CommandException} when there are
   * none, or the login has expired.
   */
  AwsCredentialsProvider credentials() {
    Optional<String> id = variable("AWS_ACCESS_KEY_ID");
    if (id.isPresent() && chosen.isEmpty()) {
      String secret =
          variable("AWS_SECRET_ACCESS_KEY")
              .orElseThrow(
                  () ->
                      new CommandException(
                          "environment variable AWS_SECRET_ACCESS_KEY is missing"));
      Optional<String> token = variable("AWS_SESSION_TOKEN");
      return StaticCredentialsProvider.create(
          token.isPresent()
              ? AwsSessionCredentials.create(id.get(), secret, token.get())
              : AwsBasicCredentials.create(id.get(), secret));
    }
    return profile()
        .filter(AwsLogin::hasCredentials)
        .filter(_ -> chosen.isPresent() || variable("AWS_WEB_IDENTITY_TOKEN_FILE").isEmpty())
        .map(this::of)
        .orElseGet(this::ofMachine);
  }

  /** Whether only the metadata service could have the region or credentials. It is not asked. */
  boolean needsMetadataService() {
    try {
      return configuredRegion().isEmpty()
          || (CREDENTIAL_VARIABLES.stream().allMatch(name -> variable(name).isEmpty())
              && profile().filter(AwsLogin::hasCredentials).isEmpty());
    } catch (CommandException wrongProfile) {
      return false;
    }
  }

  private static boolean hasCredentials(Profile profile) {
    return CREDENTIAL_SOURCES.stream().anyMatch(profile.properties()::containsKey);
  }

  /** The SDK's whole chain would go on after an expired login, and act as somebody else. */
  private AwsCredentialsProvider of(Profile profile) {
    String name = profile.name();
    ProfileFile files = files();
    List<Profile> chain = chain(files, name);
    requireSourceInShell(chain);
    boolean needsCli = chain.stream().anyMatch(AwsLogin::needsAwsCli);
    AwsCredentialsProvider provider =
        needsCli
            ? ProcessCredentialsProvider.builder()
                .command(List.of("aws", "configure", "export-credentials", "--profile", name))
                .build()
            : ProfileCredentialsProvider.builder().profileFile(files).profileName(name).build();
    return () -> {
      try {
        AwsCredentials credentials = provider.resolveCredentials();
        // The AWS CLI reads the files again at each renewal.
        if (needsCli && !chain.equals(chain(files(), name))) {
          throw new CommandException("the profile has changed, and may now be for another account");
        }
        return credentials;
      } catch (RuntimeException failed) {
        throw new CommandException(
            """
            the AWS profile %1$s%4$s gives no credentials: %2$s
              Log in again, for example with: aws %3$s --profile %1$s\
            """
                .formatted(
                    name,
                    failed.getMessage(),
                    profile.property("login_session").isPresent() ? "login" : "sso login",
                    needsCli ? ", which needs the AWS CLI," : ""),
            failed);
      }
    };
  }

  /** Refuses a role that is assumed with the shell's credentials, if the shell has none. */
  private void requireSourceInShell(List<Profile> chain) {
    String source = chain.getLast().property("credential_source").orElse("");
    if (source.equalsIgnoreCase("Environment") && variable("AWS_ACCESS_KEY_ID").isEmpty()) {
      throw new CommandException(
          """
          the AWS profile %1$s needs AWS_ACCESS_KEY_ID, which is not set, or was removed by --profile
            Assume its role first, and leave out --profile: eval "$(aws configure export-credentials --format env --profile %1$s)"\
          """
              .formatted(chain.getFirst().name()));
    }
  }

  /** A profile, its {@code source_profile}, and so on. */
  private static List<Profile> chain(ProfileFile files, String name) {
    List<Profile> chain = new ArrayList<>();
    Optional<Profile> next = files.profile(name);
    while (next.isPresent() && !chain.contains(next.get())) {
      chain.add(next.get());
      next = next.get().property("source_profile").flatMap(files::profile);
    }
    return chain;
  }

  /** The SDK cannot ask for an MFA code, and prefers another of several sources than the CLI. */
  private static boolean needsAwsCli(Profile profile) {
    Set<String> keys = profile.properties().keySet();
    return keys.containsAll(List.of("role_arn", "mfa_serial"))
        || keys.stream()
                .map(key -> key.startsWith("sso_") ? "sso_account_id" : key)
                .filter(CREDENTIAL_SOURCES::contains)
                .distinct()
                .count()
            > 1;
  }

  /** A web identity, or the role of the container or the instance. */
  private AwsCredentialsProvider ofMachine() {
    ProfileFile none = ProfileFile.aggregator().build();
    AwsCredentialsProvider provider =
        chosen.isEmpty()
            ? DefaultCredentialsProvider.builder().profileFile(none).build()
            : AwsCredentialsProviderChain.of(
                ContainerCredentialsProvider.builder().build(),
                InstanceProfileCredentialsProvider.builder().profileFile(none).build());
    return () -> {
      try {
        return provider.resolveCredentials();
      } catch (SdkException failed) {
        throw new CommandException(
            chosen.isPresent()
                ? "found no AWS credentials in the profile %s or on this machine"
                    .formatted(chosen.get())
                : """
                found no AWS credentials in the shell, in the profile %s or on this machine
                  Set AWS_PROFILE, or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.\
                """
                    .formatted(name().orElse("default")),
            failed);
      }
    };
  }

  private Optional<Profile> profile() {
    String name = name().orElse("default");
    Optional<Profile> profile;
    try {
      profile = files().profile(name);
    } catch (IllegalArgumentException malformed) {
      throw new CommandException(
          "cannot read your AWS profiles: " + malformed.getMessage(), malformed);
    }
    if (profile.isEmpty() && !name.equals("default")) {
      throw new CommandException("there is no AWS profile " + name);
    }
    return profile;
  }

  private Optional<String> name() {
    return chosen.or(() -> variable("AWS_PROFILE")).or(() -> variable("AWS_DEFAULT_PROFILE"));
  }

  /** A copy that never reloads: another login may write the keys of another account. */
  private ProfileFile files() {
    return ProfileFile.aggregator()
        .addFile(file("AWS_SHARED_CREDENTIALS_FILE", "credentials", ProfileFile.Type.CREDENTIALS))
        .addFile(file("AWS_CONFIG_FILE", "config", ProfileFile.Type.CONFIGURATION))
        .build();
  }

  private ProfileFile file(String variable, String name, ProfileFile.Type type) {
    String home = variable("HOME").orElse(System.getProperty("user.home"));
    String path = variable(variable).orElse("~/.aws/" + name);
    Path file = path.startsWith("~/") ? Path.of(home, path.substring(2)) : Path.of(path);
    return Files.isRegularFile(file) && Files.isReadable(file)
        ? ProfileFile.builder().content(file).type(type).build()
        : ProfileFile.aggregator().build();
  }

  Optional<String> variable(String name) {
    return Optional.ofNullable(shell.get(name)).filter(value -> !value.isBlank());
  }
}
