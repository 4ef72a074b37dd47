package dev.apiarist.cli.release;

import dev.apiarist.cli.run.ScriptWrapper;
import dev.apiarist.settings.PackagedText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A script of Apiarist that runs in a container. Its text is an argument of {@code sh}, so the
 * service needs no file.
 *
 * @param name becomes its {@code $0}, by which later versions recognise it
 */
record InlineScript(String name, String text) {
  static final InlineScript HEALTH = load("health");
  static final InlineScript FIRST_SIGNAL = load("first-signal");

  private static InlineScript load(String name) {
    String text =
        PackagedText.of(InlineScript.class, name + ".sh")
            .lines()
            .filter(it -> !it.stripLeading().startsWith("#"))
            .collect(Collectors.joining("\n"));
    return new InlineScript(ScriptWrapper.nameOf(name), text);
  }

  List<String> command(List<String> arguments) {
    return ScriptWrapper.wrap(name, text, arguments);
  }

  /** Returns the version of this script that a command runs, if it runs one. */
  Optional<InlineScript> versionIn(List<String> command) {
    return ScriptWrapper.textIn(command, name).map(it -> new InlineScript(name, it));
  }
}
