package dev.apiarist.infra.config;

import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.constructor.StandardConstructor;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;

/** Parses YAML, and reports a syntax error with its line. */
public final class YamlSyntax {
  private static final String NO_BREAK_SPACE = "\u00a0";
  private static final Pattern JSON_START = Pattern.compile("\\A\\s*+\\{");

  private YamlSyntax() {}

  /**
   * Returns the maps, lists, texts, numbers and booleans of a document that a program has written.
   *
   * @throws ConfigException if it is not YAML
   */
  public static @Nullable Object load(String name, String yaml) {
    return new StandardConstructor(settings(name)).constructSingleDocument(compose(name, yaml));
  }

  /** Returns the document; empty if the text has none. */
  static Optional<Node> compose(String file, String yaml) {
    try {
      // JSON allows tabs before its first brace, and the parser does not.
      String text = JSON_START.matcher(yaml).replaceFirst(it -> it.group().replace('\t', ' '));
      return new Compose(settings(file)).composeString(text);
    } catch (MarkedYamlEngineException malformed) {
      int line = malformed.getProblemMark().map(Mark::getLine).orElse(0) + 1;
      // The parser's whole message quotes the lines, which may have a password.
      String problem =
          malformed
                  .getContextMark()
                  .map(
                      it -> "%s from line %d, ".formatted(malformed.getContext(), it.getLine() + 1))
                  .orElse("")
              + malformed.getProblem();
      String invisible =
          yaml.contains(NO_BREAK_SPACE)
              ? ". Line %d has a no-break space, which YAML does not take for a space"
                  .formatted(lineOf(NO_BREAK_SPACE, yaml))
              : "";
      throw notYaml(file + ":" + line, problem + invisible, malformed);
    } catch (ReaderException malformed) {
      String character = Character.toString(malformed.getCodePoint());
      throw notYaml(
          file + ":" + lineOf(character, yaml), "remove the character " + character, malformed);
    } catch (YamlEngineException malformed) {
      throw notYaml(file, String.valueOf(malformed.getMessage()), malformed);
    } catch (StackOverflowError tooDeep) {
      throw new ConfigException(file + ": has too many levels", tooDeep);
    }
  }

  /** {@link InputFile} limits the size, and {@link YamlFile} limits what aliases expand to. */
  private static LoadSettings settings(String file) {
    return LoadSettings.builder()
        .setLabel(file)
        .setCodePointLimit(Integer.MAX_VALUE)
        .setMaxAliasesForCollections(Integer.MAX_VALUE)
        .build();
  }

  private static long lineOf(String character, String yaml) {
    return yaml.substring(0, yaml.indexOf(character) + 1).lines().count();
  }

  private static ConfigException notYaml(String place, String problem, Exception cause) {
    return new ConfigException(place + ": is not YAML: " + problem, cause);
  }
}
