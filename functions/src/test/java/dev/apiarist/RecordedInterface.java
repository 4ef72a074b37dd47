package dev.apiarist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.StringEntry;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Compares what users can write against with the lists in {@code compat/}. A line there changes
 * only together with an upgrade step.
 */
public final class RecordedInterface {
  private static final Path FOLDER = Path.of("..", "compat");

  private RecordedInterface() {}

  /** The folder with the classes of a type's module. Maven and {@code ./apiarist} each have one. */
  public static Path classesBeside(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  static List<ClassModel> classes(Class<?> beside) throws IOException {
    Path place = classesBeside(beside);
    if (Files.isDirectory(place)) {
      return classesIn(place);
    }
    // With Maven, a test gets the other modules as jars.
    try (FileSystem jar = FileSystems.newFileSystem(place)) {
      return classesIn(jar.getPath("/dev/apiarist"));
    }
  }

  private static List<ClassModel> classesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".class"))
          .map(
              file -> {
                try {
                  return ClassFile.of().parse(file);
                } catch (IOException unreadable) {
                  throw new UncheckedIOException(unreadable);
                }
              })
          .toList();
    }
  }

  /** Returns the texts in the classes of a type's module that match a pattern. */
  public static List<String> constants(Class<?> beside, Pattern pattern) throws IOException {
    return classes(beside).stream()
        .flatMap(type -> StreamSupport.stream(type.constantPool().spliterator(), false))
        .filter(entry -> entry instanceof StringEntry)
        .map(entry -> ((StringEntry) entry).stringValue())
        .filter(pattern.asMatchPredicate())
        .toList();
  }

  /**
   * Fails if a recorded line has disappeared, or if a new one is not recorded yet.
   *
   * @param name the list's name without {@code .txt}
   * @param present one line for each thing that users can write against
   */
  public static void check(String name, Collection<String> present) throws IOException {
    Path file = FOLDER.resolve(name + ".txt");
    TreeSet<String> recorded = new TreeSet<>();
    if (Files.exists(file)) {
      recorded.addAll(Files.readAllLines(file));
    }
    assertThat(recorded)
        .as("%s lists what users rely on. Remove a line only together with its upgrade step", file)
        .allMatch(present::contains);
    if (Boolean.getBoolean("compat.record") && recorded.addAll(present)) {
      Files.write(file, recorded);
    }
    assertThat(present)
        .as("Users will rely on new lines. Record them with -Dcompat.record=true")
        .allMatch(recorded::contains);
  }
}
