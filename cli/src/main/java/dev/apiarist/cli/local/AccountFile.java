package dev.apiarist.cli.local;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.apiarist.local.account.ImitatedAccount;
import dev.apiarist.local.account.ImitatedAccount.Trait;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.cloud.LocalCloud;
import java.nio.file.Path;
import java.util.Set;

/** Tells the process of a checkout's local cloud which account to imitate. */
record AccountFile(Checkout checkout) {
  /** Replaces the file. Every start must, because a killed trial leaves its own behind. */
  void write(Set<Trait> traits) {
    Checkout.writePrivately(path(), traits.stream().map(Trait::name).collect(joining("\n")));
  }

  /** Gives a local cloud the limits of the account in the file. Without traits it has none. */
  void limit(LocalCloud cloud) {
    Set<Trait> traits = Checkout.read(path()).lines().map(Trait::valueOf).collect(toSet());
    if (!traits.isEmpty()) {
      try (ImitatedAccount account = new ImitatedAccount(traits)) {
        account.limit(cloud);
      }
    }
  }

  private Path path() {
    return checkout.state().resolve("account");
  }
}
