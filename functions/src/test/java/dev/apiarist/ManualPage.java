package dev.apiarist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** A page of the manual, whose examples a test runs. */
public record ManualPage(String name) {
  /** Returns the block of code that begins with a comment with this file's name. */
  public String file(String file) throws IOException {
    return find("\\w+\n((?:#|--) " + Pattern.quote(file) + "\n.*?)", file);
  }

  public String firstBlock(String language) throws IOException {
    return find(language + "\n(.*?)", language);
  }

  private String find(String block, String what) throws IOException {
    return Pattern.compile("(?s)```" + block + "```")
        .matcher(Files.readString(Path.of("../docs", name)))
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " has no " + what))
        .group(1);
  }
}
