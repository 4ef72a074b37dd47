package dev.apiarist.cli.release.site;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.program.Retry;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The request that a release must pass. It follows redirects within the site.
 *
 * @param hosts those of the site, possibly with {@code *.} before them
 * @param services the names of the stack's services. The answer of any other is no success
 */
public record PageCheck(
    Site site, String path, Set<String> hosts, Set<String> services, Proof proof, Time time) {
  /** A new route takes a moment to reach the routers, and a new router the load balancer. */
  private static final Duration TIME_TO_REACH = Duration.ofMinutes(2);

  /** The routers find a new task within seconds. Nothing watches the tasks meanwhile. */
  private static final Duration TIME_TO_FIND_TASK = Duration.ofSeconds(10);

  private static final Duration BACKOFF = Duration.ofSeconds(2);
  private static final int ATTEMPTS = 4;
  private static final int MOST_REDIRECTS = 10;

  /**
   * Why a request has failed.
   *
   * @param status 0 if the request has not reached the application
   */
  private record Problem(String text, int status) {
    boolean hasReached() {
      return status != 0;
    }

    /** A gateway also answers with these two while the application does not listen yet. */
    boolean isCertain() {
      return hasReached() && status != 502 && status != 504;
    }
  }

  /**
   * Refuses a release from a machine that cannot reach the routers. Its check would fail after the
   * migration, and roll a good release back.
   */
  public void requireConnection() {
    URI own = URI.create(site.address() + "/.apiarist/health");
    boolean hasProxy = site.proxy(own).isPresent();
    // The router answers this page with 200, so an error is the proxy's own.
    Predicate<Answer> isReached = it -> it.status() != 0 && (!hasProxy || it.status() < 400);
    Answer answer =
        new Retry(ATTEMPTS, BACKOFF, time::pause).until(isReached, () -> Answer.ask(site, own));
    if (!isReached.test(answer)) {
      String proxy = hasProxy ? " To bypass your proxy, add the site to NO_PROXY." : "";
      throw new CommandException(
          "this machine cannot reach %s, so the check would fail: %s\n  Does the cluster's ingress.from admit it? Is the router running?%s To release without the check, set x-apiarist.check to none"
              .formatted(site.address(), answer.text(), proxy));
    }
  }

  /** Refuses a release whose page works already, unless that is known to be the stack's own. */
  public void requireOwnAnswer() {
    if (proof == Proof.EXISTING_ROUTE) {
      return;
    }
    Answer answer = Answer.ask(site, page());
    if (answer.isSuccess() && answer.service().isEmpty()) {
      String advice =
          proof == Proof.BACKEND_HEADER
              ? "The answer is not from this cluster's router. Does the domain point to this cluster?"
              : "Name the host in the labels of this stack alone, or choose a page that only this application has.";
      throw new CommandException(
          "%s answers already, and the check could not tell that answer from this stack's\n  %s To release without the check, set x-apiarist.check to none"
              .formatted(page(), advice));
    }
  }

  public URI page() {
    return URI.create(site.address() + path);
  }

  /** Returns why the page has failed; empty if it works. */
  public Optional<String> run() {
    return repeat(it -> Answer.ask(site, it), within(TIME_TO_REACH)).map(Problem::text);
  }

  /** Returns only an error that the application itself has answered with. */
  public Optional<String> runEarly() {
    return repeat(it -> Answer.ask(site, it), within(TIME_TO_FIND_TASK))
        .filter(Problem::isCertain)
        .map(Problem::text);
  }

  /**
   * Like {@link #run}, but the requests go to a task, and not through a proxy.
   *
   * @param isRunning whether it is still worth waiting for the task
   */
  public Optional<String> runOn(Function<URI, Answer> task, BooleanSupplier isRunning) {
    BooleanSupplier hasTime = within(TIME_TO_REACH);
    return new PageCheck(site, path, hosts, services, Proof.OWN_TASK, time)
        .repeat(task, () -> hasTime.getAsBoolean() && isRunning.getAsBoolean())
        .map(Problem::text);
  }

  private BooleanSupplier within(Duration limit) {
    Instant deadline = time.instant().plus(limit);
    return () -> !time.instant().isAfter(deadline);
  }

  private Optional<Problem> repeat(Function<URI, Answer> client, BooleanSupplier mayWait) {
    int answers = 0;
    while (true) {
      Optional<Problem> problem = visit(client, page(), 0);
      if (problem.isPresent() && problem.get().hasReached()) {
        answers++;
      }
      if (problem.isEmpty() || answers == ATTEMPTS || !mayWait.getAsBoolean()) {
        return problem;
      }
      time.pause(BACKOFF);
    }
  }

  private Optional<Problem> visit(Function<URI, Answer> client, URI page, int redirects) {
    Answer answer = client.apply(page);
    if (answer.status() == 0) {
      return unreached(page + " gives no answer: " + answer.text());
    }
    // Only the first answer must be the stack's own: a redirect may lead to another stack's login.
    if (redirects == 0 && answer.service().filter(it -> !services.contains(it)).isPresent()) {
      String other = answer.service().get();
      return unreached("the router sends %s to %s, not to this stack".formatted(page, other));
    }
    if (!answer.isSuccess()) {
      String problem = page + " answers " + answer.text();
      // The router answers with 503 until it knows a task.
      return answer.status() == 503 && proof != Proof.OWN_TASK
          ? unreached(
              problem + ". Does the application listen on 0.0.0.0, at the port of apiarist.port?")
          : failed(answer, problem + advice(answer.status()));
    }
    if (redirects == 0 && proof == Proof.BACKEND_HEADER && answer.service().isEmpty()) {
      return unreached(page + " gets an answer that is not from this cluster's router");
    }
    if (answer.status() < 300 || answer.location().isEmpty()) {
      return Optional.empty();
    }
    return follow(client, page, answer, redirects + 1);
  }

  /** Follows a redirect within the site. One to another site, such as a login, is a success. */
  private Optional<Problem> follow(
      Function<URI, Answer> client, URI from, Answer answer, int redirects) {
    String location = answer.location().orElseThrow();
    Optional<Redirect> redirect = Redirect.read(from, location);
    if (redirect.isEmpty()) {
      return failed(answer, "%s redirects to %s, which is no address".formatted(from, location));
    }
    if (!redirect.get().staysWithin(hosts)) {
      return Optional.empty();
    }
    URI next = redirect.get().target();
    if (Site.portOf(next) == Site.HTTPS && !site.hasHttps()) {
      return failed(
          answer,
          "%s redirects to %s, but a destination without a domain has no HTTPS. Give it a domain in x-apiarist"
              .formatted(from, next));
    }
    if (redirects > MOST_REDIRECTS) {
      return failed(
          answer,
          "%s redirects again and again, last to %s. Does the application trust X-Forwarded-Proto?"
              .formatted(page(), next));
    }
    return visit(client, next, redirects);
  }

  private static Optional<Problem> unreached(String text) {
    return Optional.of(new Problem(text, 0));
  }

  private static Optional<Problem> failed(Answer answer, String text) {
    return Optional.of(new Problem(text, answer.status()));
  }

  private static String advice(int status) {
    return switch (status) {
      case 400 -> ". Does the application allow this host?";
      case 401, 403, 404 ->
          ". If that is intended, set x-apiarist.check to a page that works without a login";
      default -> "";
    };
  }
}
