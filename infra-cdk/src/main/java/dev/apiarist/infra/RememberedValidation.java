package dev.apiarist.infra;

import dev.apiarist.cluster.Hash;
import dev.apiarist.cluster.Version;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import software.amazon.awscdk.CloudFormationValidatePlugin;
import software.amazon.awscdk.IPolicyValidationContext;
import software.amazon.awscdk.IPolicyValidationPlugin;
import software.amazon.awscdk.PolicyValidationPluginReport;

/**
 * Runs the CDK's validation, unless the same template has passed it without a finding. That saves a
 * third of a synthesis. The launcher switches off the CDK's own run, and names the folder.
 */
final class RememberedValidation implements IPolicyValidationPlugin {
  static final String FOLDER_VARIABLE = "APIARIST_VALIDATED";

  private final Path folder;
  private final List<Path> validatedNow = new ArrayList<>();

  /**
   * @param folder has an empty file for each template that has passed
   */
  RememberedValidation(Path folder) {
    this.folder = folder;
  }

  /** Acknowledgements find their rules by this name. */
  @Override
  public String getName() {
    return CloudFormationValidatePlugin.PLUGIN_NAME;
  }

  @Override
  public PolicyValidationPluginReport validate(IPolicyValidationContext context) {
    Path note = folder.resolve(fingerprint(context));
    if (Files.exists(note)) {
      return PolicyValidationPluginReport.builder().success(true).violations(List.of()).build();
    }
    validatedNow.add(note);
    return new CloudFormationValidatePlugin().validate(context);
  }

  /** Notes the templates if the assembly's report, which omits acknowledged findings, has none. */
  void rememberIfClean(Path assembly) {
    if (validatedNow.isEmpty() || hasFindings(assembly.resolve("validation-report.json"))) {
      return;
    }
    try {
      Files.createDirectories(folder);
      for (Path note : validatedNow) {
        Files.write(note, new byte[0]);
      }
    } catch (IOException _) {
      // Without a writable folder, each synthesis validates.
    }
  }

  private static boolean hasFindings(Path report) {
    return Json.listAt(Json.parse(read(report)), "pluginReports").stream()
        .anyMatch(
            it ->
                !Json.textAt(it, "", "conclusion").equals("success")
                    || !Json.listAt(it, "violations").isEmpty());
  }

  private static String fingerprint(IPolicyValidationContext context) {
    List<String> templates =
        context.getTemplatePaths().stream().map(it -> read(Path.of(it))).toList();
    String input =
        "%s %s %s %s"
            .formatted(Version.current(), context.getAccountId(), context.getRegion(), templates);
    return HexFormat.of().formatHex(Hash.sha256(input));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
