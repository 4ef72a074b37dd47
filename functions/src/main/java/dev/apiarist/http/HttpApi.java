package dev.apiarist.http;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ControllerTrigger;
import dev.apiarist.pass.LoadWakes;
import dev.apiarist.request.EventRequestReader;
import dev.apiarist.request.InvalidRequestException;
import dev.apiarist.request.RequestJournal;
import dev.apiarist.request.ScaleRequestHandler;
import dev.apiarist.request.ScaleResult;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP API: authenticates, rate-limits and dispatches requests. Paths, status codes and
 * messages are those of Docker Scaler (docs/api.md lists the differences).
 */
public final class HttpApi {
  private static final String OWNER = "owner";
  private static final String ALERTS = "alerts";
  private static final String ROUTERS = "routers";

  /** All routers share a token. This is enough for 1,000 that ask every 5 seconds. */
  private static final int ROUTER_REQUESTS_PER_MINUTE = 12_000;

  private final RequestSettings settings;
  private final RateLimiter rateLimiter;
  private final RateLimiter routerLimiter;
  private final ScaleRequestHandler requests;
  private final RescheduleEndpoint rescheduleEndpoint;
  private final PromoteEndpoint promoteEndpoint;
  private final AppTokens appTokens;
  private final SnsEndpointHandler sns;
  private final AlertsEndpoint alerts;
  private final ReportEndpoints reportEndpoints;
  private final MetricsEndpoint metrics;
  private final ConfigurationEndpoint configurations;

  /**
   * Wires the API without any network call.
   *
   * @param sns sends GET requests to SNS, for messages that a topic delivers by HTTPS; follows no
   *     redirects, and fails with a {@code DependencyException}
   * @param observer reads the cluster state for plans and metrics
   * @param controller starts the controller when a router reports a rise of load
   * @param log receives JSON lines: metrics, and failures that do not affect the response
   */
  public HttpApi(
      RequestSettings settings,
      ClusterClients clients,
      Function<URI, String> sns,
      ClusterObserver observer,
      ControllerTrigger.Queue controller,
      Consumer<String> log) {
    RequestJournal journal = new RequestJournal(settings.cluster(), clients, log);
    this.settings = settings;
    this.rateLimiter = new RateLimiter(settings.webhook().requestsPerMinute(), clients.clock());
    this.routerLimiter =
        new RateLimiter(
            Math.max(ROUTER_REQUESTS_PER_MINUTE, settings.webhook().requestsPerMinute()),
            clients.clock());
    this.requests =
        new ScaleRequestHandler(
            settings.defaultWorkerGroup(),
            settings.webhook().windows(),
            settings.webhook().alarmRepeat(),
            settings.services(),
            observer,
            clients,
            journal);
    this.rescheduleEndpoint =
        new RescheduleEndpoint(clients.directory(), clients.leases(), clients.clock(), journal);
    this.promoteEndpoint =
        new PromoteEndpoint(clients.directory(), settings.webhook().promoteHostAccess(), journal);
    this.appTokens =
        new AppTokens(clients.parameters(), clients.leases(), clients.clock(), journal);
    this.sns =
        new SnsEndpointHandler(
            Set.copyOf(settings.webhook().snsTopics()),
            new SnsSignatureVerifier(sns, clients.clock()),
            sns,
            requests,
            journal);
    this.alerts =
        new AlertsEndpoint(clients.journals(), clients.leases(), clients.clock(), requests);
    this.reportEndpoints = new ReportEndpoints(clients, observer, settings);
    this.metrics =
        new MetricsEndpoint(clients.groups(), clients.directory(), clients.journal(), observer);
    this.configurations =
        new ConfigurationEndpoint(
            clients.journals(),
            clients.leases(),
            clients.clock(),
            new LoadWakes(clients.leases(), clients.clock(), controller::start));
  }

  /** Handles each request of an event that AWS invokes the function with. */
  public List<ScaleResult> handle(Map<String, @Nullable Object> event) {
    return ScaleRequestHandler.handleEach(EventRequestReader.of(event), requests::handleEvent);
  }

  /** Handles a request. Failures of AWS and Docker become responses; only defects are thrown. */
  public HttpResponse handle(HttpRequest request) {
    // A Function URL ends with a slash, so senders that append a path often send two.
    @Nullable Route route = route(request.path().replaceFirst("^/{2,}", "/"), request.query());
    if (route == null || isDisabled(route)) {
      return HttpResponse.notFound();
    }
    if (!route.accepts(request.method())) {
      return HttpResponse.empty(405);
    }
    if (route == Route.PING) {
      return HttpResponse.empty(200);
    }
    Optional<String> authorization = request.header("authorization");
    // SNS sends no token: its signature is verified instead.
    if (route == Route.SNS || settings.tokens().admits(authorization)) {
      return handleWithinLimit(route, request, OWNER, Optional.empty());
    }
    if (settings.alertTokens().admits(authorization)) {
      return route.needsOwner()
          ? HttpResponse.nok(
              403,
              "The alert token may scale, replicate, reschedule and read. This request needs the"
                  + " owner's token, parameter webhook-token")
          : handleWithinLimit(route, request, ALERTS, Optional.empty());
    }
    Optional<String> app;
    try {
      if (route == Route.ROUTES && appTokens.admitsRouter(authorization)) {
        return handleWithinLimit(route, request, ROUTERS, Optional.empty());
      }
      app = appTokens.authenticate(authorization);
    } catch (DependencyException failed) {
      return HttpResponse.nok(500, "Unable to check the token: " + failed.getMessage());
    }
    if (app.isEmpty()) {
      return unauthorized(request);
    }
    return route == Route.REPLICATE
        ? handleWithinLimit(route, request, "app of " + app.get(), app)
        : HttpResponse.nok(403, "This app token may only replicate " + app.get());
  }

  /** Handles an authenticated request within the caller's rate limit. */
  private HttpResponse handleWithinLimit(
      Route route, HttpRequest request, String caller, Optional<String> app) {
    RateLimiter limiter = caller.equals(ROUTERS) ? routerLimiter : rateLimiter;
    // SNS requests are not rate-limited: strangers could use up the limit with forged
    // messages.
    Optional<Duration> wait = route == Route.SNS ? Optional.empty() : limiter.admit(caller);
    if (wait.isPresent()) {
      return tooManyRequests(limiter, wait.get());
    }
    try {
      return dispatch(route, request, request.body(route.maxBodyBytes()), app);
    } catch (InvalidRequestException refused) {
      return HttpResponse.of(refused);
    }
  }

  /** Passes a request to its endpoint. The app is the only service that the sender may scale. */
  private HttpResponse dispatch(
      Route route, HttpRequest request, String body, Optional<String> app) {
    QueryString query = request.query();
    return switch (route) {
      case PING -> HttpResponse.empty(200);
      case SCALE_SERVICE ->
          HttpResponse.of(requests.handle(HttpRequestReader.service(query, body)));
      case SCALE_NODES -> HttpResponse.of(requests.handle(HttpRequestReader.nodes(query, body)));
      case RESCHEDULE_SERVICES -> rescheduleEndpoint.rescheduleAll();
      case RESCHEDULE_SERVICE -> rescheduleEndpoint.rescheduleService(query.get("service"));
      case REPLICATE ->
          app.flatMap(appTokens::limit).orElseGet(() -> replicate(request, body, app.orElse("")));
      case APP_TOKEN -> appTokens.issue(query);
      case PROMOTE -> promoteEndpoint.handle(query, body);
      case SNS -> sns.handle(body);
      case ALERTS -> alerts.handle(body);
      case STATUS -> reportEndpoints.status();
      case CHECKLIST -> reportEndpoints.checklist();
      case DECISIONS -> reportEndpoints.decisions(query);
      case RUN_LOG -> reportEndpoints.runLog(query);
      case METRICS -> metrics.handle();
      case ROUTES -> configurations.routes(request, body);
      case RULES -> configurations.rules(query.get("match[]"));
      case PLAN -> reportEndpoints.plan(query);
    };
  }

  private HttpResponse replicate(HttpRequest request, String body, String app) {
    String id = Route.replicaId(request.path());
    return HttpResponse.ofReplicate(
        requests.handle(HttpRequestReader.replicate(id, request.query(), body, app)));
  }

  private boolean isDisabled(Route route) {
    return (route == Route.SCALE_NODES && settings.defaultWorkerGroup().isEmpty())
        || (route == Route.SNS && !sns.isEnabled());
  }

  /** Finds the route of a path with or without the prefix, which may itself be {@code /v1}. */
  private @Nullable Route route(String path, QueryString query) {
    @Nullable Route route = Route.of(path, query);
    String prefix = settings.webhook().pathPrefix();
    return route == null && path.startsWith(prefix + "/")
        ? Route.of(path.substring(prefix.length()), query)
        : route;
  }

  /** Uses 503 instead of 429, as Alertmanager only retries after 5xx. */
  private static HttpResponse tooManyRequests(RateLimiter limiter, Duration wait) {
    return HttpResponse.nok(503, limiter.refusal(wait))
        .with("Retry-After", String.valueOf(RateLimiter.toSecondsRoundedUp(wait)));
  }

  private static HttpResponse unauthorized(HttpRequest request) {
    boolean presented = request.header("authorization").isPresent();
    return HttpResponse.nok(
            401,
            presented
                ? "The bearer token is not valid"
                : "A bearer token is required: send the header Authorization: Bearer <token>")
        .with(
            "WWW-Authenticate",
            presented
                ? "Bearer realm=\"apiarist\", error=\"invalid_token\""
                : "Bearer realm=\"apiarist\"");
  }
}
