package dev.apiarist.fake;

import dev.apiarist.store.LeaseStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An in-memory lease store. As in DynamoDB, expired entries count as absent. */
public final class InMemoryLeaseStore implements LeaseStore {
  private final Map<String, Claim> claims = new HashMap<>();
  private final Map<String, Map<String, Note>> lists = new HashMap<>();

  @Override
  public boolean renew(String key, String owner, Instant now, Duration keep) {
    if (current(key, now).filter(claim -> !claim.owner().equals(owner)).isPresent()) {
      return false;
    }
    claims.put(key, new Claim(now.plus(keep), owner));
    return true;
  }

  @Override
  public Optional<String> holder(String key, Instant now) {
    return current(key, now).map(Claim::owner);
  }

  @Override
  public void release(String key, String owner) {
    Claim claim = claims.get(key);
    if (claim != null && claim.owner().equals(owner)) {
      claims.remove(key);
    }
  }

  @Override
  public Optional<Instant> claimedUntil(String key, Instant now) {
    return current(key, now).map(Claim::expires);
  }

  @Override
  public void forget(String key) {
    claims.remove(key);
  }

  @Override
  public void putNote(String list, String key, String note, Instant now, Duration keep) {
    lists.computeIfAbsent(list, name -> new TreeMap<>()).put(key, new Note(now.plus(keep), note));
  }

  @Override
  public Optional<String> note(String list, String key, Instant now) {
    return Optional.ofNullable(notes(list, now).get(key));
  }

  @Override
  public Map<String, String> notes(String list, Instant now) {
    Map<String, String> notes = new TreeMap<>();
    lists
        .getOrDefault(list, Map.of())
        .forEach(
            (key, note) -> {
              if (note.expires().isAfter(now)) {
                notes.put(key, note.text());
              }
            });
    return notes;
  }

  @Override
  public void removeNote(String list, String key) {
    lists.getOrDefault(list, new TreeMap<>()).remove(key);
  }

  /** Loses everything. */
  public void clear() {
    claims.clear();
    lists.clear();
  }

  private Optional<Claim> current(String key, Instant now) {
    return Optional.ofNullable(claims.get(key)).filter(claim -> claim.expires().isAfter(now));
  }

  private record Claim(Instant expires, String owner) {}

  private record Note(Instant expires, String text) {}
}
