package dev.apiarist.notification;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Subject;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Decisions, notifications and fake targets for tests. */
final class RecordedNotifications {
  static final Instant AT = Instant.parse("2026-11-24T10:40:00.123Z");

  private RecordedNotifications() {}

  static Decision decision(String kind, String subject, Decision.Outcome outcome, String reason) {
    Subject typed = kind.equals("scale-nodes") ? Subject.group(subject) : Subject.other(subject);
    return new Decision(AT, kind, typed, outcome, reason, Map.of(), Set.of());
  }

  static Notification notification(String id) {
    return new Notification(
        id, decision("scale-nodes", "web", Decision.Outcome.DONE, "number " + id));
  }

  /** A target that records notifications and can fail. */
  static final class FakeTarget implements NotificationTarget {
    private final String name;
    final List<String> received = new ArrayList<>();
    int failsAfter = Integer.MAX_VALUE;
    boolean throwsException;

    FakeTarget(String name) {
      this.name = name;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public void deliver(List<Notification> notifications, Consumer<Notification> delivered) {
      int done = 0;
      for (Notification notification : notifications) {
        if (throwsException) {
          throw new IllegalStateException("unexpected");
        }
        if (done++ >= failsAfter) {
          throw new DependencyException(ErrorCode.CLOUD_UNAVAILABLE, "down");
        }
        received.add(notification.id());
        delivered.accept(notification);
      }
    }
  }

  /** An HTTP client that records requests and returns a prepared reply. */
  static final class FakeHttpClient implements JsonHttpClient {
    final List<String> bodies = new ArrayList<>();
    final List<URI> urls = new ArrayList<>();
    Reply reply = new Reply(200, Optional.empty(), "ok");

    @Override
    public Reply post(URI url, String json, Map<String, String> headers) {
      urls.add(url);
      bodies.add(json);
      return reply;
    }

    void answers(int status, Duration retryAfter) {
      reply = new Reply(status, Optional.of(retryAfter), "no");
    }
  }
}
