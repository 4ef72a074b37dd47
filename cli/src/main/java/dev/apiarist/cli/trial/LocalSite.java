package dev.apiarist.cli.trial;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.ConfigurationFile;
import dev.apiarist.cli.access.Server;
import dev.apiarist.cli.access.ServiceControlPolicy;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.local.CloudStarter;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.local.account.ImitatedAccount;
import dev.apiarist.local.account.ImitatedAccount.Trait;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.engine.Docker;
import dev.apiarist.local.engine.ResourceCleanup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A local cloud that a trial starts for itself. A file with the trial's name marks it. */
record LocalSite(String name, TrialSize size, Checkout checkout, Programs programs)
    implements Site {
  /** The account for which the small trial is made. */
  static final Set<Trait> NEW_ACCOUNT = Set.of(Trait.NEW, Trait.FREE_PLAN, Trait.FIXED_POLICIES);

  @Override
  public void prepare(ConfigurationFile configuration) {
    requireNoCloud();
    System.out.println("The trial " + name + " runs in the local cloud, at no cost.");
    if (size == TrialSize.SMALL) {
      System.out.println("It imitates a new account: 5 vCPUs, the Free plan and one region.");
      try (ImitatedAccount account = new ImitatedAccount(NEW_ACCOUNT)) {
        account.bootstrap();
        new TrialPreflight(new AwsAccess(account.shell()), size).require(configuration);
      }
    }
  }

  @Override
  public boolean exists() {
    return Files.exists(mark());
  }

  /** Also refuses one that is starting or has crashed. */
  private void requireNoCloud() {
    if (Files.exists(checkout.state()) || !resources().isEmpty()) {
      throw new CommandException(
          "the trial needs a local cloud of its own, but one exists. To remove it: ./apiarist down");
    }
  }

  @Override
  public Cluster cluster() {
    return Cluster.inLocalCloud(name);
  }

  @Override
  public String place() {
    return "local";
  }

  @Override
  public void create(ConfigurationFile configuration, Instant expiry, Terminal screen) {
    requireNoCloud();
    Checkout.writePrivately(mark(), "");
    new CloudStarter(checkout, screen, List.of())
        .runInAccount(configuration, size == TrialSize.SMALL ? NEW_ACCOUNT : Set.of());
    if (size == TrialSize.SMALL) {
      requireImitation();
    }
  }

  /** Without the account's limits, a passed trial would say nothing about them. */
  private void requireImitation() {
    try {
      cluster().aws().aws().query("iam", "2010-05-08", "ListOpenIDConnectProviders", Map.of());
    } catch (DependencyException refused) {
      if (ServiceControlPolicy.hasRefused(refused.reason())) {
        return;
      }
    }
    throw new CommandException("the local cloud does not imitate a new account");
  }

  @Override
  public void update(Path configuration, Instant expiry, Terminal log) {
    throw new CommandException("the local cloud cannot update a stack");
  }

  @Override
  public Map<String, String> logs() {
    Map<String, String> logs = new TreeMap<>();
    if (exists()) {
      logs.putAll(Evidence.read(checkout.state().resolve("logs")));
      if (Files.exists(checkout.serverLog())) {
        logs.put("local-cloud.log", Checkout.read(checkout.serverLog()));
      }
    }
    return logs;
  }

  @Override
  public Remains remove(Terminal screen) {
    if (exists()) {
      List<ProcessHandle> running = programs.running();
      try {
        new Server(checkout).remove();
        // Docker may have finished creating a container for a command that was interrupted.
        List<String> left = resources();
        if (!left.isEmpty()) {
          throw new CommandException("left: " + String.join(", ", left));
        }
      } catch (RuntimeException failed) {
        // The next attempt needs the mark.
        Checkout.writePrivately(mark(), "");
        throw failed;
      } finally {
        running.forEach(ProcessHandle::destroyForcibly);
      }
    }
    return new Remains(List.of(), List.of());
  }

  private Path mark() {
    return checkout.state().resolve(name);
  }

  private List<String> resources() {
    ResourceCleanup found = ResourceCleanup.of(new Docker(), checkout.installation());
    return Stream.concat(found.containers().stream(), found.networks().stream()).toList();
  }
}
