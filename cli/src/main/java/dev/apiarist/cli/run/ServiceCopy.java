package dev.apiarist.cli.run;

import static java.util.Comparator.comparing;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.exec.TaskCommands;
import dev.apiarist.cli.exec.UnsharedFiles;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.EvacuationConstraints;
import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Copies the task template of a service, without all that would attract requests or restart it. */
record ServiceCopy(Spec original) {
  /** With its suffix, the name has Swarm's limit of 63 characters. */
  private static final int MAX_PREFIX_LENGTH = 50;

  private static final Pattern TEMPLATE = Pattern.compile("\\{\\{.*?}}");
  private static final Pattern NAME_OR_LABEL =
      Pattern.compile("(?<=[{(\\s])(?:\\.Service\\.Name|index +\\.Service\\.Labels +\"([^\"]*)\")");

  /** Refuses a service whose copy would lack its files. */
  private void requireFiles() {
    if (original.image().reference().isEmpty()) {
      throw new CommandException(original.name() + " has no containers");
    }
    Optional<String> unshared = UnsharedFiles.find(original);
    if (unshared.isPresent()) {
      throw new CommandException(
          "a new task may not get the files that %1$s has in %2$s\n  -> use its running task: ./apiarist exec %1$s -- COMMAND\n  -> if no task keeps running, %3$s"
              .formatted(
                  original.name(), unshared.get(), UnsharedFiles.advice(original.service())));
    }
  }

  /** A copy that writes to a path on its node runs on a node that has the service's files there. */
  static ServiceCopy of(Swarm swarm, String service) {
    LiveService live = TaskCommands.service(swarm, service);
    List<String> constraints = new ArrayList<>(live.service().constraints());
    if (!live.service().writableBinds().isEmpty() && DataPin.byAnyone(live.service()).isEmpty()) {
      live.tasks().stream()
          .filter(it -> it.container().isPresent())
          .max(comparing(Task::isRunning).thenComparing(it -> it.createdAt().orElse(Instant.EPOCH)))
          .flatMap(Task::node)
          .ifPresent(it -> constraints.add("node.id==" + it));
    }
    return new ServiceCopy(live.spec().withConstraints(constraints));
  }

  /** Empty if the service uses that of its image. */
  List<String> entrypoint() {
    return new Entrypoint(original).words();
  }

  /**
   * Returns a service with a new name. Swarm expands no templates in its program (moby/swarmkit
   * {@code template/expand.go}).
   *
   * @param entrypoint empty for that of the image
   */
  Spec running(List<String> entrypoint, List<String> arguments, Instant until) {
    requireFiles();
    Map<String, @Nullable Object> template = template();
    Map<String, @Nullable Object> container = Json.objectAt(template, "ContainerSpec");
    container.put("Command", entrypoint);
    container.put("Args", arguments);
    List.of("TTY", "OpenStdin").forEach(container::remove);
    // Process 1 ignores signals that it does not handle, and a server's own may mean nothing to it.
    container.putIfAbsent("Init", true);
    container.put("StopSignal", "SIGTERM");
    return service(template, until).withoutHealthCheck();
  }

  /**
   * Returns a service that runs the original's program. It reserves nothing, so it buys no node.
   */
  Spec serving(Instant until) {
    Map<String, @Nullable Object> template = template();
    Json.objectAt(template, "Resources").remove("Reservations");
    return service(template, until);
  }

  private Spec service(Map<String, @Nullable Object> template, Instant until) {
    Map<String, @Nullable Object> spec = Json.object("Name", newName(), "TaskTemplate", template);
    spec.put("Labels", Map.of(LabelKeys.RUN_UNTIL, until.toString()));
    // A failed replicated-job would run again after each change of the leader.
    spec.put("Mode", Map.of("Replicated", Map.of("Replicas", 1)));
    spec.put("EndpointSpec", Map.of("Mode", "dnsrr"));
    return new Spec(spec).withConstraints(constraints());
  }

  private String newName() {
    String name = original.name();
    return name.substring(0, Math.min(name.length(), MAX_PREFIX_LENGTH))
        + "-run-"
        + UUID.randomUUID().toString().substring(0, 8);
  }

  private Map<String, @Nullable Object> template() {
    Map<String, @Nullable Object> spec = Json.parseObject(Json.write(original.json()));
    Map<String, @Nullable Object> template = Json.objectAt(spec, "TaskTemplate");
    template.put("RestartPolicy", Map.of("Condition", "none"));
    // Old clients write the networks beside the template.
    template.putIfAbsent("Networks", Json.listAt(spec, "Networks"));
    Json.listAt(template, "Networks").forEach(it -> Json.objectAt(it).remove("Aliases"));
    if (Json.textAt(template, "", "LogDriver", "Name").equals("none")) {
      template.put("LogDriver", Map.of("Name", "local"));
    }
    adapt(Json.objectAt(template, "ContainerSpec"));
    return template;
  }

  private void adapt(Map<String, @Nullable Object> container) {
    // Other containers can resolve a host name, and proxies find containers by their labels.
    List.of("Hostname", "Labels").forEach(container::remove);
    container.put("Env", Json.textsAt(container, "Env").stream().map(this::asInOriginal).toList());
  }

  /** Makes the templates of a variable see the original's name and labels. */
  private String asInOriginal(String variable) {
    return TEMPLATE
        .matcher(variable)
        .replaceAll(it -> Matcher.quoteReplacement(withLiterals(it.group())));
  }

  private String withLiterals(String template) {
    return NAME_OR_LABEL
        .matcher(template)
        .replaceAll(it -> Matcher.quoteReplacement(Json.write(labelOrName(it.group(1)))));
  }

  private String labelOrName(@Nullable String label) {
    return label == null ? original.name() : original.service().labels().getOrDefault(label, "");
  }

  /** The controller would remove its former constraints by an update, and so repeat the command. */
  private List<String> constraints() {
    List<String> constraints = new ArrayList<>(original.service().constraints());
    constraints.removeIf(EvacuationConstraints.EVERYWHERE::equals);
    return constraints;
  }
}
