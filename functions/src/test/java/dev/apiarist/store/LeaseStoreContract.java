package dev.apiarist.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tests that every {@link LeaseStore} must pass. */
public abstract class LeaseStoreContract {
  private static final Instant NOW = Instant.parse("2026-11-21T08:00:00Z");
  private static final Duration KEEP = Duration.ofMinutes(10);

  private LeaseStore leases;

  /** Returns a store without keys and notes. */
  protected abstract LeaseStore empty();

  @BeforeEach
  void open() {
    leases = empty();
  }

  @Test
  void allowsOneClaimUntilItExpires() {
    assertThat(leases.claim("key", NOW, KEEP)).isTrue();
    assertThat(leases.claim("key", NOW.plusSeconds(599), KEEP)).isFalse();
    assertThat(leases.claim("key", NOW.plus(KEEP), KEEP)).isTrue();
  }

  @Test
  void expiresClaimsExactlyToTheMillisecond() {
    leases.claim("key", NOW, Duration.ofMillis(1500));

    assertThat(leases.claim("key", NOW.plusMillis(1499), KEEP)).isFalse();
    assertThat(leases.claim("key", NOW.plusMillis(1500), KEEP)).isTrue();
  }

  @Test
  void separatesKeys() {
    leases.claim("key", NOW, KEEP);

    assertThat(leases.claim("key#2", NOW, KEEP)).isTrue();
    assertThat(leases.claimedUntil("key#3", NOW)).isEmpty();
  }

  @Test
  void returnsTheExpiryOfAClaim() {
    leases.claim("key", NOW, KEEP);

    assertThat(leases.claimedUntil("key", NOW.plusSeconds(1))).contains(NOW.plus(KEEP));
    assertThat(leases.claimedUntil("key", NOW.plus(KEEP))).isEmpty();
  }

  @Test
  void keepsTheExpiryAfterAFailedClaim() {
    leases.claim("key", NOW, KEEP);
    leases.claim("key", NOW.plusSeconds(300), KEEP);

    assertThat(leases.claimedUntil("key", NOW)).contains(NOW.plus(KEEP));
  }

  @Test
  void letsOnlyTheOwnerRenewAClaim() {
    assertThat(leases.renew("key", "one", NOW, KEEP)).isTrue();
    assertThat(leases.renew("key", "another", NOW.plusSeconds(60), KEEP)).isFalse();
    assertThat(leases.renew("key", "one", NOW.plusSeconds(60), KEEP)).isTrue();

    assertThat(leases.holder("key", NOW.plusSeconds(61))).contains("one");
    assertThat(leases.claimedUntil("key", NOW.plusSeconds(61)))
        .contains(NOW.plusSeconds(60).plus(KEEP));
    assertThat(leases.claim("key", NOW.plusSeconds(61), KEEP)).isFalse();
  }

  @Test
  void letsAnotherOwnerClaimAnExpiredKey() {
    leases.renew("key", "one", NOW, KEEP);

    assertThat(leases.holder("key", NOW.plus(KEEP))).isEmpty();
    assertThat(leases.renew("key", "another", NOW.plus(KEEP), KEEP)).isTrue();
    assertThat(leases.renew("key", "one", NOW.plus(KEEP), KEEP)).isFalse();
  }

  @Test
  void releasesAKeyOnlyForItsOwner() {
    leases.renew("key", "one", NOW, KEEP);

    leases.release("key", "another");
    assertThat(leases.holder("key", NOW)).contains("one");
    leases.release("key", "one");
    leases.release("key", "one");
    assertThat(leases.holder("key", NOW)).isEmpty();
    assertThat(leases.renew("key", "another", NOW, KEEP)).isTrue();
  }

  @Test
  void remembersWhenAKeyWasFirstSeen() {
    assertThat(leases.firstSeen("key", NOW, KEEP)).isEqualTo(NOW);
    assertThat(leases.firstSeen("key", NOW.plusSeconds(30), KEEP)).isEqualTo(NOW);
    assertThat(leases.firstSeen("key", NOW.plusSeconds(900), KEEP)).isEqualTo(NOW.plusSeconds(900));
  }

  @Test
  void forgetsKeys() {
    leases.claim("claimed", NOW, KEEP);
    leases.firstSeen("seen", NOW, KEEP);

    leases.forget("claimed");
    leases.forget("seen");
    leases.forget("never-there");

    assertThat(leases.claimedUntil("claimed", NOW)).isEmpty();
    assertThat(leases.claim("claimed", NOW, KEEP)).isTrue();
    assertThat(leases.firstSeen("seen", NOW.plusSeconds(5), KEEP)).isEqualTo(NOW.plusSeconds(5));
  }

  @Test
  void readsOneNoteUntilItExpires() {
    leases.putNote("single", "a", "first", NOW, KEEP);

    assertThat(leases.note("single", "a", NOW)).contains("first");
    assertThat(leases.note("single", "a", NOW.plus(KEEP))).isEmpty();
    assertThat(leases.note("single", "b", NOW)).isEmpty();
    assertThat(leases.note("other", "a", NOW)).isEmpty();
  }

  @Test
  void listsNotesUntilTheyExpireOrAreRemoved() {
    leases.putNote("list", "a", "first", NOW, KEEP);
    leases.putNote("list", "b", "second", NOW, KEEP.multipliedBy(2));
    leases.putNote("list", "a", "first, again", NOW, KEEP);
    leases.putNote("list#2", "c", "elsewhere", NOW, KEEP);

    assertThat(leases.notes("list", NOW))
        .containsOnly(Map.entry("a", "first, again"), Map.entry("b", "second"));
    assertThat(leases.notes("list", NOW.plus(KEEP))).containsOnlyKeys("b");

    leases.removeNote("list", "b");
    leases.removeNote("list", "never-there");

    assertThat(leases.notes("list", NOW)).containsOnlyKeys("a");
    assertThat(leases.notes("empty", NOW)).isEmpty();
  }
}
