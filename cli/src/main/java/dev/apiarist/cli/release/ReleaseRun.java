package dev.apiarist.cli.release;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.destination.ResolvedDestination;
import dev.apiarist.cli.destination.StackVariables;
import dev.apiarist.cli.release.image.ReleaseImage;
import dev.apiarist.cli.release.needs.MissingResource;
import dev.apiarist.cli.release.site.PageCheck;
import dev.apiarist.cli.release.site.StackSite;
import dev.apiarist.cli.run.ShortTask;
import dev.apiarist.cli.stack.DeployFlags;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.files.AwsSecrets;
import dev.apiarist.cli.stack.files.RegistryLogins;
import dev.apiarist.cli.stack.files.StackReader;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cli.stack.files.WantedStack;
import dev.apiarist.cli.stack.plan.Page;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Service;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * One run of {@code release}. It reads and builds first, then creates what is missing, and deploys
 * last.
 */
final class ReleaseRun {
  private final ReleaseFacts facts;
  private final ResolvedDestination target;
  private final ReleaseFlags flags;
  private final Prerequisites prerequisites;
  private final Terminal out;

  /**
   * @param docker the variables that lead Docker's command to a manager
   * @param host the address of that manager
   */
  ReleaseRun(
      ReleaseFacts facts,
      ReleaseFlags flags,
      Map<String, String> docker,
      String host,
      Terminal out) {
    this.facts = facts;
    this.target = facts.target();
    this.flags = flags;
    this.prerequisites = new Prerequisites(facts, docker, new AwsSecrets(target.shell(), host));
    this.out = out;
  }

  /**
   * @param existing the images of {@code --image}, by their variables
   */
  void run(Map<String, String> existing) {
    ProjectImages images = new ProjectImages(facts, existing, flags.deploy.isQuiet(), out);
    new StackPreflight(facts, this::warn).requireNoFaults();
    Optional<PageCheck> outside = facts.site().check();
    List<MissingResource> missing = prerequisites.findMissing(images.repositories());
    if (target.hasQueuePolicies()) {
      checkQueues();
    }
    if (flags.createsOnly) {
      createOnly(missing);
      return;
    }

    warnOfLocalVariables();
    images.obtain();
    List<BuiltService> built =
        facts.outline().services().stream().flatMap(it -> built(it, images).stream()).toList();
    new ImageFindings(built, facts.swarm().nodes()).requireRunnable();
    if (!flags.resolveImage.equals("never")) {
      images.requireOthersInRegistries(logins());
    }
    Optional<Page> page = outside.map(it -> page(it, built, images));
    if (flags.deploy.isDryRun() && !missing.isEmpty()) {
      describe(missing);
      out.line("the services cannot be planned before that");
      out.success("this was a dry run: nothing has changed");
      return;
    }
    if (!flags.deploy.isDryRun()) {
      prerequisites.create(missing, out);
      images.push();
    }
    deploy(images, page);
  }

  private void checkQueues() {
    List<Service> running =
        facts.site().routes().present().stream().map(LiveService::service).toList();
    prerequisites.queues().requireTimeForLongerJobs(running, target.awsCommand());
    prerequisites.queues().warnings().forEach(this::warn);
  }

  private void createOnly(List<MissingResource> missing) {
    if (flags.deploy.isDryRun()) {
      describe(missing);
      out.success("this was a dry run: nothing has changed");
      return;
    }
    prerequisites.create(missing, out);
    out.success(target.destination().name() + " has all that a release needs");
  }

  private void describe(List<MissingResource> missing) {
    missing.forEach(it -> out.line(it.what() + " will be created"));
  }

  private void warnOfLocalVariables() {
    StackVariables.ignoredFor(target.destination())
        .forEach(it -> warn("your shell's " + it + " counts only in the local cloud"));
  }

  private Page page(PageCheck outside, List<BuiltService> built, ProjectImages images) {
    ShortTask tasks = new ShortTask(facts.swarm(), Time.REAL, out::line);
    return new ReleasePage(facts.site(), outside, tasks, logins())
        .of(built, it -> images.of(it).orElseThrow().reference(), this::warn);
  }

  private Function<Image, String> logins() {
    return flags.deploy.sendsLogin() ? new RegistryLogins(Map.of())::of : _ -> "";
  }

  private Optional<BuiltService> built(Spec spec, ProjectImages images) {
    return images
        .of(spec.name())
        .map(ReleaseImage::local)
        .map(
            it ->
                new BuiltService(
                    spec, it, facts.project().settings().health(), facts.site().access()));
  }

  private void deploy(ProjectImages images, Optional<Page> page) {
    Map<String, String> found = new HashMap<>(images.variables());
    Optional<String> queues = prerequisites.queues().baseUrl();
    queues.ifPresent(it -> found.put(StackVariables.QUEUES, it));
    StackReader reader =
        new StackReader(
            facts.project().files(),
            facts.variables().of(target.destination(), found),
            flags.deploy.dockerFlags(flags.resolveImage),
            prerequisites.values(),
            flags.deploy.isDryRun(),
            it -> showUnlessExpected(it, images));
    Optional<String> localAws = queues.flatMap(target::endpointForTasks);
    flags.deploy.deploy(
        facts.swarm(),
        target.cluster(),
        target.destination().variables(),
        out,
        new DeployFlags.Request(
            swarm -> withAdditions(reader.read(swarm), swarm, images, localAws),
            flags.resolveImage,
            false,
            page));
    StackSite site = facts.site();
    if (!flags.deploy.isDryRun() && site.exists()) {
      out.plain(target.describeAddress(site.access().orElseThrow(), site::isRouted));
    }
  }

  /** Prints Docker's message, unless it is about {@code build} or an image of a dry run. */
  private void showUnlessExpected(String message, ProjectImages images) {
    if (!message.equals("Ignoring unsupported options: build") && !images.isUnpushedIn(message)) {
      out.line(message);
    }
  }

  private WantedStack withAdditions(
      WantedStack wanted, Swarm swarm, ProjectImages images, Optional<String> localAws) {
    StackState state = swarm.state();
    Map<String, WantedService> services = new TreeMap<>();
    Map<Image, Set<String>> volumes = new HashMap<>();
    wanted
        .services()
        .forEach(
            (name, service) -> {
              Spec spec =
                  built(service.spec(), images)
                      .map(
                          it ->
                              new ServiceAdditions(it, localAws, () -> hasHealthPage(it))
                                  .apply(state.find(name)))
                      .orElse(service.spec());
              images.of(name).ifPresent(it -> volumes.put(spec.image(), it.local().volumes()));
              services.put(name, new WantedService(spec, service.login(), service.dependsOn()));
            });
    facts
        .variables()
        .fileSystem(target.destination())
        .ifPresent(it -> new FolderCreation(it, target.stack(), state).addTo(services));
    return new WantedStack(services, wanted.redaction(), volumes, wanted.doubts());
  }

  private boolean hasHealthPage(BuiltService service) {
    String path = service.healthPage().orElseThrow();
    boolean hasPage = facts.site().servesNow(service.spec().name(), path);
    if (!hasPage) {
      warn(
          "%s does not seem to have its health page %s, so its tasks still count as healthy with 404. Set x-apiarist.health to a page that exists, or else to any"
              .formatted(service.spec().name(), path));
    }
    return hasPage;
  }

  private void warn(String text) {
    ("warning: " + text).lines().map(Excerpt::printable).forEach(out::line);
  }
}
