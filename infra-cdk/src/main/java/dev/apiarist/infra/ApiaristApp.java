package dev.apiarist.infra;

import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ConfigException;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.infra.stack.FunctionsArtifact;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Synthesises the stack for {@code apiarist.yaml} into a cloud assembly. Requires Node.js, but no
 * AWS account, network or CDK CLI.
 *
 * <pre>{@code
 * ApiaristApp [--config apiarist.yaml] [--out cdk.out]
 *             [--artifact FILE]
 * }</pre>
 *
 * <p>With the CDK CLI, {@code config} and {@code artifact} can also be context values: {@code cdk
 * deploy -c config=staging.yaml}. The app prints the template's path. If the configuration or an
 * option is invalid, it prints the reason to standard error and exits with status 1.
 */
public final class ApiaristApp {
  private ApiaristApp() {}

  /** Runs the app. */
  public static void main(String[] arguments) {
    int status = run(List.of(arguments), System.getenv(), System.out, System.err);
    if (status != 0) {
      System.exit(status);
    }
  }

  static int run(
      List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
    try {
      Options options = Options.parse(arguments, environment);
      ClusterConfig config = options.overrides().applyTo(ConfigReader.read(options.config()));
      Path artifact = options.artifact().orElseGet(FunctionsArtifact::file);
      Optional<RememberedValidation> validation =
          Optional.ofNullable(environment.get(RememberedValidation.FOLDER_VARIABLE))
              .map(it -> new RememberedValidation(Path.of(it)));
      out.println(
          Synthesis.synthesise(
              config,
              options.id(),
              artifact,
              options.out(),
              validation,
              it -> err.println("Warning: " + it)));
      return 0;
    } catch (ConfigException | UsageException refused) {
      err.println(refused.getMessage());
      return 1;
    }
  }
}
