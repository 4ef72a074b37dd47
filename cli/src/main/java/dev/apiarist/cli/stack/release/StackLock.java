package dev.apiarist.cli.stack.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.OvertakenException;
import dev.apiarist.cli.stack.engine.Stored;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.SwarmException;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.watch.Waiter;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.Times;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Lets one command at a time change a stack.
 *
 * <p>The lock is a config. Swarm creates a name only once, and changes labels only for the version
 * that was read. So only one command gets the lock, also when it has expired.
 */
public final class StackLock {
  /** How often the owner must call {@link #keep}. */
  public static final Duration RENEWAL = Duration.ofSeconds(15);

  private static final Duration LIFETIME = Duration.ofSeconds(90);
  private static final String TOKEN = "apiarist.lock";
  private static final String OWNER = "apiarist.lock.owner";
  private static final String EXPIRY = StackDeployment.LOCK_EXPIRY;

  private final Swarm swarm;
  private final String owner;
  private final String token = UUID.randomUUID().toString();
  private Instant renewedAt = Instant.EPOCH;
  private boolean isReleased;

  /**
   * @param owner names the command for others that wait
   */
  public StackLock(Swarm swarm, String owner) {
    this.swarm = swarm;
    this.owner = owner;
  }

  /**
   * Returns the lock for a command that begins now.
   *
   * @param what such as {@code a deployment}
   */
  public static StackLock of(Swarm swarm, String what, String user) {
    Instant start = swarm.now().truncatedTo(ChronoUnit.SECONDS);
    return new StackLock(swarm, "%s that %s began at %s".formatted(what, user, start));
  }

  /**
   * Acquires the lock, renews it while a change runs, and releases it.
   *
   * @param change gets a swarm that refuses writes when the lock is lost
   */
  public void hold(Waiter waiter, Time time, Consumer<Swarm> change) {
    acquire(waiter);
    Runnable stopRenewing = time.repeat(RENEWAL, this::keep);
    try {
      change.accept(swarm.guardedBy(this::require));
    } finally {
      stopRenewing.run();
      release();
    }
  }

  /** Waits until this command has the lock. */
  public void acquire(Waiter waiter) {
    Optional<Stored> lock = find();
    while (lock.filter(this::isOurs).isEmpty()) {
      if (lock.isEmpty() || hasExpired(lock.get())) {
        claim(lock, waiter);
      } else {
        waiter.waitFor(
            swarm.stack(),
            "is locked by %s. If that command was killed, its lock expires within %d s"
                .formatted(lock.get().label(OWNER), LIFETIME.toSeconds()));
        waiter.pause();
      }
      lock = waiter.read(this::find);
    }
  }

  private void claim(Optional<Stored> expired, Waiter waiter) {
    try {
      write(expired);
    } catch (SwarmException failed) {
      if (failed.code() == ErrorCode.REFUSED && find().isEmpty()) {
        throw failed;
      }
      // Another command was quicker, or the answer was lost. The next read shows which.
      waiter.waitFor(swarm.stack(), "cannot be locked yet: " + failed.reason());
      waiter.pause();
    }
  }

  /**
   * Makes sure that the lock outlasts a write.
   *
   * @throws OvertakenException when the command no longer has the lock
   */
  public synchronized void require() {
    if (isReleased || !swarm.now().isBefore(renewedAt.plus(RENEWAL))) {
      Stored lock =
          find()
              .filter(it -> isOurs(it) && !isReleased)
              .orElseThrow(
                  () -> new OvertakenException("the lock of " + swarm.stack() + " is lost"));
      write(Optional.of(lock));
    }
  }

  /** Renews the lock if it can. */
  public void keep() {
    try {
      require();
    } catch (CommandException failed) {
      // The next write requires the lock again, and reports a lasting failure.
    }
  }

  public synchronized void release() {
    isReleased = true;
    try {
      // Near its expiry, another command could take the lock between this read and the removal.
      if (swarm.now().isBefore(renewedAt.plus(LIFETIME.dividedBy(2)))) {
        find().filter(this::isOurs).ifPresent(swarm::remove);
      }
    } catch (SwarmException failed) {
      // The lock expires.
    }
  }

  private synchronized void write(Optional<Stored> present) {
    Instant now = swarm.now();
    Map<String, String> labels =
        Map.of(TOKEN, token, OWNER, owner, EXPIRY, now.plus(LIFETIME).toString());
    // Swarm refuses a config without data.
    String data = Base64.getEncoder().encodeToString(swarm.stack().getBytes(UTF_8));
    present.ifPresentOrElse(
        it -> swarm.relabel(it, labels),
        () -> swarm.createConfig(swarm.configName("lock"), labels, data));
    renewedAt = now;
  }

  private Optional<Stored> find() {
    return swarm.stored(Stored.CONFIGS, TOKEN).stream().findFirst();
  }

  private boolean isOurs(Stored lock) {
    return lock.label(TOKEN).equals(token);
  }

  private boolean hasExpired(Stored lock) {
    return Times.read(lock.label(EXPIRY)).map(it -> it.isBefore(swarm.now())).orElse(true);
  }
}
