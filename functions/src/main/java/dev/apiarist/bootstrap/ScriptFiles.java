package dev.apiarist.bootstrap;

import dev.apiarist.settings.PackagedText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The scripts that run on nodes. A node gets each script as one text, with all that it sources. */
public final class ScriptFiles {
  private static final Pattern SOURCE = Pattern.compile("(?m)^\\. \\./(\\S+)\n");

  /** The comments at the top of a file. */
  private static final Pattern HEADER = Pattern.compile("\\A(#.*\n)+\n?");

  private ScriptFiles() {}

  /** Returns a script. Each line such as {@code . ./lib.sh} is replaced with that file. */
  public static String read(String name) {
    return SOURCE
        .matcher(PackagedText.of(ScriptFiles.class, name))
        .replaceAll(
            line -> Matcher.quoteReplacement(HEADER.matcher(read(line.group(1))).replaceFirst("")));
  }
}
