package dev.apiarist.infra;

import static java.lang.reflect.Modifier.isPublic;
import static java.lang.reflect.Modifier.isStatic;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.RecordedInterface;
import dev.apiarist.SavedFormats;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.infra.stack.Stacks;
import dev.apiarist.infra.stack.Swarm;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists what CDK apps compile against, and what the app and its template must keep. */
@Tag("slow")
class InterfaceTest {
  @Test
  void keepsTheSignaturesOfTheDocumentedClasses() throws IOException {
    List<String> found =
        Stream.of(Swarm.class, ConfigReader.class).flatMap(InterfaceTest::signatures).toList();

    assertThat(found).contains("dev.apiarist.infra.stack.Swarm: java.lang.String webhookUrl()");
    RecordedInterface.check("java", found);
  }

  /** {@code ./apiarist synth} passes them on, and so does a {@code cdk.json}. */
  @Test
  void keepsTheOptionsOfTheApp() throws IOException {
    for (String option : Files.readAllLines(Path.of("..", "compat", "app-options.txt"))) {
      assertThat(Options.parse(List.of(option, "given"), Map.of()).toString()).contains("given");
    }
  }

  /** In an update and in its rollback, the code of one version gets the properties of the other. */
  @Test
  void keepsThePropertiesOfTheTemplatesCustomResources(@TempDir Path assemblies)
      throws IOException {
    Object template = Json.parse(StandardTemplate.write(Stacks.artifact(), assemblies));

    for (SavedFormats version :
        List.of(SavedFormats.V4, SavedFormats.V5, SavedFormats.V6, SavedFormats.V7)) {
      Json.objectAt(version.json("template-custom-resources.json"))
          .forEach(
              (id, saved) ->
                  assertThat(Json.objectAt(template, "Resources", id, "Properties").keySet())
                      .as(id)
                      .containsAll(Json.objectAt(saved).keySet()));
    }
  }

  private static Stream<String> signatures(Class<?> type) {
    return Stream.<Member[]>of(type.getConstructors(), type.getDeclaredMethods())
        .flatMap(Stream::of)
        .filter(member -> isPublic(member.getModifiers()))
        .map(member -> type.getName() + ": " + signature(member));
  }

  private static String signature(Member member) {
    String prefix = isStatic(member.getModifiers()) ? "static " : "";
    return prefix
        + switch (member) {
          case Constructor<?> constructor -> "new" + list(constructor.getGenericParameterTypes());
          case Method method ->
              method.getGenericReturnType().getTypeName()
                  + " "
                  + method.getName()
                  + list(method.getGenericParameterTypes());
          default -> throw new IllegalArgumentException(member.toString());
        };
  }

  private static String list(Type[] types) {
    return "(" + String.join(", ", Stream.of(types).map(Type::getTypeName).toList()) + ")";
  }
}
