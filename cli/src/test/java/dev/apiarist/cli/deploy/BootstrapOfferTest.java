package dev.apiarist.cli.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.Prompt;
import dev.apiarist.cli.preflight.Preflight;
import dev.apiarist.local.account.ImitatedAccount;
import dev.apiarist.local.account.ImitatedAccount.Trait;
import dev.apiarist.local.checkout.Checkout;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import picocli.CommandLine;

class BootstrapOfferTest {
  @AutoClose
  private final ImitatedAccount account =
      new ImitatedAccount(Set.of(Trait.NEW, Trait.FIXED_POLICIES));

  private final Cdk cdk = new Cdk(new AwsAccess(account.shell()), new RecordingPrograms());
  private final List<List<String>> started = new ArrayList<>();
  private final ByteArrayOutputStream asked = new ByteArrayOutputStream();
  private String qualifier = Preflight.QUALIFIER;
  private boolean hasTerminal = true;
  private int status;

  private final class RecordingPrograms implements Cdk.Programs {
    @Override
    public int run(Map<String, String> environment, List<String> command, Redirect output) {
      started.add(command);
      return status;
    }

    @Override
    public boolean hasTerminal() {
      return hasTerminal;
    }
  }

  private void offer(String answer, String... arguments) {
    new BootstrapOffer(cdk, CdkArguments.of(List.of(arguments)), qualifier)
        .ask(
            new Prompt(
                new BufferedReader(new StringReader(answer)), new PrintStream(asked, true, UTF_8)));
  }

  @Test
  void bootstrapsTheAccountThatItHasNamed() {
    qualifier = "own";

    offer("y", "--require-approval=never");

    assertThat(asked.toString(UTF_8)).contains("000000000000", "us-east-1", "administrator");
    assertThat(started.getFirst())
        .contains("bootstrap")
        .endsWith("aws://000000000000/us-east-1", "--qualifier", "own");
  }

  @Test
  void changesNothingWithoutAYes() {
    assertThatThrownBy(() -> offer("")).hasMessage("nothing was changed");
    assertThat(started).isEmpty();
  }

  @Test
  @ResourceLock("System.in")
  void deployAsksBeforeItsPreflight(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("apiarist.yaml"), "{cluster: bees, notify: none, groups: {web: {max: 1}}}");
    CdkCommand deploy = new CdkCommand("deploy", new Checkout(folder), folder, cdk);
    new CommandLine(deploy).setErr(new PrintWriter(new StringWriter())).parseArgs();
    InputStream keyboard = System.in;
    System.setIn(new ByteArrayInputStream("n\n".getBytes(UTF_8)));
    try {
      assertThatThrownBy(deploy::call).hasMessage("nothing was changed");
    } finally {
      System.setIn(keyboard);
    }
  }

  @Test
  void stopsAfterAFailedBootstrap() {
    status = 1;

    assertThatThrownBy(() -> offer("y")).hasMessageContaining("bootstrap has failed");
  }

  @Test
  void asksOnlyAtATerminalAndWhenItIsSure() {
    offer("y", "--yes");
    offer("y", "--region", "eu-west-1");
    hasTerminal = false;
    offer("y");

    assertThat(asked.size()).isZero();
    assertThat(started).isEmpty();
  }

  @Test
  void leavesAnExistingBootstrapAloneWhateverItsQualifier() {
    account.bootstrap();

    offer("y");
    qualifier = "own";
    offer("y");

    assertThat(started).isEmpty();
  }

  @Test
  void aFailedBootstrapNamesThePolicyThatDeniesItsRegion() {
    status = 1;
    BootstrapRun command = new BootstrapRun(cdk);

    assertThat(command.run(List.of())).isEqualTo(1);
    assertThatThrownBy(() -> command.run(List.of("aws://000000000000/eu-central-1")))
        .hasMessageContainingAll("cannot bootstrap eu-central-1", "service control policy");
  }
}
