package dev.apiarist.infra.config;

import dev.apiarist.RecordedInterface;
import dev.apiarist.infra.stack.StackView;
import dev.apiarist.infra.stack.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Lists the configuration's keys, the stack's outputs, and the resources that must stay. */
class InterfaceTest {
  /** Resources that hold data, run machines, or have an address that users wrote down. */
  private static final Set<String> KEPT =
      Set.of(
          "AWS::AutoScaling::AutoScalingGroup",
          "AWS::DynamoDB::Table",
          "AWS::EC2::LaunchTemplate",
          "AWS::EC2::SecurityGroup",
          "AWS::EC2::Subnet",
          "AWS::EC2::VPC",
          "AWS::EFS::FileSystem",
          "AWS::ElasticLoadBalancingV2::LoadBalancer",
          "AWS::ElasticLoadBalancingV2::TargetGroup",
          "AWS::IAM::InstanceProfile",
          "AWS::KMS::Key",
          "AWS::Lambda::Url",
          "AWS::S3::Bucket",
          "AWS::SNS::Topic",
          "Custom::ApiaristCluster");

  @Test
  void keepsWhatUsersWriteAgainst() throws IOException {
    Set<String> found = new TreeSet<>();
    Map<String, List<String>> rows = DocumentedKeys.rows();
    DocumentedKeys.read()
        .forEach(
            (path, key) -> {
              List<String> row = rows.getOrDefault(path, List.of("", "", ""));
              String fallback = row.get(1).replaceAll("^`|`$", "");
              found.add("key %s = %s (%s)".formatted(path, fallback, row.get(2)));
              String section = path.substring(0, path.lastIndexOf('.') + 1);
              key.formerNames()
                  .forEach(name -> found.add("alias " + section + name + " = " + path));
            });
    for (StackView stack :
        List.of(
            Stacks.rich(),
            Stacks.of(Stacks.CHEAP),
            Stacks.given(),
            Stacks.of(Files.readString(Path.of("../examples/shop/apiarist.yaml"))),
            Stacks.of(Stacks.INGRESS),
            Stacks.of(Stacks.SIZES),
            Stacks.of(Stacks.ROLES))) {
      stack.section("Outputs").keySet().forEach(output -> found.add("output " + output));
      stack.resources().values().stream()
          .filter(resource -> KEPT.contains(resource.type()))
          .forEach(resource -> found.add("resource " + resource.type() + " " + resource.id()));
      // New code and the handler's name do not reach a function at the same time.
      stack
          .all("AWS::Lambda::Function")
          .forEach(function -> found.add("handler " + function.at("Handler")));
    }
    RecordedInterface.check("deployment", found);
  }
}
