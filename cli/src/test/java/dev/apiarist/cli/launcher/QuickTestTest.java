package dev.apiarist.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs {@code ./apiarist test CLASS} with the real compiler, in a project of two modules. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class QuickTestTest extends LauncherCheckout {
  private static final String MAIN = "functions/src/main";

  /** In place of JUnit, {@code java} prints its arguments and calls {@code AppTest.main}. */
  @BeforeEach
  void createProject() throws IOException {
    Path jdk = Path.of(System.getProperty("java.home"), "bin");
    fakeProgram("jdk/bin/javac", "exec '%s/javac' \"$@\"".formatted(jdk));
    fakeProgram("jdk/bin/javap", "exec '%s/javap' \"$@\"".formatted(jdk));
    fakeProgram(
        "jdk/bin/java",
        "echo \"$*\" >&2; exec '%s/java' \"$3\" \"$4\" dev.apiarist.AppTest".formatted(jdk));
    write("pom.xml", "<module>functions</module>\n<module>local</module>\n");
    write("functions/pom.xml", "");
    write("functions/target/test-classpath", "");
    write("local/target/test-classpath", checkout + "/functions/target/functions-1.jar");
  }

  private void source(String folder, String name, String code) throws IOException {
    write(file(folder, name), "package dev.apiarist; " + code);
  }

  private static String file(String folder, String name) {
    return folder + "/java/dev/apiarist/" + name + ".java";
  }

  private void testPrints(String expression) throws IOException {
    source(
        "local/src/test",
        "AppTest",
        "class AppTest { void main() { IO.println(%s); } }".formatted(expression));
  }

  private Command.Result test() {
    return launch("test", "AppTest");
  }

  @Test
  void compilesOnlyTheFileWhoseContentHasChanged() throws IOException {
    source(MAIN, "Text", "class Text { static String get() { return \"old\"; } }");
    source(MAIN, "Other", "class Other { String text = Text.get(); }");
    testPrints("Text.get()");
    assertThat(test().output()).isEqualTo("old");

    source(MAIN, "Text", "class Text { static String get() { return \"new\"; } }");
    Files.setLastModifiedTime(checkout.resolve(file(MAIN, "Text")), FileTime.fromMillis(0));
    Command.Result changed = test();

    assertThat(changed.output()).isEqualTo("new");
    assertThat(changed.error().lines().filter(line -> line.contains("compiling")))
        .containsExactly("apiarist: compiling 1 of the files in functions/src/main/java");
    assertThat(test().error()).doesNotContain("compiling", "asking Maven");
  }

  @Test
  void givesAChangedConstantToItsUsersInOtherModules() throws IOException {
    source(MAIN, "Limits", "class Limits { static final int MAX = 1; }");
    source(MAIN, "Twice", "class Twice { static final int MAX = 2 * Limits.MAX; }");
    source("functions/src/test", "OwnTest", "class OwnTest {}");
    testPrints("Twice.MAX");
    assertThat(test().output()).isEqualTo("2");

    source(MAIN, "Limits", "class Limits { static final int MAX = 4; }");
    launch("test", "OwnTest");

    assertThat(test().output()).isEqualTo("8");
  }

  @Test
  void choosesANewOverloadThatATypeInheritsWhichTheSourceDoesNotName() throws IOException {
    String object = "String of(Object it) { return \"object\"; }";
    source(MAIN, "Base", "class Base { %s }".formatted(object));
    source(MAIN, "Derived", "class Derived\nextends\nBase {}");
    source(MAIN, "Factory", "class Factory { static Derived get() { return new Derived(); } }");
    testPrints("Factory.get().of(\"\")");
    assertThat(test().output()).isEqualTo("object");

    source(
        MAIN,
        "Base",
        "class Base { %s String of(String it) { return \"text\"; } }".formatted(object));

    assertThat(test().output()).isEqualTo("text");
  }

  @Test
  void failsForASwitchThatLacksANewSubtype() throws IOException {
    source(MAIN, "Step", "sealed interface Step permits Drain {}");
    source(MAIN, "Drain", "record Drain() implements Step {}");
    testPrints("switch ((Step) new Drain()) { case Drain _ -> \"drain\"; }");
    assertThat(test().output()).isEqualTo("drain");

    source(MAIN, "Step", "sealed interface Step permits Drain, Pause {}");
    source(MAIN, "Pause", "record Pause() implements Step {}");

    assertThat(test().error()).contains("does not cover all", "The build failed.");
  }

  @Test
  void failsUntilADeletedSourceIsBack() throws IOException {
    String text = "class Text { static String get() { return \"here\"; } }";
    source(MAIN, "Text", text);
    testPrints("Text.get()");
    test();

    Files.delete(checkout.resolve(file(MAIN, "Text")));

    assertThat(test().error()).contains("cannot find symbol");
    assertThat(test().succeeded()).isFalse();

    source(MAIN, "Text", text);

    assertThat(test().output()).isEqualTo("here");
  }

  @Test
  void takesAFileAMethodAndProperties() throws IOException {
    testPrints("1");

    assertThat(launch("test", file("local/src/test", "AppTest") + "$Inner#works", "-Da=b").error())
        .contains("-Da=b org.junit", "--select-class dev.apiarist.AppTest$Inner", ".*#works");
  }

  @Test
  void failsIfOneOfSeveralNamesSelectsNoTest() throws IOException {
    testPrints("1");
    fakeProgram("jdk/bin/java", "case \"$*\" in *#typo) exit 2;; esac");

    Command.Result result = launch("test", "AppTest#typo", "apptest");

    assertThat(result.succeeded()).isFalse();
    assertThat(result.error()).containsOnlyOnce("has no test").contains("AppTest#typo has no test");
  }

  @Test
  void refusesWhatItCannotRun() throws IOException {
    testPrints("1");

    assertThat(launch("test", "AppTest", "Missing").error()).contains("no test class Missing");
    assertThat(launch("test", "AppTest", "-pl", "local").error()).contains("-pl does not go with");
  }
}
