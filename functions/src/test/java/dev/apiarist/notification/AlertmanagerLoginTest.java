package dev.apiarist.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpServer;
import dev.apiarist.fake.FakeParameters;
import dev.apiarist.store.StackLogin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AlertmanagerLoginTest {
  private final FakeParameters parameters = new FakeParameters();
  private final List<Boolean> hadLogin = new CopyOnWriteArrayList<>();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
  private final HttpContext alerts;

  AlertmanagerLoginTest() throws IOException {
    alerts =
        server.createContext(
            "/api/v2/alerts",
            exchange -> {
              try (exchange) {
                hadLogin.add(exchange.getRequestHeaders().containsKey("Authorization"));
                exchange.sendResponseHeaders(200, -1);
              }
            });
    server.start();
    parameters.putSecret("monitoring-password", "secret");
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void logsInWithTheStoredPassword() {
    requireLogin("secret");

    deliver();

    assertThat(hadLogin).containsExactly(true);
  }

  @Test
  void keepsThePasswordFromAnAlertmanagerThatNeedsNone() {
    deliver();

    assertThat(hadLogin).containsExactly(false);
  }

  @Test
  void failsIfThePasswordIsRefused() {
    requireLogin("other");

    assertThatThrownBy(this::deliver).hasMessageContaining("HTTP 401");
  }

  private void requireLogin(String expected) {
    alerts.setAuthenticator(
        new BasicAuthenticator("Alertmanager") {
          @Override
          public boolean checkCredentials(String user, String password) {
            return user.equals("apiarist") && password.equals(expected);
          }
        });
  }

  private void deliver() {
    Duration minute = Duration.ofMinutes(1);
    new AlertmanagerTarget(
            new UrlConnectionJsonClient(minute, minute),
            URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
            () -> StackLogin.MONITORING.authorization(parameters),
            minute,
            InstantSource.system())
        .deliver(List.of(RecordedNotifications.notification("a")), _ -> {});
  }
}
