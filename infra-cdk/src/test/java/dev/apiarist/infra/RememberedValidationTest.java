package dev.apiarist.infra;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awscdk.Acknowledgment;
import software.amazon.awscdk.App;
import software.amazon.awscdk.IPolicyValidationContext;
import software.amazon.awscdk.IPolicyValidationPlugin;
import software.amazon.awscdk.PolicyValidationPluginReport;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.Validations;
import software.amazon.awscdk.services.ec2.CfnVolume;

/** The CDK warns of a zone's name in a template. That warning shows whether it has validated. */
@Tag("slow")
class RememberedValidationTest {
  private static final String ZONE_RULE = "W3010";

  @TempDir private Path folder;

  @Test
  void validatesAgainUntilTheSameTemplateHasPassedWithoutAFinding() {
    assertThat(findings("eu-west-1a", false)).contains(ZONE_RULE);
    assertThat(findings("eu-west-1a", true)).as("after a warning").contains(ZONE_RULE);
    assertThat(findings("eu-west-1a", true)).as("after a clean run").isEmpty();
    assertThat(findings("eu-west-1b", true)).as("after a change").contains(ZONE_RULE);
  }

  private List<String> findings(String zone, boolean isAcknowledged) {
    Path out = folder.resolve("out");
    App app = Synthesis.app(out);
    Stack stack = new Stack(app, "Disk");
    var _ = CfnVolume.Builder.create(stack, "Volume").availabilityZone(zone).size(1).build();
    if (isAcknowledged) {
      String rule = "CloudFormation-Validate::" + ZONE_RULE;
      Validations.of(stack).acknowledge(Acknowledgment.builder().id(rule).reason("meant").build());
    }
    RememberedValidation validation = new RememberedValidation(folder.resolve("validated"));
    List<String> rules = new ArrayList<>();
    Validations.of(app).addPlugins(new Recorder(validation, rules));
    app.synth();
    validation.rememberIfClean(out);
    return rules;
  }

  private record Recorder(RememberedValidation validation, List<String> rules)
      implements IPolicyValidationPlugin {
    @Override
    public String getName() {
      return validation.getName();
    }

    @Override
    public PolicyValidationPluginReport validate(IPolicyValidationContext context) {
      PolicyValidationPluginReport report = validation.validate(context);
      report.getViolations().forEach(it -> rules.add(it.getRuleName()));
      return report;
    }
  }
}
