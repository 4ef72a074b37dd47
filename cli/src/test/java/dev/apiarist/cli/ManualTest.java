package dev.apiarist.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.Anchors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the manual with the commands, with {@code compat/}, and with the messages. */
class ManualTest {
  private static final Path ROOT = Path.of("..");
  private static final Path COMMANDS = ROOT.resolve("docs/commands.md");

  /** A path after a slash belongs to another project. */
  private static final Pattern PAGE =
      Pattern.compile("(?<!/)(docs/[a-z0-9/-]+\\.md|CONTRIBUTING\\.md)(?:#([a-z0-9-]+))?");

  private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]*)(?:#([^)]+))?\\)");

  /** A price, a share, a range or a number, but no part of a name such as EC2. */
  private static final Pattern FIGURE =
      Pattern.compile("(?<![\\w.,])\\$?\\d+(?:[.,]\\d+)*(?:%| to \\d+)?");

  @Test
  void hasTheHelpOfEachCommand() throws IOException {
    String page = Files.readString(COMMANDS);
    assertThat(page).containsOnlyOnce(CommandsPage.MARKER);
    String expected =
        page.substring(0, page.indexOf(CommandsPage.MARKER))
            + CommandsPage.MARKER
            + CommandsPage.reference();
    if (Boolean.getBoolean("docs.generate")) {
      Files.writeString(COMMANDS, expected);
    }
    assertThat(COMMANDS).as("Generate the page with -Ddocs.generate=true").hasContent(expected);
  }

  /** A flag must be in its command's section, or in the introduction. */
  @Test
  void namesEachRecordedCommandAndFlag() throws IOException {
    String page = Files.readString(COMMANDS);
    String introduction = page.substring(0, page.indexOf("\n## "));
    List<String> sections = List.of(page.split("\n### "));

    assertThat(Files.readAllLines(ROOT.resolve("compat/commands.txt")))
        .isNotEmpty()
        .filteredOn(
            line -> {
              String command = line.split(" ", 2)[0];
              String word = line.substring(line.lastIndexOf(' ') + 1);
              return !introduction.contains(word + "`")
                  && sections.stream()
                      .noneMatch(it -> it.startsWith(command + "\n") && names(it, word));
            })
        .as("missing from %s", COMMANDS)
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"functions, label", "functions, metric", "deployment, output"})
  void namesEachRecorded(String list, String kind) throws IOException {
    String text = allPages();

    assertThat(Files.readAllLines(ROOT.resolve("compat/" + list + ".txt")))
        .filteredOn(line -> line.startsWith(kind + " "))
        .isNotEmpty()
        .filteredOn(line -> !names(text, "`" + line.substring(kind.length() + 1)))
        .as("on no page of the manual")
        .isEmpty();
  }

  @Test
  void hasThePagesAndHeadingsThatMessagesName() throws IOException {
    List<String> named = new ArrayList<>();
    for (String place :
        List.of(
            "apiarist",
            "apiarist.yaml",
            "stacks",
            "functions/src/main",
            "infra-cdk/src/main",
            "local/src/main",
            "cli/src/main")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(place))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Matcher link = PAGE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
          while (link.find()) {
            named.add(link.group());
            assertResolves(link.group(), file.toString());
          }
        }
      }
    }
    assertThat(named).contains("docs/runbook.md#what-the-doctor-finds");
  }

  @Test
  void statesEachHeadlineFigureInTheSectionThatTheReadmeLinks() throws IOException {
    String headlines = section(ROOT.resolve("README.md"), "limits-and-figures");
    assertThat(figures(headlines)).isNotEmpty();

    for (String item : headlines.split("\n- ", -1)) {
      List<String> sourced = new ArrayList<>();
      Matcher link = LINK.matcher(item);
      while (link.find()) {
        Path page = ROOT.resolve(link.group(1));
        sourced.addAll(
            figures(link.group(2) == null ? Files.readString(page) : section(page, link.group(2))));
      }
      assertThat(figures(item)).as(item).isSubsetOf(sourced);
    }
  }

  @Test
  void linksOnlyToFilesAndHeadingsOfTheRelease() throws IOException {
    Matcher copy =
        Pattern.compile("cp -r \"\\$CHECKOUT\"/\\{(.*)}")
            .matcher(Files.readString(ROOT.resolve("cli/package.sh")));
    assertThat(copy.find()).as("package.sh copies the manual").isTrue();
    List<String> released = List.of((copy.group(1) + ",README.md").split(",", -1));

    try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
      for (Path page : files.filter(it -> it.toString().endsWith(".md")).toList()) {
        Matcher link = LINK.matcher(Files.readString(page));
        while (link.find()) {
          String where = page + " links to " + link.group();
          Path target =
              link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)).normalize();
          assertThat(target).as(where).exists();
          assertThat(released).as(where).contains(ROOT.relativize(target).getName(0).toString());
          if (link.group(2) != null) {
            assertThat(Anchors.in(target)).as(where).contains(link.group(2));
          }
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"README.md", "CHANGELOG.md", "CONTRIBUTING.md"})
  void hasThePagesAndHeadingsThatAFrontPageLinks(String name) throws IOException {
    List<MatchResult> links = LINK.matcher(Files.readString(ROOT.resolve(name))).results().toList();

    assertThat(links).isNotEmpty();
    for (MatchResult link : links) {
      String page = link.group(1).isEmpty() ? name : link.group(1);
      assertResolves(link.group(2) == null ? page : page + "#" + link.group(2), name);
    }
  }

  @Test
  void staysShortEnoughToRead() throws IOException {
    assertThat(Pattern.compile("\\S+").matcher(allPages()).results().count())
        .as("words in the manual. Drop repetition and rare cases, but do not compress sentences")
        .isLessThanOrEqualTo(55_000);
  }

  @ParameterizedTest
  @CsvSource({"docs", "docs/adr"})
  void listsEachPage(String folder) throws IOException {
    String index = Files.readString(ROOT.resolve(folder).resolve("README.md"));

    try (Stream<Path> files = Files.list(ROOT.resolve(folder))) {
      assertThat(files.map(it -> String.valueOf(it.getFileName())))
          .filteredOn(name -> name.endsWith(".md"))
          .filteredOn(name -> !name.equals("README.md") && !index.contains("(" + name + ")"))
          .as("missing from %s/README.md", folder)
          .isEmpty();
    }
  }

  private static String allPages() throws IOException {
    StringBuilder manual = new StringBuilder();
    try (Stream<Path> files = Files.list(ROOT.resolve("docs"))) {
      for (Path page : files.filter(it -> it.toString().endsWith(".md")).toList()) {
        manual.append(Files.readString(page));
      }
    }
    return manual.toString();
  }

  private static void assertResolves(String link, String source) throws IOException {
    String[] parts = link.split("#", 2);
    Path page = ROOT.resolve(parts[0]);
    assertThat(page).as("%s names this page", source).exists();
    if (parts.length == 2) {
      assertThat(Anchors.in(page)).as("%s names %s", source, link).contains(parts[1]);
    }
  }

  private static List<String> figures(String text) {
    String prose = text.replaceAll("`[^`]*`|]\\([^)]*\\)", " ");
    return FIGURE.matcher(prose).results().map(MatchResult::group).toList();
  }

  /** Returns the text from a heading to the next heading. */
  private static String section(Path page, String anchor) throws IOException {
    assertThat(Anchors.in(page)).as("the headings of %s", page).contains(anchor);
    return Files.readAllLines(page).stream()
        .dropWhile(line -> !(line.startsWith("#") && Anchors.of(line).equals(anchor)))
        .skip(1)
        .takeWhile(line -> !line.startsWith("#"))
        .collect(Collectors.joining("\n"));
  }

  /** The start of a longer name does not count. */
  private static boolean names(String text, String name) {
    return Pattern.compile(Pattern.quote(name) + "(?![\\w-])").matcher(text).find();
  }
}
