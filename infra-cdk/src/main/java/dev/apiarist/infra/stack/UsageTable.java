package dev.apiarist.infra.stack;

import dev.apiarist.bootstrap.EnrollSettings;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.settings.Section;
import java.util.List;
import java.util.Map;
import software.amazon.awscdk.services.dynamodb.Table;
import software.amazon.awscdk.services.iam.PolicyStatement;
import software.constructs.Construct;

/**
 * The DynamoDB table with the last report of each node about its use
 * (docs/adr/0145-nodes-report-their-use.md). Nodes have no access to the {@link StateTable}.
 */
final class UsageTable {
  private UsageTable() {}

  /** Whether the cluster has the table. */
  static boolean isEnabled(ClusterConfig config) {
    return EnrollSettings.readMeasuresUsage(
        Section.lenient("", config.settings()).section("metrics"));
  }

  static boolean isReadBy(FunctionKind kind, ClusterConfig config) {
    return isEnabled(config) && (kind == FunctionKind.CONTROLLER || kind == FunctionKind.WEBHOOK);
  }

  static Table create(Construct scope, ResourceNames resourceNames) {
    Table table = StateTable.builder(scope, "UsageTable", resourceNames.usageTable()).build();
    NagExemptions.usageTable(table);
    return table;
  }

  /**
   * Allows an instance to replace its own item. EC2 sets {@code aws:userid} to {@code <role
   * ID>:<instance ID>}:
   * https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_variables.html#principaltable.
   */
  static PolicyStatement writeOwnItem(PolicyStatements policyStatements) {
    return PolicyStatements.onlyIf(
        allow("ReportOwnUsage", List.of("dynamodb:PutItem"), policyStatements),
        "ForAllValues:StringEquals",
        Map.of("dynamodb:LeadingKeys", List.of("${aws:userid}")));
  }

  /** Allows reading the reports. The controller also gives the nodes their thresholds. */
  static PolicyStatement access(FunctionKind kind, PolicyStatements policyStatements) {
    List<String> actions =
        kind == FunctionKind.CONTROLLER
            ? List.of("dynamodb:Scan", "dynamodb:UpdateItem")
            : List.of("dynamodb:Scan");
    return allow("ReadUsage", actions, policyStatements);
  }

  private static PolicyStatement allow(
      String id, List<String> actions, PolicyStatements statements) {
    String arn = statements.arn("dynamodb", "table", statements.resourceNames().usageTable());
    return PolicyStatements.allow(id, actions, List.of(arn));
  }
}
