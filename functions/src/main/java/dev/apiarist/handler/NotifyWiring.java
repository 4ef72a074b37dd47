package dev.apiarist.handler;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.notification.AlertmanagerTarget;
import dev.apiarist.notification.EventBusTarget;
import dev.apiarist.notification.JsonHttpClient;
import dev.apiarist.notification.MailTarget;
import dev.apiarist.notification.NotificationTarget;
import dev.apiarist.notification.NotifySettings;
import dev.apiarist.notification.RepeatLimiter;
import dev.apiarist.notification.SlackTarget;
import dev.apiarist.notification.SnsTopicTarget;
import dev.apiarist.notification.UrlConnectionJsonClient;
import dev.apiarist.store.StackLogin;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Creates the notification targets from the settings. */
final class NotifyWiring {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  /** Excludes addresses that Java would refuse, as its exception would contain the secret URL. */
  private static final Pattern URL = Pattern.compile("https?://[A-Za-z0-9./:_-]+");

  private NotifyWiring() {}

  static NotifySettings settings(EnvironmentVariables environment) {
    return environment.settings().section("notify", NotifySettings::read);
  }

  static List<NotificationTarget> targets(Wiring wiring) {
    NotifySettings settings = settings(wiring.environment());
    String cluster = wiring.environment().cluster();
    JsonHttpClient http = new UrlConnectionJsonClient(CONNECT_TIMEOUT, READ_TIMEOUT);
    Stream<Optional<? extends NotificationTarget>> targets =
        Stream.of(
            wiring
                .environment()
                .optional("APIARIST_MAIL_TOPIC")
                .map(arn -> forPeople(new MailTarget(wiring.aws().topic(arn), cluster), wiring)),
            settings
                .alertmanager()
                .map(
                    base ->
                        new AlertmanagerTarget(
                            http,
                            base,
                            () ->
                                StackLogin.MONITORING.authorization(
                                    wiring.parameters(Optional.empty())),
                            settings.alertDuration(),
                            wiring.clock())),
            settings
                .slack()
                .map(it -> address(wiring, it))
                .map(url -> new SlackTarget(http, url, cluster, wiring.leases(), wiring.clock()))
                .map(it -> forPeople(it, wiring)),
            settings.topic().map(arn -> new SnsTopicTarget(wiring.aws().topic(arn), cluster)),
            settings.eventBus().map(it -> new EventBusTarget(wiring.aws().eventBus(it), cluster)));
    return targets.<NotificationTarget>flatMap(Optional::stream).toList();
  }

  private static NotificationTarget forPeople(NotificationTarget target, Wiring wiring) {
    return new RepeatLimiter(target, wiring.leases(), wiring.clock());
  }

  /** Reads the address for each message, so that a new one applies at once. */
  private static Supplier<URI> address(Wiring wiring, String parameter) {
    int slash = parameter.lastIndexOf('/');
    String name = parameter.substring(slash + 1);
    ParameterStore parameters = wiring.aws().parameters(parameter.substring(0, slash));
    return () -> {
      String url = parameters.get(List.of(name)).getOrDefault(name, "").strip();
      if (!URL.matcher(url).matches()) {
        throw new DependencyException(
            ErrorCode.NOT_FOUND,
            "parameter " + parameter + " does not exist or is not the URL of a webhook");
      }
      return URI.create(url);
    };
  }
}
