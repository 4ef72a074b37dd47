package dev.apiarist.cli.stack.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.infra.config.YamlValue;
import dev.apiarist.json.Json;
import dev.apiarist.program.ShellWord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that the services get the values that the user means. It writes nothing. */
record ValueChecks(Corrections corrections, StackModel model, Map<String, String> fixed) {
  /** A port such as {@code 127.0.0.1:81:80}, unless its address stands for all addresses. */
  private static final Pattern WITH_ADDRESS =
      Pattern.compile("(?!0\\.0\\.0\\.0:|\\[::]:|:).+:[^:]*:[^:]+");

  /** Merges the files. An empty value often causes Docker's error, so that gets the doubts too. */
  static StackModel merge(StackFiles files, Corrections corrections) throws IOException {
    try {
      return files.merge();
    } catch (CommandException refused) {
      throw new CommandException(
          Stream.concat(
                  Stream.of(String.valueOf(refused.getMessage())),
                  corrections.doubts().stream().map(Doubt::text))
              .distinct()
              .collect(Collectors.joining("\n  ")),
          refused);
    }
  }

  /**
   * Returns the doubts about services that exist. Only the plan knows whether these change.
   *
   * @throws CommandException for a doubt about a new service, and if a running value would change
   */
  List<Failure> run(Swarm swarm) {
    List<Failure> doubts =
        Stream.of(corrections.doubts().stream(), emptyDomains(), ignoredLimits(), scriptsWithCrlf())
            .flatMap(it -> it)
            .flatMap(it -> it.forServices(model, swarm.stack()))
            .distinct()
            .toList();
    Optional<StackFiles> uncorrected = corrections.uncorrected();
    if (doubts.isEmpty() && uncorrected.isEmpty()) {
      return List.of();
    }
    Map<String, LiveService> running = swarm.state().services();
    List<Failure> refusals = new ArrayList<>(doubts);
    refusals.removeIf(it -> running.containsKey(it.subject()));
    if (uncorrected.isPresent() && !running.isEmpty()) {
      refusals.addAll(changedValues(uncorrected.get(), running, swarm.stack()));
    }
    if (!refusals.isEmpty()) {
      throw Failure.refusal(refusals);
    }
    return doubts;
  }

  private List<Failure> changedValues(
      StackFiles uncorrected, Map<String, LiveService> running, String stack) {
    Optional<StackModel> misread;
    try {
      misread = Optional.of(uncorrected.merge());
    } catch (CommandException refusedByDocker) {
      misread = Optional.empty();
    } catch (IOException failed) {
      throw new CommandException("cannot pass the stack files to Docker: " + failed, failed);
    }
    RunningValues values = new RunningValues(model, misread, corrections.misreadLines());
    List<Failure> refusals = new ArrayList<>();
    for (String service : model.services()) {
      LiveService live = running.get(stack + "_" + service);
      Set<String> keys = live == null ? Set.of() : values.changedIn(service, live);
      if (live != null && !keys.isEmpty()) {
        refusals.add(
            new Failure(
                live.name(),
                """
                its value of %s would change. It runs with Docker's reading of the quotes and variables, which differs from Compose's
                    To see that value: docker service inspect %s
                    To keep it, write it in single quotes in an environment file, as NAME='"with its quotes"', or with $$ for each $ in a stack file
                    To change it, deploy the new value once without quotes, comments and nested or hyphenated forms, as NAME=value or ${NAME}\
                """
                    .formatted(String.join(", ", keys), live.name())));
      }
    }
    return refusals;
  }

  /** An empty domain stands for every host, which an empty variable must not choose by accident. */
  private Stream<Doubt> emptyDomains() {
    List<Doubt> doubts = new ArrayList<>();
    for (String service : model.services()) {
      Json.texts(Json.objectAt(model.json(), "services", service, "deploy", "labels"))
          .forEach(
              (label, value) -> {
                if (label.matches("(apiarist|com\\.df)\\.serviceDomain(\\.\\d+)?")
                    && value.isBlank()
                    && !mayBeEmpty(service, label)) {
                  doubts.add(
                      new Doubt(
                          List.of("services", service),
                          "its label %1$s is empty, so it would answer for every host. If that is meant, remove the label, or write %1$s: ${DOMAIN:-}"
                              .formatted(label)));
                }
              });
    }
    return doubts.stream();
  }

  /** Whether the files say so with an empty default, or use a variable of the release. */
  private boolean mayBeEmpty(String service, String label) {
    List<String> labels = List.of("services", service, "deploy", "labels");
    List<String> inMap = Stream.concat(labels.stream(), Stream.of(label)).toList();
    for (YamlValue value : corrections.values().stream().map(StackValue::written).toList()) {
      boolean isInList = value.path().equals(labels) && value.text().startsWith(label + "=");
      String text = isInList ? value.text().substring(label.length() + 1) : value.text();
      if ((isInList || value.path().equals(inMap) || value.path().isEmpty())
          && (text.contains("-}")
              || Interpolation.onlyVariable(text).filter(fixed::containsKey).isPresent())) {
        return true;
      }
    }
    return false;
  }

  /** Finds the limits to a service's traffic that Swarm would drop with a mere warning. */
  private Stream<Doubt> ignoredLimits() {
    List<Doubt> doubts = new ArrayList<>();
    for (StackValue value : corrections.values()) {
      if (value.isUnder("ports") && WITH_ADDRESS.matcher(value.text()).matches()) {
        doubts.add(
            value.doubt(
                "Swarm ignores the address in %s, and would publish the port on all addresses of all nodes. Remove the port, or its address"
                    .formatted(value.text())));
      } else if (value.isUnder("network_mode") && !value.text().matches("|bridge|default")) {
        doubts.add(
            value.doubt(
                "Swarm ignores network_mode, and would attach the service to an ordinary network. Remove the line, and choose its networks"));
      }
    }
    return doubts.stream();
  }

  private Stream<Doubt> scriptsWithCrlf() {
    return model.configsAndSecrets().stream()
        .filter(it -> !it.isSecret() && it.hasRegularFile() && isScriptWithCrlf(it))
        .map(
            it ->
                new Doubt(
                    List.of(it.kind(), it.key()),
                    "its script %1$s has Windows line ends (CRLF), which sh cannot run. Convert it: perl -pi -e 's/\\r$//' %1$s\n    To keep it so, add to .gitattributes: *.sh text eol=lf"
                        .formatted(ShellWord.quoteIfNeeded(it.file().toString()))));
  }

  private static boolean isScriptWithCrlf(Declared config) {
    String firstLine = new String(config.readFile(), ISO_8859_1).split("\n", 2)[0];
    return firstLine.endsWith("\r")
        && (config.file().toString().endsWith(".sh") || firstLine.matches("(?s)#!.*sh\\b.*"));
  }
}
