package example;

import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.infra.stack.Swarm;
import software.amazon.awscdk.App;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.services.ec2.InstanceClass;
import software.amazon.awscdk.services.ec2.InstanceSize;
import software.amazon.awscdk.services.ec2.InstanceType;
import software.amazon.awscdk.services.ec2.Vpc;
import software.amazon.awscdk.services.rds.DatabaseInstance;
import software.amazon.awscdk.services.rds.DatabaseInstanceEngine;
import software.amazon.awscdk.services.rds.PostgresEngineVersion;
import software.amazon.awscdk.services.rds.PostgresInstanceEngineProps;

/** A shop: a swarm and a database in one VPC. */
public final class ShopApp {
  private static final String SWARM =
      """
      cluster: shop
      groups:
        web: {min: 1, max: 4}
      capacity: {relieve: on}
      """;

  private ShopApp() {}

  public static void main(String[] arguments) {
    App app = new App();
    // With this name, ./apiarist status shop and the other commands find the swarm.
    Stack stack = new Stack(app, "Apiarist-shop");
    Vpc vpc = Vpc.Builder.create(stack, "Vpc").maxAzs(2).build();
    Swarm swarm = new Swarm(stack, "Swarm", ConfigReader.parse("ShopApp", SWARM), vpc);
    DatabaseInstance.Builder.create(stack, "Database")
        .vpc(vpc)
        .engine(
            DatabaseInstanceEngine.postgres(
                PostgresInstanceEngineProps.builder().version(PostgresEngineVersion.VER_17).build()))
        .instanceType(InstanceType.of(InstanceClass.T4G, InstanceSize.MICRO))
        .storageEncrypted(true)
        .build()
        .getConnections()
        .allowDefaultPortFrom(swarm.workerSecurityGroup());
    app.synth();
  }
}
