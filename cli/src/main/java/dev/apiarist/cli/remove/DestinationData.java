package dev.apiarist.cli.remove;

import dev.apiarist.cli.destination.OtherUsers;
import dev.apiarist.cli.destination.ResolvedDestination;
import dev.apiarist.cli.destination.StackVariables;
import dev.apiarist.cli.release.needs.DeadLetters;
import dev.apiarist.cli.release.needs.Parameter;
import dev.apiarist.cli.release.needs.Queues;
import dev.apiarist.cli.release.needs.SqsQueue;
import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.files.SecretSource;
import dev.apiarist.cli.stack.files.StackOutline;
import dev.apiarist.cluster.BlockVolumes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds what a destination has outside the swarm. It reads the running services and the stack file,
 * so it also finds the data of a stack that is removed already.
 */
final class DestinationData {
  private final ResolvedDestination target;
  private final ProjectFiles project;
  private final StackOutline outline;
  private final Swarm swarm;
  private final OtherUsers others;
  private final List<Spec> running;
  private final List<Spec> services;

  DestinationData(ResolvedDestination target, StackVariables variables, Swarm swarm) {
    this.target = target;
    this.swarm = swarm;
    project = variables.project();
    outline = variables.outline(target.destination());
    others = new OtherUsers(variables, target.destination());
    running = swarm.state().services().values().stream().map(LiveService::spec).toList();
    services = Stream.concat(outline.services().stream(), running.stream()).toList();
  }

  /** Returns them in the order of their deletion. Secrets follow the data that needs them. */
  List<Remnant> find() {
    others.add(swarm);
    BlockVolumes ec2 = target.cluster().aws().blockVolumes(target.cluster().name());
    List<Remnant> found =
        new ArrayList<>(new StackVolumes(ec2, target.aws(), others).blockVolumes(services));
    found.addAll(StackVolumes.otherFiles(services, running));
    boolean keepsData = found.stream().anyMatch(Remnant::isKeptData);
    Queues.namesIn(services).forEach(it -> found.addAll(queues(it)));
    found.addAll(secrets(keepsData));
    for (String variable : project.builds().keySet()) {
      String what = "the images in " + project.repositoryOf(variable);
      found.add(
          Remnant.kept(Remnant.Kind.OTHER, what, "0.10 per GB", "all destinations share them"));
    }
    return found;
  }

  private List<Remnant> queues(String name) {
    Optional<String> whyKept =
        target.destination().isLocal()
            ? Optional.of("the local cloud deletes no queue")
            : others.ofQueue(name);
    List<Remnant> found = new ArrayList<>();
    SqsQueue queue = new SqsQueue(target.aws(), name);
    if (queue.exists()) {
      found.add(Remnant.of(queue.describe(), "0", whyKept, queue::delete));
    }
    SqsQueue deadLetters = new SqsQueue(target.aws(), new DeadLetters(name).name());
    if (deadLetters.exists()) {
      found.add(
          Remnant.of(
              deadLetters.describe() + " and its alarm",
              "0.10",
              whyKept,
              () -> deleteWithAlarm(deadLetters)));
    }
    return found;
  }

  private void deleteWithAlarm(SqsQueue queue) {
    Map<String, String> alarm = Map.of("AlarmNames.member.1", queue.name());
    var _ = target.aws().query("monitoring", "2010-08-01", "DeleteAlarms", alarm);
    queue.delete();
  }

  /**
   * @param keepsData whether files stay even with {@code --delete-data}. Any secret may be their
   *     key
   */
  private Collection<Remnant> secrets(boolean keepsData) {
    Map<String, Remnant> found = new TreeMap<>();
    for (String label : outline.sources().values()) {
      SecretSource source = SecretSource.parse(label);
      Parameter parameter = new Parameter(target.aws(), source.id());
      if (!source.isPlainParameter()) {
        String cost = source.store() == SecretSource.Store.SECRETS_MANAGER ? "0.40" : "0";
        found.put(
            source.id(),
            Remnant.kept(
                Remnant.Kind.OTHER, parameter.describe(), cost, "it is no plain parameter"));
      } else if (parameter.exists()) {
        Optional<String> whyKept = others.ofSecret(source.id());
        if (keepsData && whyKept.isEmpty()) {
          whyKept = Optional.of("the files that stay may need it");
        }
        found.put(source.id(), Remnant.of(parameter.describe(), "0", whyKept, parameter::delete));
      }
    }
    return found.values();
  }
}
