package dev.apiarist.cli.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.cloudformation.CloudAssembly;
import dev.apiarist.program.Command;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import picocli.CommandLine;

/** Runs commands for an existing cluster, with a stand-in for the CDK. */
@ResourceLock("System.in")
abstract class UpdateScenario {
  static final String BEES = "{cluster: bees, groups: {web: {max: 1}}}";
  static final String TEMPLATE =
      """
      {"Resources": {
        "Logs": {"Type": "AWS::Logs::LogGroup"},
        "Subnet": {"Type": "AWS::EC2::Subnet", "Properties": {"CidrBlock": "10.0.0.0/19", "AvailabilityZone": {"Fn::Select": [0]}}},
        "Web": {"Type": "AWS::AutoScaling::AutoScalingGroup", "Properties": {"AutoScalingGroupName": "apiarist-bees-web", "MaxSize": "2"}},
        "State": {"Type": "AWS::DynamoDB::Table", "Properties": {"TableName": "state"}},
        "Backups": {"Type": "AWS::S3::Bucket"}}}
      """;

  @TempDir Path folder;
  @AutoClose final FakeAccount account = new FakeAccount();
  private final InputStream keyboard = System.in;
  private final StringWriter errors = new StringWriter();
  String template = TEMPLATE;
  boolean synthesises;
  private boolean hasTerminal;
  boolean hasRunTheCdk;
  int cdkStatus;

  @AfterEach
  void restoreInput() {
    System.setIn(keyboard);
  }

  void createStack() {
    Json.objectAt(Json.parse(template), "Resources")
        .forEach(
            (id, it) -> {
              String table = Json.textAt(it, id, "Properties", "TableName");
              String name = Json.textAt(it, table, "Properties", "AutoScalingGroupName");
              account.add(Json.textAt(it, "", "Type"), id, name, "CREATE_COMPLETE");
            });
    String escaped = template.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    account.server.answer("GetTemplate", Json.write(Map.of("TemplateBody", escaped)));
    account.server.answer("POST /", "{\"Parameters\": [], \"Items\": []}");
    haveInstances("");
    runVersion("0.6.0");
  }

  /** Sets the instances of the group web, as the AWS CLI prints them. */
  void haveInstances(String instances) {
    account.server.answer(
        "DescribeAutoScalingGroups",
        """
        {"AutoScalingGroups": [{"AutoScalingGroupName": "apiarist-bees-web", "Instances": [%s],
          "Tags": [{"Key": "apiarist:cluster", "Value": "bees", "PropagateAtLaunch": true}]}]}"""
            .formatted(instances));
  }

  void runVersion(String version) {
    account.server.answer(
        "DescribeStacks",
        """
        {"Stacks": [{"StackStatus": "UPDATE_COMPLETE", "Outputs": [
          {"OutputKey": "Version", "OutputValue": "%s"}, {"OutputKey": "WebhookUrl", "OutputValue": "%s"}]}]}"""
            .formatted(version, account.shell.get("AWS_ENDPOINT_URL")));
  }

  void update(String part, String replacement) {
    createStack();
    template = TEMPLATE.replace(part, replacement);
  }

  void type(String answer) {
    hasTerminal = true;
    System.setIn(new ByteArrayInputStream(answer.getBytes(UTF_8)));
  }

  private final class Programs implements Cdk.Programs {
    @Override
    public int run(Map<String, String> environment, List<String> program, Redirect output) {
      if (!program.contains("--out")) {
        hasRunTheCdk = true;
        if (program.contains("destroy") && cdkStatus == 0) {
          account.deleteStack();
        }
        return cdkStatus;
      }
      Path out = Path.of(program.get(program.indexOf("--out") + 1));
      if (synthesises) {
        Command.run(Duration.ofMinutes(5), Map.of("CDK_VALIDATION", "false"), program)
            .required("cannot synthesise");
        template = Json.write(CloudAssembly.read(out).template());
        return 0;
      }
      Checkout.writePrivately(out.resolve("bees.json"), template);
      Checkout.writePrivately(
          out.resolve("manifest.json"),
          """
          {"artifacts": {"Apiarist-bees": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "bees.json"}}}}""");
      return 0;
    }

    @Override
    public boolean hasTerminal() {
      return hasTerminal;
    }
  }

  String run(String config, String name, String... flags) throws IOException {
    Files.writeString(folder.resolve("apiarist.yaml"), config);
    Cdk cdk = new Cdk(account.aws("eu-west-1"), new Programs());
    CdkCommand command = new CdkCommand(name, new Checkout(folder), folder, cdk);
    errors.getBuffer().setLength(0);
    new CommandLine(command)
        .setErr(new PrintWriter(errors))
        .setOut(new PrintWriter(errors))
        .parseArgs(
            Stream.concat(Stream.of(CdkCommand.SKIP_PREFLIGHT), Stream.of(flags))
                .toArray(String[]::new));
    assertThat(command.call()).isEqualTo(cdkStatus);
    return errors.toString();
  }
}
