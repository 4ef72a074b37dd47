package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.infra.config.InputFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads lines such as {@code NAME=value}, with quotes and comments, as Compose does. */
final class EnvFile {
  private static final Pattern ENTRY =
      Pattern.compile(
          """
          [\\ \\t]*+
          (?: (?:export[\\ \\t]+)? (?<name>[\\w.\\[\\]-]+) [\\ \\t]*
            (?: = (?: [\\ \\t]* '(?<single>[^']*+)'
                    | [\\ \\t]* "(?<double>(?:[^"\\\\]++|\\\\[\\s\\S])*+)"
                    | (?![\\ \\t]*['"]) (?<plain>.*+) ) )? )?
          [\\ \\t]* (?:\\#.*)? (?:\\n|\\z)
          """,
          Pattern.COMMENTS | Pattern.UNIX_LINES);
  private static final Pattern ESCAPE = Pattern.compile("\\\\[nrt\"\\\\$]");

  /**
   * One variable of a file.
   *
   * @param place its file and line
   * @param source its text in the file
   * @param template its value for {@link Interpolation}; empty if the line has only a name
   * @param unexpanded its value with each $ as it is written
   */
  record Entry(
      String place, String name, String source, Optional<String> template, String unexpanded) {
    Entry withoutExpansion() {
      return new Entry(place, name, source, template.map(_ -> escape(unexpanded)), unexpanded);
    }
  }

  private EnvFile() {}

  static List<Entry> read(Path file) {
    String text = InputFile.ENVIRONMENT_FILE.text(file).replace("\r\n", "\n");
    List<Entry> entries = new ArrayList<>();
    Matcher entry = ENTRY.matcher(text);
    long line = 1;
    for (int at = 0; at < text.length(); at = entry.end()) {
      String place = file + ", line " + line;
      if (!entry.region(at, text.length()).lookingAt() || entry.group().contains("\0")) {
        // The line may have a password, so it is not shown.
        throw new CommandException(
            place + ": expected NAME=VALUE, with any quotes around the whole value");
      }
      if (entry.group("name") != null) {
        entries.add(entry(place, entry));
      }
      line += entry.group().chars().filter(it -> it == '\n').count();
    }
    return entries;
  }

  private static Entry entry(String place, Matcher entry) {
    String name = entry.group("name");
    String source = entry.group().stripLeading().replaceFirst("\n\\z", "");
    String single = entry.group("single");
    if (single != null) {
      return new Entry(place, name, source, Optional.of(escape(single)), single);
    }
    String quoted = entry.group("double");
    if (quoted != null) {
      return new Entry(
          place, name, source, Optional.of(unescape(quoted, "$$")), unescape(quoted, "$"));
    }
    Optional<String> plain =
        Optional.ofNullable(entry.group("plain"))
            .map(it -> it.stripLeading().replaceFirst(" #.*", "").trim());
    return new Entry(place, name, source, plain, plain.orElse(""));
  }

  private static String escape(String value) {
    return value.replace("$", "$$");
  }

  private static String unescape(String value, String dollar) {
    return ESCAPE
        .matcher(value)
        .replaceAll(
            it -> Matcher.quoteReplacement(it.group().replace("\\$", dollar).translateEscapes()));
  }
}
