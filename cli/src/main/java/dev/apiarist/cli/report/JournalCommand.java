package dev.apiarist.cli.report;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.UnknownNameException;
import dev.apiarist.cli.access.WebhookClient;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import dev.apiarist.settings.Quantities;
import dev.apiarist.store.Journal;
import dev.apiarist.store.NodeNames;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the journal. */
@Command(
    name = "journal",
    header = "Show the decisions of the last 30 days.",
    description = "The oldest decision comes first. Times are in UTC.")
public final class JournalCommand implements Callable<Integer> {
  private static final Duration PAUSE = Duration.ofSeconds(5);

  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      description = "A service, stack, group or node, as for `status`. It may be gone.")
  private String part = "";

  @Option(names = "--since", paramLabel = "TIME", description = "How far back, such as `2h`.")
  private String since = "30d";

  @Option(names = "--follow", description = "Print new decisions until you press Ctrl+C.")
  private boolean follow;

  @Option(names = "--json", description = "Print each decision as one line of JSON.")
  private boolean json;

  @Spec private CommandSpec spec;

  private final Set<String> shownById = new HashSet<>();

  @Override
  public Integer call() {
    Duration age =
        Quantities.DURATION
            .read(since)
            .filter(it -> !it.isNegative() && it.compareTo(Journal.RETENTION) <= 0)
            .orElseThrow(
                () ->
                    new ParameterException(
                        spec.commandLine(),
                        "--since " + since + ": is not a time up to 30d, such as 30m or 2h"));
    return options.withPart(
        part,
        (cluster, name) -> {
          if (cluster.isForeign()) {
            options.requireName("name a cluster on AWS, or start the local cloud: ./apiarist up");
            throw new CommandException("the swarm of a Docker context has no journal");
          }
          show(cluster::webhook, name, Instant.now().minus(age), JournalCommand::pause);
          return 0;
        });
  }

  void show(Supplier<WebhookClient> finder, String name, Instant from, BooleanSupplier pause) {
    JournalReader reader = new JournalReader(from, InstantSource.system());
    Map<String, @Nullable Object> status;
    try (WebhookClient webhook = finder.get()) {
      List<@Nullable Object> decisions = reader.next(webhook);
      status = status(webhook);
      JournalFilter filter = new JournalFilter(name, NodeNames.read(status, decisions));
      if (decisions.stream().noneMatch(filter::matches)) {
        if (!filter.isIn(status)) {
          throw new UnknownNameException(
              "found no service, node or group called %s in the last %s".formatted(name, since),
              null);
        }
        warn("no decisions in the last " + since);
      }
      print(decisions, filter);
    }
    while (follow && pause.getAsBoolean()) {
      // After a failure the webhook is looked up again, because its token may have changed.
      try (WebhookClient webhook = finder.get()) {
        do {
          List<@Nullable Object> added = reader.next(webhook);
          print(added, new JournalFilter(name, NodeNames.read(status, added)));
        } while (pause.getAsBoolean());
        return;
      } catch (CommandException | DependencyException | JsonException failed) {
        warn("trying again: " + failed.getMessage());
      }
    }
  }

  /** The journal matters most when other things fail. */
  private Map<String, @Nullable Object> status(WebhookClient webhook) {
    try {
      return webhook.status();
    } catch (CommandException failed) {
      warn("some names may be unknown: " + failed.getMessage());
      return Map.of();
    }
  }

  private void print(List<@Nullable Object> decisions, JournalFilter filter) {
    // An instance has no hostname until its node joins.
    filter
        .nodes()
        .names()
        .forEach(
            (id, name) -> {
              if (shownById.remove(id)) {
                warn(id + " is now " + name);
              }
            });
    decisions.stream()
        .filter(it -> !json && filter.matches(it))
        .map(it -> Json.textAt(it, "", "subject"))
        .filter(id -> !filter.nodes().names().containsKey(id))
        .forEach(shownById::add);
    decisions.stream()
        .filter(filter::matches)
        .map(it -> json ? Json.write(it) : Advice.adapt(JournalText.line(it, filter.nodes())))
        .forEach(spec.commandLine().getOut()::println);
  }

  private void warn(String text) {
    spec.commandLine().getErr().println("apiarist: " + text);
  }

  /** Waits, and returns whether anybody still reads the output. */
  private static boolean pause() {
    LockSupport.parkNanos(PAUSE.toNanos());
    return !Thread.currentThread().isInterrupted() && !System.out.checkError();
  }
}
