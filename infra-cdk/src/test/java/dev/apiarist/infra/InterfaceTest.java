package dev.apiarist.infra;

import static java.lang.reflect.Modifier.isProtected;
import static java.lang.reflect.Modifier.isPublic;
import static java.lang.reflect.Modifier.isStatic;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.RecordedInterface;
import dev.apiarist.SavedFormats;
import dev.apiarist.infra.stack.Stacks;
import dev.apiarist.json.Json;
import dev.apiarist.settings.Section;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists what CDK apps compile against: this module's public classes, and the types they name. */
@Tag("slow")
class InterfaceTest {
  private static final Path CLASSES = RecordedInterface.classesBeside(ApiaristApp.class);
  private static final Pattern OUR_TYPE = Pattern.compile("dev\\.apiarist\\.[\\w.$]+");

  @Test
  void keepsEveryPublicSignature() throws IOException, ClassNotFoundException {
    Set<String> found = new TreeSet<>();
    Set<String> own = ownClasses();
    for (String name : own) {
      found.addAll(signatures(Class.forName(name, false, getClass().getClassLoader())));
    }
    Set<String> named = new TreeSet<>();
    OUR_TYPE.matcher(String.join(" ", found)).results().map(MatchResult::group).forEach(named::add);
    named.removeAll(own);
    // An app cannot use the methods that take a section, because it has no parsed file.
    named.remove(Section.class.getName());
    for (String name : named) {
      found.addAll(signatures(Class.forName(name)));
    }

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

  private static Set<String> ownClasses() throws IOException {
    Set<String> names = new TreeSet<>();
    try (Stream<Path> files = Files.walk(CLASSES)) {
      files
          .map(file -> CLASSES.relativize(file).toString())
          .filter(file -> file.endsWith(".class"))
          .forEach(file -> names.add(file.replace(".class", "").replace('/', '.')));
    }
    return names;
  }

  private static List<String> signatures(Class<?> type) {
    List<String> lines = new ArrayList<>();
    if (!isVisible(type)) {
      return lines;
    }
    lines.add(type.getName());
    if (type.getSuperclass() != null && !type.getSuperclass().getName().startsWith("java.")) {
      lines.add(type.getName() + ": extends " + type.getSuperclass().getName());
    }
    Stream.<Member[]>of(type.getDeclaredConstructors(), type.getMethods(), type.getFields())
        .flatMap(Stream::of)
        .filter(member -> member.getDeclaringClass().getName().startsWith("dev.apiarist."))
        .filter(member -> isPublic(member.getModifiers()) || isProtected(member.getModifiers()))
        .filter(member -> !member.isSynthetic())
        .filter(member -> !Set.of("equals", "hashCode", "toString").contains(member.getName()))
        .forEach(member -> lines.add(type.getName() + ": " + signature(member)));
    return lines;
  }

  private static boolean isVisible(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return isPublic(type.getModifiers()) && (outer == null || isVisible(outer));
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
          case Field field -> field.getGenericType().getTypeName() + " " + field.getName();
          default -> throw new IllegalArgumentException(member.toString());
        };
  }

  private static String list(Type[] types) {
    return "(" + String.join(", ", Stream.of(types).map(Type::getTypeName).toList()) + ")";
  }
}
