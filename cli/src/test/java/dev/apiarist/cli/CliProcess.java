package dev.apiarist.cli;

import static java.util.stream.Collectors.joining;

import dev.apiarist.program.ShellWord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The CLI in a JVM of its own, with the tests' classes. Unlike the launcher, it builds nothing. */
public final class CliProcess {
  private CliProcess() {}

  /** Returns a new list, to which the caller may add arguments. */
  public static List<String> command(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.add("--enable-native-access=ALL-UNNAMED");
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of(arguments));
    return command;
  }

  /** Returns the last line of a script that passes its arguments to the CLI. */
  public static String scriptLine() {
    return command().stream().map(ShellWord::quote).collect(joining(" ", "exec ", " \"$@\""));
  }
}
