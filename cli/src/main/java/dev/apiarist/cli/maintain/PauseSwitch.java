package dev.apiarist.cli.maintain;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.UnknownNameException;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.pass.ControllerTrigger;
import dev.apiarist.pass.ManagerDirectory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Journal;
import dev.apiarist.store.PauseParameter;
import dev.apiarist.store.Subject;
import java.io.PrintStream;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Begins and ends a pause, with the operator's own AWS credentials. No token can do that.
 *
 * @param outputs reads the outputs of the cluster's stack
 * @param controller returns the trigger for the URL of its queue
 */
public record PauseSwitch(
    ParameterStore parameters,
    Journal journal,
    Supplier<Map<String, String>> outputs,
    Function<String, ControllerTrigger> controller,
    InstantSource clock,
    PrintStream out) {
  public static PauseSwitch of(Cluster cluster) {
    AwsClients aws = cluster.aws();
    String table = cluster.names().table();
    return new PauseSwitch(
        cluster.parameters(),
        aws.journal(table, _ -> {}),
        () -> cluster.stack().outputs(),
        url ->
            new ControllerTrigger(
                aws.controllerLease(table), aws.messages(url), InstantSource.system()),
        InstantSource.system(),
        Advice.out());
  }

  /** Keeps an earlier pause that ends later. */
  public void pause(Pause pause) {
    Optional<Pause> earlier = current();
    if (earlier.isPresent() && pause.until().filter(earlier.get()::isInForce).isPresent()) {
      out.println(
          "Apiarist stays %s, because that pause is longer. To shorten it, resume first."
              .formatted(earlier.get().describe()));
      return;
    }
    PauseParameter.write(parameters, pause);
    earlier.ifPresent(
        it -> out.println("This replaces a pause: Apiarist was " + it.describe() + "."));
    out.println(
        "Apiarist is " + pause.describe() + ". Changes that have begun finish or roll back.");
    record("Apiarist is " + pause.describe(), pause.by());
  }

  public void resume(String by) {
    Optional<Pause> earlier = current();
    if (earlier.isEmpty()) {
      out.println("Apiarist is not paused.");
      return;
    }
    parameters.delete(List.of(Pause.PARAMETER));
    out.println("Resumed. Apiarist was " + earlier.get().describe() + ".");
    record("%s has ended the pause that %s began".formatted(by, earlier.get().by()), by);
    try {
      Optional.ofNullable(outputs.get().get("EventQueueUrl"))
          .map(controller)
          .ifPresent(ControllerTrigger::wake);
    } catch (DependencyException | UnknownNameException failed) {
      out.println(
          "The controller continues within a minute. It was not woken: " + failed.getMessage());
    }
  }

  /** A misspelt name must not look like a paused cluster. */
  private Optional<Pause> current() {
    Map<String, String> stored =
        parameters.get(List.of(Pause.PARAMETER, ManagerDirectory.PARAMETER));
    if (stored.isEmpty()) {
      throw new CommandException(
          "there is no running cluster of this name in this account and region");
    }
    return PauseParameter.find(stored).filter(it -> it.isInForce(clock.instant()));
  }

  /** A pause must work without the table. */
  private void record(String what, String by) {
    try {
      journal.record(
          new Decision(
              clock.instant(),
              DecisionKind.PAUSE,
              Subject.CLUSTER,
              Decision.Outcome.DONE,
              what,
              Map.of("by", by)));
    } catch (DependencyException failed) {
      out.println("The journal has no entry about it: " + failed.reason());
    }
  }
}
