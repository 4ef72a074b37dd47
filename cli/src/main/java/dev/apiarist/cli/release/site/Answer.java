package dev.apiarist.cli.release.site;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.files.CallerEnvironment;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import dev.apiarist.routing.ServiceRoutes;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a site has answered to one request.
 *
 * @param status 0 without an answer
 * @param text the status with its reason, or why there is no answer
 * @param service the one to which the router has sent the request; empty if it does not say so
 */
record Answer(int status, String text, Optional<String> location, Optional<String> service) {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** Uses curl, because Java's client cannot ask another address than that of the host's name. */
  static Answer ask(Site site, URI page) {
    List<String> curl =
        new ArrayList<>(
            List.of(
                "curl -q --silent --show-error --globoff --dump-header - --output /dev/null"
                    .split(" ", -1)));
    curl.addAll(List.of("--max-time", Long.toString(LIMIT.toSeconds())));
    curl.addAll(List.of("--header", ServiceRoutes.CHECK_HEADER + ": 1"));
    curl.addAll(site.curlArguments(page));
    try {
      return of(Command.run(LIMIT.multipliedBy(2), List.of(CallerEnvironment.program(curl))));
    } catch (ProgramException failed) {
      return none(String.valueOf(failed.getMessage()));
    }
  }

  /** Refuses a machine on which every check would fail. */
  static void requireCurl() {
    try {
      var _ = Command.run(LIMIT, List.of(CallerEnvironment.program(List.of("curl", "--version"))));
    } catch (ProgramException missing) {
      throw new CommandException("the release's check needs curl: install it", missing);
    }
  }

  /** Whether it is a page or a redirect. */
  boolean isSuccess() {
    return status > 0 && status < 400;
  }

  private static Answer none(String reason) {
    return new Answer(0, reason, Optional.empty(), Optional.empty());
  }

  private static Answer of(Command.Result result) {
    if (!result.succeeded()) {
      return none(result.error().lines().findFirst().orElse("curl has failed"));
    }
    // A proxy's answer and early hints come before the last block of headers.
    return parse(List.of(result.output().split("\r?\n\r?\n", -1)).getLast());
  }

  private static Answer parse(String headers) {
    String status = headers.lines().findFirst().orElse("").replaceFirst("^\\S+ ", "").strip();
    return new Answer(
        status.matches("\\d{3}.*") ? Integer.parseInt(status.substring(0, 3)) : 0,
        status,
        header(headers, "Location"),
        header(headers, ServiceRoutes.BACKEND_HEADER).map(ServiceRoutes::serviceOfBackend));
  }

  private static Optional<String> header(String headers, String name) {
    return Pattern.compile("(?im)^" + name + ":(.*)$")
        .matcher(headers)
        .results()
        .map(it -> it.group(1).strip())
        .findFirst();
  }
}
