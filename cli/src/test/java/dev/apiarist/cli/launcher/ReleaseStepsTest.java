package dev.apiarist.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the version of a checkout, and the steps of the release workflow. */
@Tag("slow")
class ReleaseStepsTest extends LauncherCheckout {
  private static final String COMMIT =
      "git init -q; git add pom.xml; git -c user.name=a -c user.email=a@example.com commit -qm a;";

  @BeforeEach
  void createProject() throws IOException {
    copy(".ci/release");
    write("pom.xml", "<project>\n  <version>0.4.0-SNAPSHOT</version>\n");
    fakeProgram("bin/gh", "echo \"gh $*\"; LC_ALL=C sha256sum --check SHA256SUMS");
  }

  private Command.Result shell(String script) throws IOException {
    fakeProgram("script", "set -e; cd \"$CHECKOUT\"; " + script);
    return run("script", Map.of("GIT_CONFIG_GLOBAL", "/dev/null"));
  }

  private String versionAfter(String script) throws IOException {
    return shell(script + " dev/version.sh").output();
  }

  /** Writes the files of a release whose launcher prints its arguments. */
  private void dist(String architecture) throws IOException {
    fakeProgram("release/apiarist", "echo \"apiarist $*\"");
    shell(
        """
        mkdir ARCH; cd ARCH; tar czf apiarist-0.4.0-linux-ARCH.tar.gz -C .. release
        echo ARCH >apiarist-0.4.0-portable.tar.gz
        echo ARCH | tee apiarist-lambda.zip >apiarist.template.json; sha256sum api* >SHA256SUMS
        """
            .replace("ARCH", architecture));
  }

  @Test
  void takesTheVersionFromTheTagOrAddsTheCommit() throws IOException {
    assertThat(versionAfter("")).isEqualTo("0.4.0-SNAPSHOT");
    assertThat(versionAfter(COMMIT + "git tag other;"))
        .isEqualTo("0.4.0-SNAPSHOT+" + shell("git rev-parse --short=8 HEAD").output());
    assertThat(versionAfter("git tag v0.4.0-rc1;")).isEqualTo("0.4.0-rc1");
    assertThat(versionAfter("git tag v0.4.0;")).isEqualTo("0.4.0");
    assertThat(versionAfter("touch local/src/New.java;")).endsWith(".dirty");
    assertThat(versionAfter("rm local/src/New.java; echo >>pom.xml;"))
        .matches("0.4.0-SNAPSHOT\\+\\w{8}\\.dirty");
  }

  @Test
  void releasesOnlyTheCheckedOutTagThatTheChangelogDescribes() throws IOException {
    write("CHANGELOG.md", "## Unreleased\n## 0.3\n");

    assertThat(shell(COMMIT + "git tag v0.4.0; .ci/release tag v0.4.0").error())
        .contains("CHANGELOG.md has no section '## 0.4'");

    write("CHANGELOG.md", "## 0.4\n## 0.3\n");

    assertThat(shell(".ci/release tag v0.4.0").succeeded()).isTrue();
    assertThat(shell(".ci/release tag v0.3.0").error()).contains("0.4.0, not the release v0.3.0");
  }

  @Test
  void publishesTheArchivesOfAllArchitecturesWithTheirSums() throws IOException {
    dist("x64");
    dist("arm64");

    Command.Result published = shell(".ci/release publish v0.4.0 x64 arm64");

    assertThat(published.succeeded()).as(published.error()).isTrue();
    assertThat(published.output())
        .contains("gh release create v0.4.0 --verify-tag --notes This release has not had a trial")
        .doesNotContain("--prerelease");
    assertThat(published.output().lines().skip(1))
        .containsExactlyInAnyOrder(
            "apiarist-0.4.0-linux-arm64.tar.gz: OK",
            "apiarist-0.4.0-linux-x64.tar.gz: OK",
            "apiarist-0.4.0-portable.tar.gz: OK",
            "apiarist-lambda.zip: OK",
            "apiarist.template.json: OK");
  }

  @Test
  void publishesNothingOfAnotherVersionOrWithFurtherFiles() throws IOException {
    dist("x64");

    assertThat(shell(".ci/release publish v0.5.0 x64").error()).contains("no archive of v0.5.0");

    Files.createDirectory(checkout.resolve("x64/apiarist-0.4.0-linux-x64"));

    assertThat(shell(".ci/release publish v0.4.0 x64").error()).contains("the five files");
  }

  @Test
  void runsAndRemovesATrialWithTheReleasesOwnLauncher() throws IOException {
    dist("x64");

    assertThat(shell("GITHUB_OUTPUT=out .ci/release trial x64 --yes; cat out").output())
        .matches("apiarist trial --yes\nday=\\d{4}-\\d\\d-\\d\\d");
    assertThat(shell("touch trial-abcdef.json; .ci/release clean x64").output())
        .isEqualTo("apiarist trial --clean trial-abcdef");
  }
}
