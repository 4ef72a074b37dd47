package dev.apiarist.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Stores claims and notes that expire. They survive between invocations: cooldowns, handled
 * messages, and the {@link ControllerMemory}.
 */
public interface LeaseStore {
  /** Returns when this key was first seen, and records the current time if it is new. */
  default Instant firstSeen(String key, Instant now, Duration keep) {
    return claim(key, now, keep)
        ? now
        : claimedUntil(key, now).map(until -> until.minus(keep)).orElse(now);
  }

  /** Claims a key. Only one caller succeeds until the claim expires. */
  default boolean claim(String key, Instant now, Duration keep) {
    return renew(key, Long.toHexString(ThreadLocalRandom.current().nextLong()), now, keep);
  }

  /** Claims a key or extends its claim. Returns whether {@code owner} has it now. */
  boolean renew(String key, String owner, Instant now, Duration keep);

  /** Returns the current owner of a key; empty if it is not claimed. */
  Optional<String> holder(String key, Instant now);

  /** Releases a key if this owner has it. */
  void release(String key, String owner);

  /** Returns when the claim of a key expires; empty if it is not claimed. */
  Optional<Instant> claimedUntil(String key, Instant now);

  /** Removes a key, even if another owner has it. */
  void forget(String key);

  /** Stores a note in a list. An earlier note with this key is replaced. */
  void putNote(String list, String key, String note, Instant now, Duration keep);

  /** Returns one note, without reading the rest of its list. */
  Optional<String> note(String list, String key, Instant now);

  /** Returns the notes of a list by key. Very long lists are truncated. */
  Map<String, String> notes(String list, Instant now);

  void removeNote(String list, String key);
}
