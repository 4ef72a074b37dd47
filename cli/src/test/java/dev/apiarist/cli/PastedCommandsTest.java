package dev.apiarist.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.AwsOptions;
import dev.apiarist.store.Remedies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Parses the commands in the manual and in remedies with the CLI's parser. */
class PastedCommandsTest {
  private static final Path ROOT = Path.of("..");

  /** A command up to the shell's next operator or comment. */
  private static final String COMMAND = "apiarist ((?:\"[^\"\n]*\"|'[^'\n]*'|[^\n`|&;<>#)])+)";

  private static final Pattern IN_BLOCK = Pattern.compile("(?<![\\w./-]|-t )(?:\\./)?" + COMMAND);
  private static final Pattern IN_PROSE = Pattern.compile("`(?:\\./)?" + COMMAND);
  private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w*)\n(.*?)```");
  private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|\\S)+");

  /** In a sentence, arguments are flags, placeholders and the cluster's name. Prose follows. */
  private static final Pattern IN_REMEDY =
      Pattern.compile(
          "\\./apiarist ((?:stack )?[a-z-]+(?: (?:shop\\b|-- \\w+|--?[a-z][a-z-]*|(?<=-c FILE )[a-z]+|[A-Z]+\\b|%[\\d$<]*[sd]))*)");

  /** Texts that speak of a command, and advise nothing. */
  private static final Set<String> MENTIONS =
      Set.of("exec", "run", "stack is", "installs", "itself");

  /** The launcher script parses the arguments of these. */
  private static final Set<String> LAUNCHERS = Set.of("help", "test", "bench");

  @Test
  void acceptsTheCommandsInTheManualsShellBlocks() throws IOException {
    Set<String> commands = new TreeSet<>();
    for (String page : manual()) {
      for (MatchResult block : BLOCK.matcher(page).results().toList()) {
        if (block.group(1).equals("sh")) {
          String lines = block.group(2).replace("\\\n", " ").replaceAll("(?m)(^| )# .*", "");
          commands.addAll(find(IN_BLOCK, lines));
        }
      }
    }

    assertThat(commands).contains("output shop AlarmTopicArn");
    assertThat(errors(commands)).isEmpty();
  }

  /** A sentence may mention a command without its arguments. */
  @Test
  void knowsTheCommandsAndFlagsInTheManualsSentences() throws IOException {
    Set<String> commands = new TreeSet<>();
    for (String page : manual()) {
      commands.addAll(find(IN_PROSE, BLOCK.matcher(page).replaceAll("")));
    }

    assertThat(commands).contains("new-swarm shop");
    assertThat(errors(commands)).filteredOn(it -> !it.contains(": incomplete: ")).isEmpty();
  }

  @Test
  void acceptsTheCommandsInRemedies() throws IOException {
    Set<String> commands = new TreeSet<>();
    for (String module : List.of("functions", "cli", "infra-cdk", "local")) {
      for (String source : read(ROOT.resolve(module + "/src/main/java"), ".java")) {
        commands.addAll(find(IN_REMEDY, Remedies.forCluster("shop", texts(source))));
      }
    }

    commands.removeAll(MENTIONS);

    assertThat(commands).contains("upgrade shop --back", "restore shop --from-survivor");
    assertThat(errors(commands)).isEmpty();
  }

  /** The remedy with {@code snapshot} needs the Docker context, which a name would replace. */
  @Test
  void remediesNameTheClusterInEveryCommandThatTakesIt() {
    List<String> commands =
        Main.commands().getSubcommands().values().stream()
            .map(CommandLine::getCommandSpec)
            .filter(it -> !AwsOptions.of(it).isEmpty() && startsWithCluster(it))
            .map(CommandSpec::name)
            .filter(it -> !it.equals("snapshot"))
            .toList();

    assertThat(Remedies.COMMANDS).containsExactlyInAnyOrderElementsOf(commands);
  }

  private static boolean startsWithCluster(CommandSpec command) {
    return command.positionalParameters().stream()
        .anyMatch(it -> it.index().min() == 0 && it.paramLabel().equals("CLUSTER"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"upgrade", "outputs", "status --wach", "resume shop now"})
  void refusesAWrongCommand(String command) {
    assertThat(error(command)).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"plan shop, shop", "status shop web, shop", "status web, ''", "down, ''"})
  void findsTheClusterThatRemediesName(String line, String cluster) {
    CommandLine commands = Main.commands();
    commands.parseArgs(line.split(" ", -1));

    assertThat(CommandCluster.name(commands)).isEqualTo(cluster);
  }

  /**
   * Drops comments and synopses, joins the pieces of a text, and writes a placeholder for a
   * variable.
   */
  private static String texts(String source) {
    return source
        .replaceAll("\\./apiarist [a-z]+ \\[", "")
        .replaceAll("(?s)/\\*\\*.*?\\*/|(?m:^ *//[^\n]*)", "")
        .replaceAll("\"\\s*\\+\\s*\"", "")
        .replaceAll(" \"\\s*\\+\\s*[\\w.]+(?:\\(\\))?(?:\\s*\\+\\s*\")?", " %s")
        .replaceAll("(apiarist (?!stack|exec)[a-z-]+) %[\\d$<]*s", "$1 shop");
  }

  private static List<String> errors(Set<String> commands) {
    return commands.stream().flatMap(it -> error(it).stream()).toList();
  }

  private static Optional<String> error(String command) {
    String[] words =
        WORD.matcher(command.replaceAll("(?<=--to )%s|%[\\d$<]*d|\\bNUMBER\\b|\\bN\\b", "1"))
            .results()
            .map(it -> it.group().replaceAll("[\"']", ""))
            .toArray(String[]::new);
    if (LAUNCHERS.contains(words[0]) || words[0].equals("COMMAND")) {
      return Optional.empty();
    }
    try {
      Main.commands().setExpandAtFiles(false).parseArgs(words);
      return Optional.empty();
    } catch (MissingParameterException incomplete) {
      return Optional.of(command + ": incomplete: " + incomplete.getMessage());
    } catch (ParameterException wrong) {
      return Optional.of(command + ": " + wrong.getMessage());
    }
  }

  private static List<String> find(Pattern command, String text) {
    return command.matcher(text).results().map(it -> it.group(1).strip()).toList();
  }

  /** Leaves out the generated synopses. */
  private static List<String> manual() throws IOException {
    List<String> pages = new ArrayList<>(read(ROOT.resolve("docs"), ".md"));
    pages.add(Files.readString(ROOT.resolve("README.md")));
    return pages.stream().map(it -> it.split(Pattern.quote(CommandsPage.MARKER), 2)[0]).toList();
  }

  private static List<String> read(Path folder, String ending) throws IOException {
    List<String> texts = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(it -> it.toString().endsWith(ending)).toList()) {
        texts.add(Files.readString(file));
      }
    }
    return texts;
  }
}
