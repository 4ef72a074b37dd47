package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads stack files. Unless it is a dry run, that creates their networks, configs and secrets, but
 * it changes no service.
 *
 * @param flags for {@code docker stack deploy}
 * @param out receives Docker's messages
 */
public record StackReader(
    List<StackFile> stackFiles,
    Variables variables,
    List<String> flags,
    AwsSecrets secrets,
    boolean isDryRun,
    Consumer<String> out) {
  public WantedStack read(Swarm swarm) {
    try (Corrections corrections = new Corrections(stackFiles, variables)) {
      StackFiles files = corrections.apply();
      StackModel model = ValueChecks.merge(files, corrections);
      List<Failure> doubts = new ValueChecks(corrections, model, variables.fixed()).run(swarm);
      Versions versions = new Versions(swarm, model, secrets);
      SpecRecorder recorder = new SpecRecorder(swarm, model, isDryRun);
      for (Version version : versions.missing()) {
        out.accept("the " + version + " is a new version");
        recorder.provide(version);
      }
      files
          .deploy(recorder, arguments(versions.overrides(), swarm.stack()), model.services().size())
          .forEach(out);
      return new WantedStack(recorder.services(), versions::redact, Map.of(), doubts);
    } catch (IOException failed) {
      throw new CommandException("cannot pass the stack files to Docker: " + failed, failed);
    }
  }

  private List<String> arguments(StackModel overrides, String stack) throws IOException {
    Path file = Files.createTempFile("apiarist", ".yml");
    file.toFile().deleteOnExit();
    Files.writeString(file, Json.write(overrides.json()));
    return Stream.concat(flags.stream(), Stream.of("--compose-file=" + file, stack)).toList();
  }
}
