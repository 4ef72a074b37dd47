package dev.apiarist.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Dependencies between the folders point downwards, and a command is nobody's library. */
@Tag("slow")
class ArchitectureTest {
  private static final String ACCESS = "dev.apiarist.cli.access";

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("dev.apiarist.cli");

  @Test
  void foldersHaveNoCycles() {
    slices().matching("dev.apiarist.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void accessUsesNoOtherFolder() {
    noClasses()
        .that()
        .resideInAPackage(ACCESS)
        .should()
        .dependOnClassesThat(
            resideInAPackage("dev.apiarist.cli..").and(resideOutsideOfPackage(ACCESS)))
        .check(CLASSES);
  }

  /** The demo runs {@code upgrade} as a user does. */
  @Test
  void onlyMainUsesCommands() {
    assertThat(
            CLASSES.stream()
                .filter(type -> type.isAssignableTo(Callable.class))
                .flatMap(command -> command.getDirectDependenciesToSelf().stream())
                .map(use -> file(use.getOriginClass()) + " uses " + file(use.getTargetClass()))
                .filter(use -> !use.matches("Main uses .*|(\\w+) uses \\1"))
                .distinct())
        .containsExactly("DemoActions uses UpgradeCommand");
  }

  private static String file(JavaClass type) {
    return type.getEnclosingClass().map(ArchitectureTest::file).orElse(type.getSimpleName());
  }
}
