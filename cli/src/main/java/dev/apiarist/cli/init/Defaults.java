package dev.apiarist.cli.init;

import dev.apiarist.cli.access.AwsLogin;
import dev.apiarist.cli.release.settings.ReleaseSettings;
import java.io.IOException;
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
record Defaults(ProjectFolder folder, Map<String, String> shell) {
  /** What a repository has before it has an application. */
  private static final Pattern NO_APPLICATION =
      Pattern.compile("(?i)\\..*|(readme|licen[cs]e|copying).*|.*\\.md|cdk\\.out");

  /** Returns the project for some answers. A sample takes the place of the folder's application. */
  Project project(Map<Question, String> answers) {
    boolean isSample = !answers.getOrDefault(Question.SAMPLE, "").isEmpty();
    return new Project(answers, isSample ? Application.SAMPLE : Application.in(folder));
  }

  /**
   * Returns nothing if only the user can know the answer.
   *
   * @param soFar has the earlier answers
   */
  Optional<String> of(Question question, Project soFar) {
    Application application = soFar.application();
    return switch (question) {
      case NAME -> ifValid(question, Optional.of(folderName()));
      case SAMPLE -> sample();
      case REGION -> Optional.of(region());
      case ARCHITECTURE -> Optional.of(soFar.has(Question.NEW_ACCOUNT) ? "amd64" : architecture());
      case PORT ->
          Optional.of(
              ifValid(question, folder.dockerfile().exposedPort())
                  .orElse(application.isWordPress() ? "80" : "8080"));
      case POSTGRES -> Optional.of(application.needsMariaDb() ? "no" : "yes");
      case MARIADB ->
          Optional.of(application.needsMariaDb() && !soFar.has(Question.POSTGRES) ? "yes" : "no");
      case UPLOADS -> Optional.of(application.isWordPress() ? WordPress.UPLOADS : "none");
      case HEALTH ->
          Optional.of(
              ifValid(question, application.healthPage()).orElse(ReleaseSettings.ANY_ANSWER));
      case GITHUB -> Optional.of(ifValid(question, origin()).orElse("none"));
      case BRANCH -> Optional.of(branch());
      case MAIL -> Optional.empty();
      case CLUSTER,
          SIZE,
          NEW_ACCOUNT,
          DOMAIN,
          ZONE,
          MIGRATE,
          WORKER,
          WORKER_COMMAND,
          SECRETS,
          CHECK ->
          Optional.of(question.byDefault);
    };
  }

  private Optional<String> sample() {
    if (folder.has("Dockerfile")) {
      return Optional.of("no");
    }
    return hasApplication() ? Optional.empty() : Optional.of("yes");
  }

  private boolean hasApplication() {
    try (Stream<Path> entries = Files.list(folder.path())) {
      return entries.anyMatch(it -> !NO_APPLICATION.matcher(it.getFileName().toString()).matches());
    } catch (IOException missing) {
      return false;
    }
  }

  private static String architecture() {
    return System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
  }

  private String region() {
    return new AwsLogin(shell, Optional.empty()).knownRegion().orElse("us-east-1");
  }

  private Optional<String> origin() {
    return folder.first(
        ".git/config", "\\[remote \"origin\"][^\\[]*?\\surl = (\\S*github\\S*[:/]\\S+/\\S+)");
  }

  private String branch() {
    return ifValid(Question.BRANCH, folder.first(".git/refs/remotes/origin/HEAD", "origin/(\\S+)"))
        .or(() -> folder.first(".git/HEAD", "heads/(master)$"))
        .orElse("main");
  }

  private String folderName() {
    return Objects.toString(folder.path().toAbsolutePath().normalize().getFileName(), "");
  }

  private static Optional<String> ifValid(Question question, Optional<String> found) {
    try {
      return found.map(question::read);
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }
}
