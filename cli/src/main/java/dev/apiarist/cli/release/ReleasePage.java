package dev.apiarist.cli.release;

import dev.apiarist.cli.release.site.PageCheck;
import dev.apiarist.cli.release.site.StackSite;
import dev.apiarist.cli.run.ShortTask;
import dev.apiarist.cli.run.TemporaryTaskCheck;
import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.plan.Page;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Puts together the requests for the page that a release must pass.
 *
 * @param outside asks at the site's address
 * @param logins returns the registry login for an image
 */
record ReleasePage(
    StackSite site, PageCheck outside, ShortTask tasks, Function<Image, String> logins) {
  /**
   * @param images returns the image of a built service, once it is pushed
   */
  Page of(List<BuiltService> built, Function<String, Image> images, Consumer<String> warnings) {
    String service = site.service();
    Optional<TaskCheck> direct = direct(built, images, warnings);
    boolean mayBeAnothers = direct.isPresent() && site.mayGetAnotherAnswer();
    return new Page(
        outside.page().toString(),
        service,
        () ->
            outside.run().or(() -> mayBeAnothers ? prove(direct.orElseThrow()) : Optional.empty()),
        outside::runEarly,
        direct.map(
            it -> new TemporaryTaskCheck(tasks.swarm(), tasks.time(), tasks.messages(), it::run)));
  }

  /** Returns the check that asks the service's own tasks, or warns that there can be none. */
  private Optional<TaskCheck> direct(
      List<BuiltService> built, Function<String, Image> images, Consumer<String> warnings) {
    boolean hasPort = site.requestFor(outside.page()).isPresent();
    Optional<String> client = client(built, site.service());
    if (hasPort && client.isPresent()) {
      return Optional.of(
          new TaskCheck(
              outside, site::requestFor, () -> images.apply(client.get()), tasks, logins));
    }
    String why =
        "the check cannot ask %s itself, because %s"
            .formatted(
                site.service(),
                hasPort
                    ? "no image of the project has sh, and bash, curl or wget"
                    : "its labels do not name one port for plain HTTP");
    site.requireOwnAnswerWithoutTasks(why);
    warnings.accept(
        why + ". So users reach a new version before the check, which relies on the proxy");
    return Optional.empty();
  }

  /** The answer at the site's address may be that of an old site, to which a proxy still leads. */
  private Optional<String> prove(TaskCheck direct) {
    return direct
        .run(site.service())
        .map(
            it ->
                "the site works, but that answer is not from this release. At %s itself, %s"
                    .formatted(site.service(), it));
  }

  /** Prefers the image of the service itself, which its node has already. */
  private static Optional<String> client(List<BuiltService> built, String service) {
    return built.stream()
        .filter(BuiltService::canRequestPages)
        .map(it -> it.spec().name())
        .max(Comparator.comparing(service::equals));
  }
}
