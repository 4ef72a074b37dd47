package dev.apiarist.infra;

import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ConfigException;
import dev.apiarist.infra.stack.SwarmStack;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import software.amazon.awscdk.App;
import software.amazon.awscdk.AppProps;
import software.amazon.awscdk.Validations;
import software.amazon.awscdk.services.lambda.Code;

/** Turns a configuration into a cloud assembly. The same input produces an identical template. */
public final class Synthesis {
  /**
   * CloudFormation's limits for a stack
   * (https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/cloudformation-limits.html).
   */
  private static final int MAX_BYTES = 1_000_000;

  private static final int MAX_RESOURCES = 500;

  /** The CDK appends a warning's ID to its text. */
  private static final String OWN_WARNING = " [ack: apiarist:";

  private Synthesis() {}

  /**
   * Writes the cloud assembly.
   *
   * @param id the stack's ID in the app, if it is not the stack's name
   * @param artifact the functions' artifact
   * @param out the assembly's directory, created if missing
   * @return the path of the stack's template
   * @throws UsageException when the artifact does not exist
   * @throws ConfigException when the cluster is too large for one stack, or exceeds a fixed limit
   *     of AWS
   */
  public static Path synthesise(
      ClusterConfig config, Optional<String> id, Path artifact, Path out) {
    return synthesise(config, id, artifact, out, Optional.empty(), _ -> {});
  }

  /** Also passes on Apiarist's own warnings, which otherwise only the CDK's CLI shows. */
  static Path synthesise(
      ClusterConfig config,
      Optional<String> id,
      Path artifact,
      Path out,
      Optional<RememberedValidation> validation,
      Consumer<String> warnings) {
    AwsLimits limits = new AwsLimits(warnings);
    limits.checkLists(config);
    App app = app(out);
    validation.ifPresent(it -> Validations.of(app).addPlugins(it));
    SwarmStack stack = add(app, config, id, artifact);
    Path template = out.resolve(stack.getTemplateFile());
    write(app, template, limits);
    validation.ifPresent(it -> it.rememberIfClean(out));
    stack.getNode().getMetadata().stream()
        .map(it -> String.valueOf(it.getData()))
        .filter(it -> it.contains(OWN_WARNING))
        .forEach(it -> warnings.accept(it.substring(0, it.indexOf(OWN_WARNING))));
    requireDeployable(template, limits);
    return template;
  }

  /** The CDK's validation also refuses a template that is too large, but names no key. */
  private static void write(App app, Path template, AwsLimits limits) {
    try {
      Files.deleteIfExists(template);
      app.synth();
    } catch (IOException undeletable) {
      throw new UncheckedIOException(undeletable);
    } catch (RuntimeException failed) {
      if (Files.exists(template)) {
        requireDeployable(template, limits);
      }
      throw failed;
    }
  }

  private static void requireDeployable(Path template, AwsLimits limits) {
    try {
      long bytes = Files.size(template);
      var all = Json.objectAt(Json.parse(Files.readString(template)), "Resources");
      int resources = all.size();
      if (bytes > MAX_BYTES || resources > MAX_RESOURCES) {
        throw new ConfigException(
            String.format(
                Locale.ROOT,
                "the cluster is too large for one CloudFormation stack: its template has %,d bytes"
                    + " and %d resources, but at most %,d and %d are possible. Use fewer groups or"
                    + " sizes, or fewer tags, alarms and ports, or fewer swarm.securityGroups",
                bytes,
                resources,
                MAX_BYTES,
                MAX_RESOURCES));
      }
      limits.checkRoles(all);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /**
   * Creates an app that validates its templates against CDK's default rules. Violations are errors.
   */
  static App app(Path out) {
    Map<String, Object> context = new LinkedHashMap<>();
    context.put("@aws-cdk/core:validateAgainstDefaultRules", true);
    context.put("@aws-cdk/core:suppressTemplateIndentation", true);
    // requireDeployable() counts them.
    context.put("@aws-cdk/core:stackResourceLimit", 0);
    return new App(
        AppProps.builder()
            .outdir(out.toString())
            .analyticsReporting(false)
            .context(context)
            .build());
  }

  /** Adds the cluster's stack to an app. */
  static SwarmStack add(App app, ClusterConfig config, Optional<String> id, Path artifact) {
    if (!Files.isRegularFile(artifact)) {
      throw new UsageException(
          artifact
              + ": the functions' artifact does not exist: build it with mvn package, or set"
              + " --artifact");
    }
    Code code = Code.fromAsset(artifact.toString());
    return id.map(chosen -> new SwarmStack(app, chosen, config, code))
        .orElseGet(() -> new SwarmStack(app, config, code));
  }
}
