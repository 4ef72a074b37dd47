package dev.apiarist.cli.release;

import dev.apiarist.cli.release.image.ReleaseImage;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.files.StackFile;
import dev.apiarist.cli.stack.files.StackOutline;
import dev.apiarist.cli.stack.files.Variables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Stacks as Docker's client reads them. */
public final class Outlines {
  private Outlines() {}

  /** Returns the stack of examples/shop under a name. Its host is {@code STACK.example.com}. */
  public static StackOutline example(String stack) {
    Map<String, String> variables = new HashMap<>(ReleaseImage.placeholders("IMAGE"));
    variables.putAll(Map.of("STACK", stack, "HOSTS", stack + ".example.com"));
    variables.putAll(Map.of("DATA_ZONE", "eu-west-1a", "AWS_REGION", "eu-west-1"));
    return StackOutline.read(
        List.of(new StackFile("../examples/shop/stack.yml")),
        Variables.read(List.of()).with(variables),
        stack);
  }

  public static StackOutline of(String stack, String yaml) {
    try {
      Path file =
          Files.writeString(Files.createTempFile("stack", ".yml"), "version: '3.8'\n" + yaml);
      try {
        return StackOutline.read(
            List.of(new StackFile(file.toString())), Variables.read(List.of()), stack);
      } finally {
        Files.delete(file);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  public static Spec service(StackOutline stack, String key) {
    return stack.services().stream()
        .filter(it -> it.name().endsWith("_" + key))
        .findFirst()
        .orElseThrow();
  }
}
