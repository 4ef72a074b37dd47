package dev.apiarist.aws;

import dev.apiarist.json.Json;
import dev.apiarist.store.LeaseStore;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Stores leases in DynamoDB, one item for each, and notes in one partition for each list. An
 * expired item counts as absent, even if DynamoDB has not deleted it yet.
 */
record DynamoLeaseStore(DynamoTable table) implements LeaseStore {
  private static final String SORT_KEY = "claim";
  private static final String FREE = "attribute_not_exists(pk) OR goodUntil <= :now";
  private static final String OURS = "author = :author";

  @Override
  public boolean renew(String key, String owner, Instant now, Duration keep) {
    Map<String, Object> lease = item(partition(key), SORT_KEY, now, keep);
    lease.put("author", owner);
    return table.putIf(lease, FREE + " OR " + OURS, Map.of(":now", now, ":author", owner));
  }

  @Override
  public Optional<String> holder(String key, Instant now) {
    return current(key, now).map(lease -> Json.textAt(lease, "", "author"));
  }

  @Override
  public void release(String key, String owner) {
    table.deleteIf(partition(key), SORT_KEY, OURS, Map.of(":author", owner));
  }

  @Override
  public Optional<Instant> claimedUntil(String key, Instant now) {
    return current(key, now).map(DynamoLeaseStore::goodUntil);
  }

  @Override
  public void forget(String key) {
    table.delete(partition(key), SORT_KEY);
  }

  @Override
  public void putNote(String list, String key, String note, Instant now, Duration keep) {
    Map<String, Object> item = item(notes(list), key, now, keep);
    item.put("note", note);
    table.put(item);
  }

  @Override
  public Optional<String> note(String list, String key, Instant now) {
    return unexpired(notes(list), key, now).map(item -> Json.textAt(item, "", "note"));
  }

  @Override
  public Map<String, String> notes(String list, Instant now) {
    Map<String, String> notes = new LinkedHashMap<>();
    for (Map<String, Object> item :
        table.all(notes(list), "goodUntil > :now", Map.of(":now", now))) {
      notes.put(Json.textAt(item, "", "sk"), Json.textAt(item, "", "note"));
    }
    return notes;
  }

  @Override
  public void removeNote(String list, String key) {
    table.delete(notes(list), key);
  }

  private Optional<Map<String, Object>> current(String key, Instant now) {
    return unexpired(partition(key), SORT_KEY, now);
  }

  private Optional<Map<String, Object>> unexpired(String pk, String sk, Instant now) {
    return table.get(pk, sk).filter(item -> goodUntil(item).isAfter(now));
  }

  private static Instant goodUntil(Map<String, Object> item) {
    return Instant.parse(Json.textAt(item, "", "goodUntil"));
  }

  private static Map<String, Object> item(String pk, String sk, Instant now, Duration keep) {
    Instant until = now.plus(keep);
    Map<String, Object> item = new LinkedHashMap<>();
    item.put("pk", pk);
    item.put("sk", sk);
    item.put("goodUntil", until);
    item.put(DynamoTable.EXPIRES_AT, until.getEpochSecond() + 1);
    return item;
  }

  private static String partition(String key) {
    return "claim#" + key;
  }

  private static String notes(String list) {
    return "notes#" + list;
  }
}
