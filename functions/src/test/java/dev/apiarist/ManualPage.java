package dev.apiarist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** A page of the manual, whose examples a test runs. */
public record ManualPage(String name) {
  /** Returns the block of code that begins with a comment with this file's name. */
  public String file(String file) throws IOException {
    return Pattern.compile("(?s)```\\w+\n(# " + Pattern.quote(file) + "\n.*?)```")
        .matcher(Files.readString(Path.of("../docs", name)))
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " has no " + file))
        .group(1);
  }
}
