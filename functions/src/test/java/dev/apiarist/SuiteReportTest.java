package dev.apiarist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class SuiteReportTest {
  @TempDir Path folder;

  @Test
  void hasARowForEachResultAndOnlyFailuresInFull() throws IOException {
    assertThat(rowsOf(Mixed.class))
        .containsExactlyInAnyOrder(
            "passed Mixed$Inner#isOne",
            "failed Mixed$Inner#isOne",
            "skipped Mixed#aborts no browser",
            "skipped Mixed#isOff not today",
            "class Mixed",
            "end");
    assertThat(folder.resolve("module.failures"))
        .content()
        .containsOnlyOnce("FAILED")
        .contains("./apiarist test '" + Mixed.class.getName() + "$Inner#isOne'", "but was: 2");
  }

  @Test
  void countsAClassThatCannotStartAsFailed() throws IOException {
    assertThat(rowsOf(BrokenStart.class))
        .containsExactly("failed BrokenStart", "class BrokenStart", "end");
  }

  private List<String> rowsOf(Class<?> example) throws IOException {
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .enableImplicitConfigurationParameters(false)
                .selectors(selectClass(example))
                .build(),
            new SuiteReport(Optional.of(folder.resolve("module").toString())));
    return Files.readAllLines(folder.resolve("module.tsv")).stream()
        .map(it -> it.replace(getClass().getName() + "$", "").replaceAll("\t(\\d+\t)?", " "))
        .map(String::strip)
        .toList();
  }

  static class Mixed {
    @Test
    void aborts() {
      abort("no\nbrowser");
    }

    @Test
    @Disabled("not today")
    void isOff() {}

    @Nested
    class Inner {
      @ParameterizedTest
      @ValueSource(ints = {1, 2})
      void isOne(int number) {
        assertThat(number).isOne();
      }
    }
  }

  static class BrokenStart {
    @BeforeAll
    static void start() {
      fail("no cloud");
    }

    @Test
    void neverRuns() {}
  }
}
