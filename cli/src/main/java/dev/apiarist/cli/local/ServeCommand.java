package dev.apiarist.cli.local;

import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.cli.access.Endpoints;
import dev.apiarist.cli.report.ConsoleServer;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.local.cloud.LocalCloudOptions;
import dev.apiarist.local.engine.Docker;
import dev.apiarist.local.engine.DockerMachines;
import dev.apiarist.local.engine.ImageRegistry;
import dev.apiarist.local.engine.MachineNetwork;
import dev.apiarist.local.engine.NameResolution;
import java.io.IOException;
import java.time.Clock;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;

/** The server process that {@code up} starts. It runs the local cloud until it is stopped. */
@Command(name = "serve", hidden = true, description = "Run the local cloud in the foreground.")
public final class ServeCommand implements Callable<Integer> {
  @Override
  public Integer call() throws InterruptedException, IOException {
    Checkout checkout = Checkout.here();
    Docker docker = new Docker();
    MachineNetwork network = MachineNetwork.open(docker, checkout.installation());
    ImageRegistry.Address registry = ImageRegistry.Address.on(network, ImageRegistry.DEFAULT_PORT);
    DockerMachines machines =
        new DockerMachines(docker, network, registry, NameResolution.detect());
    LocalCloud cloud =
        LocalCloud.start(
            new LocalCloudOptions(
                checkout.cdkOut(),
                network.gateway(),
                CloudStarter.AWS_PORT,
                checkout.state(),
                machines,
                Clock.systemUTC()));
    new AccountFile(checkout).limit(cloud);
    Endpoints endpoints =
        new Endpoints(
            cloud.awsEndpoint().toString(),
            cloud.administrator().accessKey(),
            cloud.administrator().secretKey(),
            cloud.stackName(),
            cloud.outputs(),
            cloud.loadBalancerPorts(),
            "");
    ConsoleServer console = ConsoleServer.start(ClusterReports.of(endpoints::webhook));
    CountDownLatch stopped = new CountDownLatch(1);
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  console.close();
                  cloud.close();
                  stopped.countDown();
                }));
    Checkout.writeJson(checkout.endpointsFile(), endpoints.withConsole(console.url()));
    stopped.await();
    return 0;
  }
}
