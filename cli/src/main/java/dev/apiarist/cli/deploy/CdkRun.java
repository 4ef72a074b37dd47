package dev.apiarist.cli.deploy;

import dev.apiarist.cli.access.ClusterStack.StackResource;
import dev.apiarist.cli.access.ConfigurationFile;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.local.cloudformation.CloudAssembly;
import dev.apiarist.store.Remedies;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * A command of the CDK that is ready to run.
 *
 * @param account with the user's credentials
 * @param deployed the resources that the cluster's stack has now
 * @param command runs the CDK with the assembly, and returns its exit status
 */
record CdkRun(
    ConfigurationFile file,
    Account account,
    List<StackResource> deployed,
    CloudAssembly assembly,
    CdkArguments arguments,
    IntSupplier command) {
  ClusterConfig config() {
    return file.config();
  }

  String cluster() {
    return config().cluster().value();
  }

  /** Returns a text whose remedies reach this cluster, in its account and region. */
  String withRemedies(String text) {
    return Remedies.forCluster(cluster(), arguments.forRemedies(), text);
  }

  /** Compares the deployed stack with the assembly. */
  StackUpdate compare(Account reader) {
    return new StackUpdate(config(), reader, deployed, assembly);
  }
}
