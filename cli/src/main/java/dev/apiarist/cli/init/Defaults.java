package dev.apiarist.cli.init;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Suggests answers from a project's folder and the shell. It starts no program. */
record Defaults(Path folder, Map<String, String> shell) {
  String of(Question question) {
    return switch (question) {
      case NAME -> ifValid(question, Optional.of(folderName())).orElse("app");
      case REGION ->
          shell.getOrDefault("AWS_REGION", shell.getOrDefault("AWS_DEFAULT_REGION", "us-east-1"));
      case ARCHITECTURE -> System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
      case PORT -> ifValid(question, exposedPort()).orElse("8080");
      case GITHUB ->
          ifValid(
                  question,
                  first(
                      ".git/config",
                      "\\[remote \"origin\"][^\\[]*?\\surl = (\\S*github\\.com\\S+)"))
              .orElse("none");
      case BRANCH ->
          ifValid(question, first(".git/refs/remotes/origin/HEAD", "origin/(\\S+)"))
              .or(() -> first(".git/HEAD", "heads/(master)$"))
              .orElse("main");
      case SIZE, DOMAIN, ZONE, MAIL, POSTGRES, WORKER -> question.byDefault;
    };
  }

  /** Later ports are usually for debuggers and metrics. */
  private Optional<String> exposedPort() {
    return first("Dockerfile", "(?im)^\\s*EXPOSE\\s+[${]*(\\w+)")
        .map(
            word ->
                first("Dockerfile", "(?im)^\\s*(?:ARG|ENV)\\s+" + word + "[= \"]+(\\d+)")
                    .orElse(word));
  }

  private String folderName() {
    return Objects.toString(folder.toAbsolutePath().normalize().getFileName(), "")
        .toLowerCase(Locale.ROOT)
        .replaceAll("[ _.]+", "-");
  }

  private static Optional<String> ifValid(Question question, Optional<String> found) {
    try {
      return found.map(question::read);
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  private Optional<String> first(String file, String pattern) {
    try {
      String text = Files.readString(folder.resolve(file), StandardCharsets.ISO_8859_1);
      return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).findFirst();
    } catch (IOException missing) {
      return Optional.empty();
    }
  }
}
