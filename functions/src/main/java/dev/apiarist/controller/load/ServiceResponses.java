package dev.apiarist.controller.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.LoadTarget;
import dev.apiarist.cluster.load.Responses;
import dev.apiarist.routing.ServiceRoutes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The responses of a service in the last minutes, at all routers.
 *
 * @param reports the minutes of each router that reports the service
 * @param routers how many routers run
 */
public record ServiceResponses(List<List<Responses>> reports, int routers) {
  /** An outage of one minute can be part of the reports of three minutes. */
  private static final int LASTING_MINUTES = 4;

  /** With little traffic, single errors are a high share. */
  private static final int MIN_ERRORS = 5;

  /** Whether routers should report a service. Traefik reports nothing. */
  public static boolean areExpected(Service service) {
    return ServiceRoutes.exist(service);
  }

  /** Empty if no router reports the service. */
  public static Optional<ServiceResponses> of(
      Service service, List<RouterResponses> routers, Instant now) {
    List<List<Responses>> reports =
        routers.stream()
            .map(router -> router.minutesOf(service.name(), now))
            .filter(minutes -> sum(minutes).seconds() > 0)
            .toList();
    return reports.isEmpty()
        ? Optional.empty()
        : Optional.of(new ServiceResponses(reports, routers.size()));
  }

  private static Responses sum(List<Responses> minutes) {
    return minutes.stream().reduce(Responses.NOT_COUNTED, Responses::plusLater);
  }

  public Responses total() {
    return reports.stream()
        .map(ServiceResponses::sum)
        .reduce(Responses.NOT_COUNTED, Responses::plusConcurrent);
  }

  /** Each router has counted for another time. */
  public double perSecond() {
    return reports.stream()
        .map(ServiceResponses::sum)
        .mapToDouble(it -> (double) it.count() / it.seconds())
        .sum();
  }

  public int missingRouters() {
    return routers - reports.size();
  }

  /** Whether at least this share of the requests has failed, and more than a few. */
  public boolean isHigh(double percent) {
    return total().errors() >= MIN_ERRORS && total().hasErrorsOfAtLeast(percent);
  }

  /** Whether the share is high in total, and in most of the minutes. */
  public boolean staysHigh(double percent) {
    long minutes =
        IntStream.range(0, RouterResponses.MINUTES)
            .filter(age -> minute(age).hasErrorsOfAtLeast(percent))
            .count();
    return minutes >= LASTING_MINUTES && isHigh(percent);
  }

  /** Whether the share is known to be lower. That needs requests, and every router's report. */
  boolean isBelow(double percent) {
    return missingRouters() == 0 && total().count() > 0 && !total().hasErrorsOfAtLeast(percent);
  }

  private Responses minute(int age) {
    return reports.stream()
        .map(minutes -> minutes.get(age))
        .reduce(Responses.NOT_COUNTED, Responses::plusConcurrent);
  }

  /** For example: {@code 4.2 a second, 12% with status 5xx (151 of 1260 in 5 minutes)}. */
  public String describe() {
    Responses total = total();
    String time =
        total.seconds() < 120 ? total.seconds() + " seconds" : total.seconds() / 60 + " minutes";
    String figures =
        total.count() == 0
            ? "none in " + time
            : "%s a second, %s%% with status 5xx (%d of %d in %s)"
                .formatted(
                    LoadTarget.number(perSecond()),
                    LoadTarget.number(total.errorPercent().orElseThrow()),
                    total.errors(),
                    total.count(),
                    time);
    return missingRouters() == 0
        ? figures + describeRecovery()
        : "%s, but reports of %d of %d routers are missing"
            .formatted(figures, missingRouters(), routers);
  }

  /** The share falls slowly after a rollback, which could tempt somebody to roll back again. */
  private String describeRecovery() {
    List<Responses> clean =
        IntStream.range(0, RouterResponses.MINUTES)
            .mapToObj(this::minute)
            .takeWhile(it -> it.errors() == 0)
            .toList();
    long requests = sum(clean).count();
    return requests > 0 && total().errors() > 0 ? ", but none of the last " + requests : "";
  }
}
