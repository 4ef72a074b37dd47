package dev.apiarist.cli.release.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.init.DockerIgnore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files with variables, and so perhaps with secrets, that a build would read. */
public final class EnvFiles {
  /** Such as {@code .env.local} and {@code production.env}. */
  private static final Pattern VARIANT =
      Pattern.compile(
          "(?i)(?!.*(example|sample|template|dist)(?![a-z]))(\\.env[._-].+|.+\\.env|\\.envrc)");

  /** Their files are other people's. */
  private static final Set<String> PACKAGES = Set.of(".git", "node_modules", "vendor", ".venv");

  private static final Pattern COPY = Pattern.compile("(?i)\\s*(?:COPY|ADD)\\s+(.*)");
  private static final Pattern MOUNT = Pattern.compile("--mount=(\\S+)");

  private final Path context;
  private final Path ignoreFile;
  private final DockerIgnore ignore;
  private final List<String> sources = new ArrayList<>();

  private EnvFiles(Path context, Path dockerfile) throws IOException {
    this.context = context;
    Path own = Path.of(dockerfile + DockerIgnore.PATH);
    ignoreFile = Files.isRegularFile(own) ? own : context.resolve(DockerIgnore.PATH);
    ignore = new DockerIgnore(Files.isRegularFile(ignoreFile) ? read(ignoreFile) : "");
    read(dockerfile)
        .replaceAll("(?m)^[ \\t]*#.*\\R?", "")
        .replaceAll("\\\\[ \\t]*\\R", " ")
        .lines()
        .forEach(this::addSources);
  }

  /**
   * Refuses a build that would copy such a file, unless {@code .dockerignore} asks for it. Leaving
   * the file out unasked could break an application that needs it.
   */
  public static void requireNoneIn(Path context, Path dockerfile) {
    try {
      new EnvFiles(context.toRealPath(), dockerfile).requireNone();
    } catch (IOException unreadable) {
      throw new CommandException("cannot read the build's context: " + unreadable, unreadable);
    }
  }

  private static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), UTF_8);
  }

  /** Notes what an instruction reads from the context. A mount reads all of it by default. */
  private void addSources(String instruction) {
    Matcher copy = COPY.matcher(instruction);
    if (copy.matches() && !instruction.contains("--from=")) {
      List<String> words =
          Stream.of(copy.group(1).split("[\\s\",]+", -1))
              .filter(it -> !it.matches("--.*|[\\[\\]]?"))
              .toList();
      sources.addAll(words.subList(0, Math.max(0, words.size() - 1)));
    }
    MOUNT
        .matcher(instruction)
        .results()
        .map(it -> it.group(1))
        .filter(it -> !it.matches(".*\\b(from=|type=(cache|tmpfs|secret|ssh)).*"))
        .map(it -> it.replaceFirst("^(?:.*\\b(?:source|src)=([^,]*))?.*", "$1"))
        .forEach(sources::add);
  }

  private void requireNone() {
    List<String> found = new ArrayList<>();
    find(Path.of(""), found);
    if (!found.isEmpty()) {
      throw new CommandException(
          "the build would copy files that often have secrets. Add these lines to %s:\n    %s\n  If the image needs a file, and everybody who can pull it may read that file, write !%s instead"
              .formatted(ignoreFile, String.join("\n    ", found), found.getFirst()));
    }
  }

  /** Docker cannot copy a folder that the user cannot list either. */
  private void find(Path folder, List<String> found) {
    String[] names = context.resolve(folder).toFile().list();
    for (String name : Stream.ofNullable(names).flatMap(Arrays::stream).sorted().toList()) {
      Path path = folder.resolve(name);
      if (Files.isDirectory(context.resolve(path), LinkOption.NOFOLLOW_LINKS)) {
        if (!PACKAGES.contains(name) && !ignore.excludesAllOf(path)) {
          find(path, found);
        }
      } else if ((name.equals(".env")
              || VARIANT.matcher(name).matches()
              || path.startsWith(".envs"))
          && isAtRisk(path)) {
        found.add(path.toString());
      }
    }
  }

  /** A variant that is committed, such as {@code .env.test}, is a part of the application. */
  private boolean isAtRisk(Path file) {
    return context.resolve(file).toFile().length() > 0
        && !ignore.excludes(file)
        && !ignore.asksFor(file)
        && sources.stream().anyMatch(it -> mayInclude(it, file))
        && (file.endsWith(".env")
            || Git.ask(context, "ls-files", "--error-unmatch", "--", file.toString()).isEmpty());
  }

  /** A source with a variable can be anything, and so can a link. */
  private boolean mayInclude(String source, Path file) {
    String plain = source.replaceAll("(?<=/)(\\./)+|/\\.$", "");
    return source.matches("[./]*|.*\\$.*")
        || Files.isSymbolicLink(context.resolve(plain.replaceFirst("^/+", "")))
        || DockerIgnore.matches(plain, file);
  }
}
