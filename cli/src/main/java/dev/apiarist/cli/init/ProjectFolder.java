package dev.apiarist.cli.init;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the files that a project's folder has already. A missing file is like an empty one. */
record ProjectFolder(Path path) {
  boolean has(String file) {
    return Files.exists(path.resolve(file));
  }

  String read(String file) {
    try {
      return Files.readString(path.resolve(file), StandardCharsets.ISO_8859_1);
    } catch (IOException missing) {
      return "";
    }
  }

  /** Returns the lines of all these files, without those that are only a comment. */
  String readCode(List<String> files) {
    return files.stream()
        .map(this::read)
        .collect(Collectors.joining("\n"))
        .replaceAll("(?s)<!--.*?-->", "")
        .replaceAll("(?m)^\\h*(#|//).*", "");
  }

  /** Returns the first group of a pattern's first match in a file. */
  Optional<String> first(String file, String pattern) {
    return Pattern.compile(pattern)
        .matcher(readCode(List.of(file)))
        .results()
        .map(it -> it.group(1))
        .findFirst();
  }

  Dockerfile dockerfile() {
    return Dockerfile.parse(read("Dockerfile"));
  }
}
