package dev.apiarist.cli;

import java.util.regex.Pattern;
import picocli.CommandLine;

/** Advises the command {@code apiarist} in a folder that has no {@code ./apiarist}. */
final class InstalledName {
  private static final Pattern IN_ADVICE = Pattern.compile("(?<![\\w./])\\./(?=apiarist )");

  private InstalledName() {}

  /** The launcher sets the variable. */
  static boolean isWanted() {
    return System.getenv("APIARIST_ON_PATH") != null;
  }

  static String shorten(String message) {
    return IN_ADVICE.matcher(message).replaceAll("");
  }

  static void useInHelpOf(CommandLine command) {
    command.getHelpSectionMap().replaceAll((_, section) -> help -> shorten(section.render(help)));
    command.getSubcommands().values().forEach(InstalledName::useInHelpOf);
  }
}
