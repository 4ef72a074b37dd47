package dev.apiarist.local.sqs;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A standard queue. Visibility and retention use the injected clock. Only long polling uses real
 * time.
 */
public final class Queue {
  /** How often long polling checks whether a hidden message has become visible. */
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final String name;
  private final String arn;
  private final QueueSettings settings;
  private final InstantSource clock;
  private final Map<String, Stored> messages = new LinkedHashMap<>();

  /** Creates an empty queue. */
  public Queue(String name, String arn, QueueSettings settings, InstantSource clock) {
    this.name = name;
    this.arn = arn;
    this.settings = settings;
    this.clock = clock;
  }

  /** The name. */
  public String name() {
    return name;
  }

  /** The ARN. */
  public String arn() {
    return arn;
  }

  /** The settings. */
  public QueueSettings settings() {
    return settings;
  }

  /** Sends a message and returns its ID. */
  public synchronized String send(String body, Map<String, @Nullable Object> attributes) {
    String id = UUID.randomUUID().toString();
    Stored message = new Stored(id, body, attributes, clock.instant());
    messages.put(id, message);
    notifyAll();
    return id;
  }

  /**
   * Receives visible messages, oldest first. Waits up to {@code wait} until there is one.
   *
   * @param most the maximum number of messages, 1 to 10
   */
  public synchronized List<ReceivedMessage> receive(int most, Duration visibility, Duration wait)
      throws InterruptedException {
    long deadline = System.nanoTime() + wait.toNanos();
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    while (true) {
      List<ReceivedMessage> received = takeVisible(most, visibility);
      long left = deadline - System.nanoTime();
      if (!received.isEmpty() || left <= 0) {
        return received;
      }
      TimeUnit.NANOSECONDS.timedWait(this, messages.isEmpty() ? left : Math.min(left, POLL_NANOS));
    }
  }

  /** Deletes a message. Idempotent. */
  public synchronized void delete(String receiptHandle) {
    messages.remove(messageId(receiptHandle));
  }

  /** The numbers of visible and in-flight messages. */
  public synchronized Depth depth() {
    Instant now = clock.instant();
    int visible = (int) messages.values().stream().filter(each -> each.isVisible(now)).count();
    return new Depth(visible, messages.size() - visible);
  }

  private List<ReceivedMessage> takeVisible(int most, Duration visibility) {
    Instant now = clock.instant();
    List<ReceivedMessage> received = new ArrayList<>();
    Iterator<Stored> each = messages.values().iterator();
    while (each.hasNext() && received.size() < most) {
      Stored message = each.next();
      if (!message.sent.plus(settings.retention()).isAfter(now)) {
        each.remove();
      } else if (message.isVisible(now)) {
        var redrive = settings.redrive().filter(it -> message.receiveCount >= it.maxReceiveCount());
        if (redrive.isPresent()) {
          each.remove();
          redrive.get().target().add(message);
        } else {
          received.add(message.receive(now, visibility));
        }
      }
    }
    return received;
  }

  /**
   * Takes a dead letter. Its retention still counts from its first sending
   * (https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-dead-letter-queues.html).
   */
  private synchronized void add(Stored message) {
    messages.put(message.id, message);
    notifyAll();
  }

  private static String messageId(String receiptHandle) {
    int separator = receiptHandle.lastIndexOf('#');
    return separator < 0 ? receiptHandle : receiptHandle.substring(0, separator);
  }

  /**
   * The number of messages in a queue, by state.
   *
   * @param visible ready to be received
   * @param inFlight received and not yet visible again
   */
  public record Depth(int visible, int inFlight) {}

  private static final class Stored {
    private final String id;
    private final String body;
    private final Map<String, @Nullable Object> attributes;
    private final Instant sent;
    private Instant visibleFrom;
    private @Nullable Instant firstReceived;
    private int receiveCount;

    Stored(String id, String body, Map<String, @Nullable Object> attributes, Instant sent) {
      this.id = id;
      this.body = body;
      this.attributes = attributes;
      this.sent = sent;
      this.visibleFrom = sent;
    }

    boolean isVisible(Instant now) {
      return !visibleFrom.isAfter(now);
    }

    ReceivedMessage receive(Instant now, Duration visibility) {
      receiveCount++;
      visibleFrom = now.plus(visibility);
      Instant first = firstReceived == null ? now : firstReceived;
      firstReceived = first;
      return new ReceivedMessage(
          id, id + "#" + receiveCount, body, attributes, receiveCount, sent, first);
    }
  }
}
