package dev.apiarist.local.aws;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Serves functions and nodes in the least convenient way that AWS may: it throttles, returns short
 * pages, and answers reads with the state of a moment ago. The account's administrator gets the
 * plain service, so that tests and users see the true state.
 */
public final class PessimisticService implements AwsService.Wrapper {
  /** How old the answer to a read can be. */
  static final Duration LAG = Duration.ofSeconds(2);

  /**
   * The services whose reads lag. EC2 says so
   * (https://docs.aws.amazon.com/ec2/latest/devguide/eventual-consistency.html). The others promise
   * no read after a write.
   */
  private static final Set<String> LAGGING = Set.of("ec2", "autoscaling", "elasticloadbalancing");

  private final AwsService service;
  private final InstantSource clock;
  private final Pessimism pessimism;
  private final ShortPages pages = new ShortPages();
  private final Map<String, Answer> recentAnswers = new ConcurrentHashMap<>();
  private final Set<String> throttledCallers = ConcurrentHashMap.newKeySet();
  private final AtomicLong writes = new AtomicLong();

  /** An answer, with the number of writes before it. */
  private record Answer(AwsResponse response, Instant at, long writes) {}

  /** Wraps a service. */
  public PessimisticService(AwsService service, Pessimism pessimism, InstantSource clock) {
    this.service = service;
    this.clock = clock;
    this.pessimism = pessimism;
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    if (!request.caller().arn().contains(":assumed-role/")) {
      return service.handle(request);
    }
    // The same calls of a role get the same treatment in each run, whatever the others do.
    String role = request.caller().arn().split("/", -1)[1];
    Pessimism choice = pessimism.about(role + " " + request.operation());
    throttleSometimes(request, choice);
    return pages.serve(
        request,
        choice.about("pages"),
        () -> isLaggingRead(request) ? read(request, choice.about("lag")) : write(request));
  }

  /** The throttling is brief: the caller's next request is served. */
  private void throttleSometimes(AwsRequest request, Pessimism choice) {
    String caller = request.caller().accessKey();
    if (!throttledCallers.remove(caller) && choice.throttles()) {
      throttledCallers.add(caller);
      throw switch (request.service()) {
        case "ec2" -> new AwsException(503, "RequestLimitExceeded", "Request limit exceeded.");
        case "lambda" -> new AwsException(429, "TooManyRequestsException", "Rate Exceeded.");
        default ->
            new AwsException(
                400,
                request.http().header("x-amz-target").isPresent()
                    ? "ThrottlingException"
                    : "Throttling",
                "Rate exceeded");
      };
    }
  }

  private static boolean isLaggingRead(AwsRequest request) {
    return LAGGING.contains(request.service()) && request.operation().startsWith("Describe");
  }

  /** May repeat a recent answer from before the last write, like a replica that lags. */
  private AwsResponse read(AwsRequest request, Pessimism choice) {
    Instant now = clock.instant();
    recentAnswers.values().removeIf(answer -> !answer.at().plus(LAG).isAfter(now));
    String question = request.operation() + new TreeMap<>(request.form());
    Answer current = new Answer(service.handle(request), now, writes.get());
    Answer kept =
        recentAnswers.merge(
            question,
            current,
            (earlier, _) -> earlier.writes() < current.writes() ? earlier : current);
    return kept.writes() < current.writes() && choice.lags() ? kept.response() : current.response();
  }

  private AwsResponse write(AwsRequest request) {
    AwsResponse response = service.handle(request);
    writes.incrementAndGet();
    return response;
  }

  @Override
  public AwsService service() {
    return service;
  }
}
