package dev.apiarist.local;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The local cloud is a library, and dependencies between its packages point downwards. */
@Tag("slow")
class ArchitectureTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("dev.apiarist.local");

  @Test
  void packagesHaveNoCycles() {
    slices().matching("dev.apiarist.local.(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void hasNoCommands() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("picocli..", "dev.apiarist.cli..")
        .check(CLASSES);
  }

  @Test
  void servicesKnowNeitherEnginesNorCheckouts() {
    String[] machine = {"dev.apiarist.local.engine", "dev.apiarist.local.checkout"};
    noClasses()
        .that()
        .resideOutsideOfPackages(machine)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(machine)
        .check(CLASSES);
  }
}
