package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * What stack files need from a cluster. Reading it asks no swarm, so its networks and secrets need
 * not exist yet.
 *
 * @param services see {@link ServiceOutline}
 * @param sources where AWS has the values of its secrets, by their keys
 */
public record StackOutline(List<Spec> services, Map<String, String> sources) {
  public static StackOutline read(List<StackFile> files, Variables variables, String stack) {
    return read(files, variables, (model, _) -> of(model, stack));
  }

  /** Refuses the values that a deployment is sure to refuse. */
  public static void requireClearValues(List<StackFile> files, Variables variables, Swarm swarm) {
    var _ =
        read(
            files,
            variables,
            (model, corrections) ->
                new ValueChecks(corrections, model, variables.fixed()).run(swarm));
  }

  private static <T> T read(
      List<StackFile> files, Variables variables, BiFunction<StackModel, Corrections, T> reader) {
    try (Corrections corrections = new Corrections(files, variables)) {
      return reader.apply(ValueChecks.merge(corrections.apply(), corrections), corrections);
    } catch (IOException failed) {
      throw new CommandException("cannot pass the stack files to Docker: " + failed, failed);
    }
  }

  static StackOutline of(StackModel model, String stack) {
    Map<String, String> sources = new TreeMap<>();
    model
        .configsAndSecrets()
        .forEach(it -> it.source().ifPresent(source -> sources.put(it.key(), source)));
    return new StackOutline(
        model.services().stream().map(it -> new ServiceOutline(model, stack, it).spec()).toList(),
        sources);
  }
}
