package dev.apiarist.controller.labels;

import dev.apiarist.cluster.Disposable;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceLabels;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.load.CronLabel;
import dev.apiarist.cluster.load.LoadTarget;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.cluster.load.SleepLabel;
import dev.apiarist.controller.load.ErrorAlarm;
import dev.apiarist.settings.KeySuggestion;
import dev.apiarist.settings.Quantities;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds service labels that are meant for Apiarist but have no effect. */
public final class IneffectiveLabels {
  private static final Pattern LABEL =
      Pattern.compile("(apiarist\\.|com\\.df\\.)(.+?)((?:\\.\\d+)?)");

  /** A prefix that may be a misspelt {@code apiarist.}, and a name. */
  private static final Pattern OTHER_PREFIX =
      Pattern.compile("(?:\\w+\\.)??([A-Za-z]{6,10})[._/-](.+)");

  private static final Pattern BOUND = Pattern.compile("scale(WorkerNode)?(Min|Max|UpBy|DownBy)");

  private static final Pattern SCALING =
      Pattern.compile(
          "(apiarist|com\\.df)\\.(scale.+|autoscale|cpu|memory|warmUp|queue.*|metric([A-Z.].+)?|requests|schedule.*|cron|runTimeout|sleepAfter)");

  /** Begins each reason about a wrong value. A deployment refuses such a label. */
  private static final String MUST_BE = "must be ";

  /** Precedes the correction of a misspelt label. A deployment refuses such a label. */
  private static final String DID_YOU_MEAN = "; did you mean ";

  private static final Set<String> SWITCHES =
      Set.of("evacuate", "reschedule", "notify", "alertPersistent", "migration");

  /** Labels that only have an effect beside another one. */
  private static final Map<String, String> NEEDED =
      Map.ofEntries(
          Map.entry("reqPathReplace", "reqPathSearch"),
          Map.entry(CronLabel.TIMEOUT, "cron"),
          Map.entry("queuePerTask", "queue"),
          Map.entry("metricPerTask", "metric"),
          Map.entry("metricIfEmpty", "metric"),
          Map.entry("alertFor", "alertIf"),
          Map.entry("alertLabels", "alertIf"),
          Map.entry("alertAnnotations", "alertIf"),
          Map.entry("alertPersistent", "alertIf"),
          Map.entry("scrapeInterval", "scrapePort"),
          Map.entry("scrapeTimeout", "scrapePort"),
          Map.entry("metricsPath", "scrapePort"));

  private IneffectiveLabels() {}

  /** Says why labels of a service have no effect. */
  public static List<String> of(Service service, ScalingLabels scaling) {
    return Stream.of(
            scaling.problems().stream(),
            ofEachLabel(service, (_, _) -> true),
            onContainers(service))
        .flatMap(it -> it)
        .toList();
  }

  /**
   * Says why the service would not do what its owner has asked for: a label for scaling has no
   * effect, or any label is misspelt or has a wrong value. An empty value asks for nothing.
   */
  public static List<String> mistakes(Service service, ScalingLabels scaling) {
    BiPredicate<String, String> isMistake =
        (label, reason) ->
            !service.labels().getOrDefault(label, "").isBlank()
                && (SCALING.matcher(label).matches()
                    || reason.startsWith(MUST_BE)
                    || reason.contains(DID_YOU_MEAN));
    return Stream.of(
            scaling.withoutEffect().stream(),
            LoadTarget.problems(service).stream(),
            ofEachLabel(service, isMistake),
            onContainers(service))
        .flatMap(it -> it)
        .toList();
  }

  /** In a stack file, {@code labels} is easily taken for {@code deploy.labels}. */
  private static Stream<String> onContainers(Service service) {
    String keys =
        service.containerLabels().stream()
            .filter(key -> SCALING.matcher(key).matches() && !service.labels().containsKey(key))
            .sorted()
            .collect(Collectors.joining(", "));
    String verb =
        keys.contains("cron") ? "start" : keys.contains(CronLabel.TIMEOUT) ? "limit" : "scale";
    return keys.isEmpty()
        ? Stream.empty()
        : Stream.of(
            "container labels do not %s it: move %s to deploy.labels".formatted(verb, keys));
  }

  private static Stream<String> ofEachLabel(Service service, BiPredicate<String, String> counts) {
    return service.labels().keySet().stream()
        .sorted()
        .flatMap(
            label ->
                reason(service, label, service.labels().getOrDefault(label, ""))
                    .filter(reason -> counts.test(label, reason))
                    .map(reason -> "its label " + label + " " + reason)
                    .stream());
  }

  private static Optional<String> reason(Service service, String label, String value) {
    Matcher parts = LABEL.matcher(label);
    if (!parts.matches()) {
      return Optional.of(OTHER_PREFIX.matcher(label))
          .filter(it -> it.matches() && ServiceLabels.isKnown(it.group(2)))
          .filter(it -> KeySuggestion.distance(it.group(1), "apiarist") <= 2)
          .map(it -> "has no effect" + DID_YOU_MEAN + LabelKeys.PREFIX + it.group(2) + "?");
    }
    String prefix = parts.group(1);
    String name = parts.group(2);
    String number = parts.group(3);
    boolean isBound = BOUND.matcher(name).matches();
    if (!number.isEmpty()
        && (isBound || ServiceLabels.isKnown(name))
        && !ServiceLabels.NUMBERED.contains(name)) {
      return Optional.of("has no effect: " + prefix + name + " takes no number");
    }
    if (isBound) {
      return expected(value.strip().matches("\\+?\\d+"), "a whole number", value);
    }
    String needed = NEEDED.getOrDefault(name, name);
    if (!has(service, needed, number)) {
      return Optional.of("has no effect without " + prefix + needed + number);
    }
    if (name.equals("protect")) {
      boolean isValid =
          Quantities.readSwitch(value).isPresent() || Quantities.DURATION.read(value).isPresent();
      return label.equals(LabelKeys.PROTECT)
          ? expected(isValid, "true, false or a duration such as 2h", value)
              .map(it -> it + ". It counts as true")
          : Optional.of("has no effect" + DID_YOU_MEAN + LabelKeys.PROTECT + "?");
    }
    if (name.equals("disposable")) {
      return label.equals(Disposable.LABEL)
          ? Disposable.problem(service)
          : Optional.of("has no effect" + DID_YOU_MEAN + Disposable.LABEL + "?");
    }
    if (name.equals("cron")) {
      return CronLabel.problem(service);
    }
    if (name.equals(CronLabel.TIMEOUT)) {
      boolean isValid = value.isBlank() || CronLabel.timeout(service).isPresent();
      return expected(isValid, "a duration above zero, such as 30m", value)
          .map(it -> it + ". Its runs have no time limit");
    }
    if (name.equals("runUntil") && !service.isOneOff()) {
      return Optional.of("has no effect: only ./apiarist run sets it");
    }
    if (name.equals(ErrorAlarm.LABEL)) {
      return ErrorAlarm.problem(service, value);
    }
    if (name.equals(SleepLabel.NAME)) {
      return SleepLabel.problem(service);
    }
    if (name.equals("kind")) {
      return expected(Workload.Kind.read(value).isPresent(), "server, worker or job", value);
    }
    if (name.equals("autoscale")) {
      return expected(
              value.isBlank() || Quantities.readSwitch(value).isPresent(), "true or false", value)
          .map(it -> it + ". It counts as false");
    }
    if (name.equals("evacuate") && Quantities.readSwitch(value).orElse(false)) {
      return service.surgeRefusal().map("has no effect: "::concat);
    }
    if (SWITCHES.contains(name)) {
      return expected(Quantities.readSwitch(value).isPresent(), "true or false", value);
    }
    if (ServiceLabels.isKnown(name)) {
      return Optional.empty();
    }
    // The value of an unknown label may be secret.
    Optional<String> similar =
        ServiceLabels.NAMES.stream()
            .filter(("scale" + name)::equalsIgnoreCase)
            .findFirst()
            .or(() -> KeySuggestion.nearest(name, ServiceLabels.NAMES))
            .filter(known -> prefix.equals(LabelKeys.PREFIX) || known.equalsIgnoreCase(name));
    return similar.isEmpty() && !prefix.equals(LabelKeys.PREFIX)
        ? Optional.empty()
        : Optional.of(
            "has no effect" + similar.map(known -> DID_YOU_MEAN + prefix + known + "?").orElse(""));
  }

  /** For routes, queues and metrics, a label without a number is the default of the others. */
  private static boolean has(Service service, String name, String number) {
    if (service.label(name + number).isPresent()) {
      return true;
    }
    return LoadTarget.LABELS.contains(name)
        ? number.isEmpty() && !ServiceLabels.named(service, name).isEmpty()
        : name.equals("reqPathSearch") && service.label(name).isPresent();
  }

  private static Optional<String> expected(boolean isValid, String expected, String value) {
    return isValid
        ? Optional.empty()
        : Optional.of(
            MUST_BE + "%s, not %s".formatted(expected, value.isEmpty() ? "empty" : value));
  }
}
