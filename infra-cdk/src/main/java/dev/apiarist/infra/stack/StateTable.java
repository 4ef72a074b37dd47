package dev.apiarist.infra.stack;

import software.amazon.awscdk.RemovalPolicy;
import software.amazon.awscdk.services.dynamodb.Attribute;
import software.amazon.awscdk.services.dynamodb.AttributeType;
import software.amazon.awscdk.services.dynamodb.BillingMode;
import software.amazon.awscdk.services.dynamodb.ITable;
import software.amazon.awscdk.services.dynamodb.PointInTimeRecoverySpecification;
import software.amazon.awscdk.services.dynamodb.StreamViewType;
import software.amazon.awscdk.services.dynamodb.Table;
import software.amazon.awscdk.services.dynamodb.TableEncryption;
import software.constructs.Construct;

/**
 * The DynamoDB table for leases, locks and the journal. It is deleted with the stack, because an
 * old lease would prevent a new cluster with the same name from starting. With point-in-time
 * recovery, DynamoDB keeps a backup of the deleted table for 35 days.
 */
final class StateTable extends Construct {
  private final Table table;

  /**
   * @param streaming whether the table has a stream of new items
   */
  StateTable(Construct scope, ResourceNames resourceNames, boolean streaming) {
    super(scope, "State");
    Table.Builder builder =
        builder(this, "Table", resourceNames.table())
            .sortKey(key("sk"))
            .pointInTimeRecoverySpecification(
                PointInTimeRecoverySpecification.builder()
                    .pointInTimeRecoveryEnabled(true)
                    .build());
    if (streaming) {
      builder.stream(StreamViewType.NEW_IMAGE);
    }
    table = builder.build();
  }

  /** Starts a table with the settings that all tables of a cluster have. */
  static Table.Builder builder(Construct scope, String id, String name) {
    return Table.Builder.create(scope, id)
        .tableName(name)
        .partitionKey(key("pk"))
        .timeToLiveAttribute("expiresAt")
        .billingMode(BillingMode.PAY_PER_REQUEST)
        // The account's key aws/dynamodb is created at its first use, which can fail the first
        // table of a region. An update changes the key in place:
        // https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-properties-dynamodb-table-ssespecification.html
        .encryption(TableEncryption.DEFAULT)
        .removalPolicy(RemovalPolicy.DESTROY);
  }

  ITable table() {
    return table;
  }

  private static Attribute key(String name) {
    return Attribute.builder().name(name).type(AttributeType.STRING).build();
  }
}
