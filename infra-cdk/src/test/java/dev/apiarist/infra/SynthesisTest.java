package dev.apiarist.infra;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.RecordedInterface;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SynthesisTest {
  /** Comparing two templates would miss a difference whenever both JVMs choose the same order. */
  @Test
  void writesTheSameTemplateInEveryJvm() throws IOException {
    try (Stream<Path> files = Files.walk(RecordedInterface.classesBeside(ApiaristApp.class))) {
      List<String> unordered =
          files
              .filter(file -> file.toString().endsWith(".class"))
              .map(SynthesisTest::parse)
              .flatMap(type -> type.methods().stream())
              // Constants are tables for lookups.
              .filter(method -> !method.methodName().equalsString("<clinit>"))
              .flatMap(SynthesisTest::unorderedCollections)
              .toList();
      assertThat(unordered).as("use a LinkedHashMap or a List").isEmpty();
    }
  }

  private static Stream<String> unorderedCollections(MethodModel method) {
    return method.code().stream()
        .flatMap(code -> code.elementStream())
        .filter(element -> element instanceof InvokeInstruction call && isUnordered(call))
        .map(call -> method.parent().orElseThrow().thisClass().asInternalName() + ": " + call);
  }

  /** Java gives these collections another order in each JVM, if they have more than one element. */
  private static boolean isUnordered(InvokeInstruction call) {
    int parameters = call.typeSymbol().parameterCount();
    return switch (call.owner().asInternalName() + "." + call.name()) {
      case "java/util/Map.of" -> parameters > 2;
      case "java/util/Set.of" -> parameters > 1 || call.type().stringValue().contains("[");
      case "java/util/Map.ofEntries",
          "java/util/Map.copyOf",
          "java/util/Set.copyOf",
          "java/util/stream/Collectors.toUnmodifiableMap",
          "java/util/stream/Collectors.toUnmodifiableSet" ->
          true;
      default -> false;
    };
  }

  private static ClassModel parse(Path file) {
    try {
      return ClassFile.of().parse(file);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
