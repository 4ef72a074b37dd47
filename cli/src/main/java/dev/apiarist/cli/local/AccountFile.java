package dev.apiarist.cli.local;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.apiarist.local.account.ImitatedAccount;
import dev.apiarist.local.account.ImitatedAccount.Trait;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.cloud.LocalCloud;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Tells the process of a checkout's local cloud which account to imitate. */
public record AccountFile(Checkout checkout) {
  /** Writes the file. It is removed with the local cloud. */
  public void write(Set<Trait> traits) {
    Checkout.writePrivately(path(), traits.stream().map(Trait::name).collect(joining("\n")));
  }

  /** Gives a local cloud the limits of the account in the file, if that exists. */
  void limit(LocalCloud cloud) {
    if (Files.exists(path())) {
      Set<Trait> traits = Checkout.read(path()).lines().map(Trait::valueOf).collect(toSet());
      try (ImitatedAccount account = new ImitatedAccount(traits)) {
        account.limit(cloud);
      }
    }
  }

  private Path path() {
    return checkout.state().resolve("account");
  }
}
