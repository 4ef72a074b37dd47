package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.Advice;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("The adaptation is that of the whole process")
class AdviceInDeploymentsTest extends StackScenario {
  @AfterEach
  void stopAdapting() {
    Advice.adaptWith(UnaryOperator.identity());
  }

  @Test
  void adaptsOurMessagesButNotTheLogOfAMigration() {
    Advice.adaptWith(it -> it.toUpperCase(Locale.ROOT));

    assertThat(deploy("migrate:1 migration completes", "web:1"))
        .contains("SHOP_MIGRATE HAS LOGGED", "| the log of migrate:1");
  }
}
