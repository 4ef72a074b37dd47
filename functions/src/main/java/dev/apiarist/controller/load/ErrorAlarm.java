package dev.apiarist.controller.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.LoadTarget;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Raises an alarm for a service whose share of 5xx responses stays at its label's, or above. */
public record ErrorAlarm(JournalWriter.Factory journals, InstantSource clock) {
  public static final String LABEL = "errorAlarm";

  private static final String TOPIC = "http-errors";

  /** Returns the label's share in percent; empty if the label is missing or has no effect. */
  public static Optional<Double> percent(Service service) {
    return service
        .label(LABEL)
        .flatMap(ErrorAlarm::parse)
        .filter(_ -> ServiceResponses.areExpected(service));
  }

  private static Optional<Double> parse(String value) {
    return Optional.of(value.strip())
        .filter(it -> it.matches("\\d{1,3}(\\.\\d{1,3})?%"))
        .map(it -> Double.valueOf(it.replace("%", "")))
        .filter(it -> it > 0 && it <= 100);
  }

  /** Says why this value of the label has no effect. An empty value switches the alarm off. */
  public static Optional<String> problem(Service service, String value) {
    if (value.isBlank()) {
      return Optional.empty();
    }
    if (parse(value).isEmpty()) {
      return Optional.of("must be a share above 0% and up to 100%, such as 5%, not " + value);
    }
    return ServiceResponses.areExpected(service)
        ? Optional.empty()
        : Optional.of(
            "needs a route of HAProxy, such as apiarist.port=80 with apiarist.servicePath=/");
  }

  /** Reads the routers' reports only if a service has the label. */
  public void check(ClusterState state) {
    List<Service> services =
        state.services().stream().filter(it -> percent(it).isPresent()).toList();
    List<RouterResponses> routers =
        services.isEmpty() ? List.of() : RouterResponses.ofRouters(state.tasks(), state.memory());
    Alarms alarms = new Alarms(journals, state.memory(), clock.instant());
    Map<Subject, String> causes = new HashMap<>();
    for (Service service : services) {
      cause(service, routers, alarms)
          .ifPresent(why -> causes.put(Subject.service(service.name()), why));
    }
    alarms.report(TOPIC, causes);
  }

  /** An alarm stays while it is unknown whether the service has recovered. */
  private Optional<String> cause(Service service, List<RouterResponses> routers, Alarms alarms) {
    double percent = percent(service).orElseThrow();
    Optional<ServiceResponses> responses = ServiceResponses.of(service, routers, clock.instant());
    if (responses.filter(it -> it.isBelow(percent)).isPresent()) {
      return Optional.empty();
    }
    String limit = service.labelKey(LABEL) + "=" + LoadTarget.number(percent) + "%";
    Optional<String> raised = alarms.raisedCause(TOPIC, Subject.of(service));
    return responses
        .filter(it -> raised.isPresent() ? it.isHigh(percent) : it.staysHigh(percent))
        .map(it -> "too many of its requests fail for %s: %s".formatted(limit, it.describe()))
        .or(() -> raised);
  }
}
