package dev.apiarist.cli.secrets;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Prompt;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.destination.OtherUsers;
import dev.apiarist.cli.destination.ResolvedDestination;
import dev.apiarist.cli.destination.StackVariables;
import dev.apiarist.cli.release.needs.Parameter;
import dev.apiarist.cli.report.Table;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.files.SecretSource;
import dev.apiarist.cli.stack.files.StackOutline;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.json.Json;
import dev.apiarist.program.ProgramException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The values that the secrets of a stack file have for one destination. */
final class DestinationSecrets {
  private final ResolvedDestination target;
  private final StackVariables variables;
  private final StackOutline outline;

  DestinationSecrets(ResolvedDestination target, StackVariables variables) {
    this.target = target;
    this.variables = variables;
    this.outline = variables.outline(target.destination());
  }

  String table() {
    List<List<String>> rows = new ArrayList<>();
    outline.sources().forEach((key, source) -> rows.add(List.of(key, source, stateOf(source))));
    return rows.isEmpty()
        ? "The stack file has no secret with the label " + SecretSource.LABEL
        : Table.of(List.of("NAME", "SOURCE", "VALUE"), rows).stripTrailing();
  }

  private String stateOf(String source) {
    SecretSource parsed = SecretSource.parse(source);
    if (!parsed.isPlainParameter()) {
      return "not checked";
    }
    return new Parameter(target.aws(), parsed.id()).exists() ? "stored" : "missing";
  }

  /**
   * Stores a value, and returns the message for the user.
   *
   * @param isConfirmed whether {@code --yes} is given
   */
  String set(String key, boolean isConfirmed, Supplier<String> input) {
    Parameter parameter = find(key).orElseThrow(() -> undeclared(key));
    Supplier<String> value = () -> checked(key, input.get());
    if (parameter.exists()) {
      List<String> risks = isConfirmed ? List.of() : risks(parameter);
      if (!risks.isEmpty()) {
        confirm("Replace", parameter, risks);
      }
      // The local cloud has no keys of the user, and cannot describe a parameter.
      Optional<String> kmsKey = target.destination().isLocal() ? Optional.empty() : parameter.key();
      parameter.replace(value.get(), kmsKey);
    } else {
      parameter.create(value.get());
    }
    return "Stored %s. The services get it with the next release: ./apiarist release DESTINATION%s"
        .formatted(parameter.name(), variables.envFileOptions());
  }

  /** A source such as {@code /shop/keys#stripe} reads one member, but the whole value is stored. */
  private String checked(String key, String value) {
    SecretSource source = SecretSource.parse(outline.sources().getOrDefault(key, ""));
    if (source.key().filter(it -> Json.at(Json.parseOrNull(value), it) == null).isPresent()) {
      throw new CommandException(
          "%s is a member of %s, so the value must be that whole JSON object"
              .formatted(key, source.id()));
    }
    return value;
  }

  /** Deletes a value, and returns the message for the user. */
  String remove(String key, boolean isConfirmed) {
    Parameter parameter =
        find(key).orElse(new Parameter(target.aws(), "/" + target.stack() + "/" + key));
    if (!parameter.exists()) {
      throw new CommandException("Parameter Store has no " + parameter.name());
    }
    if (!isConfirmed) {
      List<String> risks = risks(parameter);
      if (!keysOf(parameter).isEmpty()) {
        risks.add("the stack file names it, so the next release needs a value");
      }
      confirm("Delete", parameter, risks);
    }
    parameter.delete();
    return "Deleted %s. Running services and saved releases keep their copy"
        .formatted(parameter.name());
  }

  /** Empty if the stack file has no such secret from AWS. */
  private Optional<Parameter> find(String key) {
    String label = outline.sources().get(key);
    if (label == null) {
      return Optional.empty();
    }
    SecretSource source = SecretSource.parse(label);
    if (!source.isPlainParameter()) {
      throw new CommandException(
          "%s comes from %s. This command changes only a plain parameter, such as /%s/%1$s"
              .formatted(key, label, target.stack()));
    }
    return Optional.of(new Parameter(target.aws(), source.id()));
  }

  /** Returns why the present value may be needed. */
  private List<String> risks(Parameter parameter) {
    List<String> risks = new ArrayList<>();
    if (!Collections.disjoint(keysOf(parameter), variables.project().settings().generated())) {
      risks.add(
          "it is generated, and your data may need the present value, as a database needs its password");
    }
    if (keysOf(parameter).size() > 1) {
      risks.add("it is the source of " + String.join(" and ", keysOf(parameter)));
    }
    OtherUsers others = new OtherUsers(variables, target.destination());
    try (DockerContext manager = target.openManager()) {
      others.add(Swarm.connect(manager, target.stack(), Time.REAL));
    } catch (CommandException | DependencyException | ProgramException unreachable) {
      risks.add("no manager answers, so another stack may use it");
    }
    others.ofSecret(parameter.name()).ifPresent(risks::add);
    return risks;
  }

  private List<String> keysOf(Parameter parameter) {
    String name = SecretSource.parse(parameter.name()).name();
    return outline.sources().entrySet().stream()
        .filter(it -> SecretSource.parse(it.getValue()).name().equals(name))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static void confirm(String verb, Parameter parameter, List<String> risks) {
    String note = risks.isEmpty() ? "" : " Note that " + String.join(", and that ", risks) + ".";
    Prompt.standard().confirm(verb + " " + parameter.name() + "?" + note, Terminal.isAttached());
  }

  private CommandException undeclared(String key) {
    return new CommandException(
        """
        the stack file has no secret %1$s from AWS, so no service would get the value. Add these lines first:
            under secrets:                  %1$s: {labels: {%2$s: "/${STACK}/%1$s"}}
            in x-app's or a service's list: secrets: [..., %1$s]\
        """
            .formatted(key, SecretSource.LABEL));
  }
}
