package dev.apiarist.cli.init;

import dev.apiarist.cli.access.AwsLogin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Suggests answers from a project's folder, the shell and the AWS profile. It starts no program,
 * and calls nothing.
 */
record Defaults(Path folder, Map<String, String> shell) {
  /** What a repository has before it has an application. */
  private static final Pattern NO_APPLICATION =
      Pattern.compile("(?i)\\..*|(readme|licen[cs]e|copying).*|.*\\.md|cdk\\.out");

  /** Returns nothing if only the user can know the answer. */
  Optional<String> of(Question question) {
    return switch (question) {
      case NAME -> ifValid(question, Optional.of(folderName()));
      case SAMPLE -> sample();
      case REGION -> Optional.of(region());
      case ARCHITECTURE ->
          Optional.of(System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64");
      case PORT ->
          Optional.of(ifValid(question, Dockerfile.exposedPort(read("Dockerfile"))).orElse("8080"));
      case GITHUB -> Optional.of(ifValid(question, origin()).orElse("none"));
      case BRANCH -> Optional.of(branch());
      case MAIL -> Optional.empty();
      case CLUSTER, SIZE, DOMAIN, ZONE, POSTGRES, MIGRATE, WORKER, WORKER_COMMAND, SECRETS, CHECK ->
          Optional.of(question.byDefault);
    };
  }

  private Optional<String> sample() {
    if (Files.exists(folder.resolve("Dockerfile"))) {
      return Optional.of("no");
    }
    return hasApplication() ? Optional.empty() : Optional.of("yes");
  }

  private boolean hasApplication() {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.anyMatch(it -> !NO_APPLICATION.matcher(it.getFileName().toString()).matches());
    } catch (IOException missing) {
      return false;
    }
  }

  private String region() {
    return new AwsLogin(shell, Optional.empty()).knownRegion().orElse("us-east-1");
  }

  private Optional<String> origin() {
    return first(
        ".git/config", "\\[remote \"origin\"][^\\[]*?\\surl = (\\S*github\\S*[:/]\\S+/\\S+)");
  }

  private String branch() {
    return ifValid(Question.BRANCH, first(".git/refs/remotes/origin/HEAD", "origin/(\\S+)"))
        .or(() -> first(".git/HEAD", "heads/(master)$"))
        .orElse("main");
  }

  private String folderName() {
    return Objects.toString(folder.toAbsolutePath().normalize().getFileName(), "");
  }

  private static Optional<String> ifValid(Question question, Optional<String> found) {
    try {
      return found.map(question::read);
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  private Optional<String> first(String file, String pattern) {
    return Pattern.compile(pattern)
        .matcher(read(file))
        .results()
        .map(it -> it.group(1))
        .findFirst();
  }

  /** Returns a file's text, which is empty if the folder has no such file. */
  String read(String file) {
    try {
      return Files.readString(folder.resolve(file), StandardCharsets.ISO_8859_1);
    } catch (IOException missing) {
      return "";
    }
  }
}
