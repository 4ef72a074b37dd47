package dev.apiarist.http;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.port.ContainerInspection;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.convert.ContainerConverter;
import dev.apiarist.convert.ContainerConverter.Finding;
import dev.apiarist.convert.HostAccessCheck;
import dev.apiarist.convert.InspectionReader;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ManagerDirectory;
import dev.apiarist.request.InvalidRequestException;
import dev.apiarist.request.RequestJournal;
import dev.apiarist.request.ResourceIdKind;
import dev.apiarist.settings.ServiceRole;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/promote}: creates a service from a plain container and reports the settings that
 * it cannot keep. The body is the output of {@code docker inspect}; without a body, {@code
 * ?container=} is the ID of a container on a manager.
 *
 * @param hostAccess whether created services may have access to their host
 */
record PromoteEndpoint(ManagerDirectory directory, boolean hostAccess, RequestJournal journal) {
  private static final int MAX_EXCERPT = 200;

  /** Swarm's rule for service names (moby/swarmkit manager/controlapi/common.go). */
  private static final Pattern NAME =
      Pattern.compile("(?=.{1,63}$)[A-Za-z0-9](?:[A-Za-z0-9_-]*[A-Za-z0-9])?");

  HttpResponse handle(QueryString query, String body) {
    boolean dryRun = query.isOn("dry-run", query.has("dry-run"));
    Subject subject = Subject.REQUEST;
    try {
      SwarmClient manager = directory.open().api();
      ContainerInspection inspection = inspection(manager, query.get("container"), body);
      String name = name(query.get("name"), inspection);
      subject = Subject.service(name);
      ContainerConverter converter = ContainerConverter.of(inspection, name, manager.networks());
      Optional<Service> present = manager.findService(name);
      if (present.isPresent()) {
        return alreadyCreated(present.get(), converter);
      }
      refuseAccess(converter);
      return dryRun ? dryRun(name, converter) : create(manager, name, converter);
    } catch (InvalidRequestException refused) {
      return refused(subject, refused);
    } catch (IllegalArgumentException invalid) {
      return refused(subject, new InvalidRequestException(String.valueOf(invalid.getMessage())));
    } catch (DependencyException failed) {
      return failed.code() == ErrorCode.REFUSED
          ? refused(
              subject,
              new InvalidRequestException(409, "The swarm refused: " + failed.getMessage()))
          : failed(subject, failed);
    }
  }

  private static ContainerInspection inspection(SwarmClient manager, String id, String body) {
    if (!body.isBlank()) {
      return InspectionReader.read(body);
    }
    if (id.isEmpty()) {
      throw new InvalidRequestException(
          "No docker inspect output in the body and no container ID in the query");
    }
    return manager
        .inspectContainer(ResourceIdKind.CONTAINER.check(id))
        .orElseThrow(
            () ->
                new InvalidRequestException(
                    404,
                    "No manager runs container "
                        + id
                        + ". If it runs on a worker, send its docker inspect output"));
  }

  private static String name(String asked, ContainerInspection inspection) {
    String name =
        asked.isEmpty()
            ? Json.textAt(inspection.container(), "", "Name").replaceFirst("^/", "")
            : asked;
    if (!NAME.matcher(name).matches()) {
      throw new InvalidRequestException(
          "Invalid service name '"
              + Excerpt.of(name, MAX_EXCERPT)
              + "': give another name (1 to 63 letters, digits, - and _) with ?name=");
    }
    return name;
  }

  /** Answers a retry: the first attempt has created the service. */
  private HttpResponse alreadyCreated(Service present, ContainerConverter converter) {
    String container =
        Json.textAt(converter.spec(), "", "Labels", ContainerConverter.PROMOTED_FROM);
    if (container.isEmpty()
        || !container.equals(present.labels().get(ContainerConverter.PROMOTED_FROM))) {
      throw new InvalidRequestException(
          409, "Service " + present.name() + " already exists: give another name with ?name=");
    }
    String message = "Service " + present.name() + " was already created from this container";
    journal.recordNoChange(DecisionKind.PROMOTE, Subject.of(present), message, inputs(converter));
    Map<String, Object> details = details(present.name(), converter);
    details.put("id", present.id().value());
    return HttpResponse.ok(message).with(details);
  }

  private void refuseAccess(ContainerConverter converter) {
    // The variable may come from the image, whose author must not choose a role.
    if (Json.textsAt(converter.spec(), "TaskTemplate", "ContainerSpec", "Env").stream()
        .anyMatch(it -> it.startsWith(ServiceRole.VARIABLE + "="))) {
      throw new InvalidRequestException(
          409,
          "The container has "
              + ServiceRole.VARIABLE
              + ", which gives it an AWS role. Remove the variable, or deploy the service yourself");
    }
    List<String> found = hostAccess ? List.of() : HostAccessCheck.of(converter.spec());
    if (!found.isEmpty()) {
      throw new InvalidRequestException(
          409,
          "The container has "
              + String.join(", ", found)
              + ", which gives access to the host. Allow this with webhook.promoteHostAccess:"
              + " true");
    }
  }

  private HttpResponse dryRun(String name, ContainerConverter converter) {
    String message = "Would create service " + name + summary(converter);
    journal.recordNoChange(
        DecisionKind.PROMOTE, Subject.service(name), "Dry run: " + message, inputs(converter));
    Map<String, Object> details = details(name, converter);
    details.put("spec", converter.spec());
    return HttpResponse.ok(message).with(details);
  }

  private HttpResponse create(SwarmClient manager, String name, ContainerConverter converter) {
    SwarmClient.CreatedService created = manager.createService(converter.spec());
    ContainerConverter stored = converter.withStoredSpec(created.spec());
    String message = "Created service " + name + summary(stored);
    Map<String, String> inputs = inputs(stored);
    inputs.put("id", created.id().value());
    journal.record(DecisionKind.PROMOTE, Subject.service(name), Outcome.DONE, message, inputs);
    Map<String, Object> details = details(name, stored);
    details.put("id", created.id().value());
    return HttpResponse.ok(message).with(details);
  }

  private static String summary(ContainerConverter converter) {
    int findings = converter.findings().size();
    return "; %d %s, see report"
        .formatted(findings, findings == 1 ? "setting differs" : "settings differ");
  }

  private static Map<String, Object> details(String name, ContainerConverter converter) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("service", name);
    details.put("carried", converter.convertedKeys());
    details.put("report", converter.findings().stream().map(PromoteEndpoint::tree).toList());
    return details;
  }

  private static Map<String, @Nullable Object> tree(Finding finding) {
    String kind = finding.kind().name().toLowerCase(Locale.ROOT);
    return Json.object("key", finding.key(), "kind", kind, "text", finding.text());
  }

  /** Describes the conversion for the journal. Only keys are recorded, as values may be secrets. */
  private static Map<String, String> inputs(ContainerConverter converter) {
    Map<String, String> inputs = new LinkedHashMap<>();
    Optional.ofNullable(Json.at(converter.spec(), "Labels", ContainerConverter.PROMOTED_FROM))
        .ifPresent(container -> inputs.put("container", container.toString()));
    List<String> dropped =
        converter.findings().stream()
            .filter(finding -> finding.kind() != Finding.Kind.CHANGED)
            .map(Finding::key)
            .toList();
    inputs.put("lost", String.join(", ", dropped));
    return inputs;
  }

  private HttpResponse refused(Subject subject, InvalidRequestException why) {
    journal.record(
        DecisionKind.PROMOTE, subject, Outcome.REFUSED, String.valueOf(why.getMessage()), Map.of());
    return HttpResponse.of(why);
  }

  private HttpResponse failed(Subject subject, DependencyException failed) {
    String message = "Unable to promote: " + failed.getMessage();
    journal.record(
        DecisionKind.PROMOTE,
        subject,
        Outcome.FAILED,
        message,
        Map.of("code", failed.code().name()));
    return HttpResponse.nok(500, message);
  }
}
