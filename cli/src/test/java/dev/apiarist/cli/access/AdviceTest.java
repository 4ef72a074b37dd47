package dev.apiarist.cli.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("Standard output and the adaptation are those of the whole process")
class AdviceTest {
  @Test
  void adaptsAFormattedMessageAsAWholeAndOnce() {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    PrintStream before = System.out;
    System.setOut(new PrintStream(screen, true, UTF_8));
    Advice.adaptWith(it -> it.replace("upgrade shop", "upgrade shop --profile me"));
    try {
      Advice.out().printf("upgrade %s, ", "shop").print("upgrade shop");
    } finally {
      Advice.adaptWith(UnaryOperator.identity());
      System.setOut(before);
    }

    assertThat(screen.toString(UTF_8))
        .isEqualTo("upgrade shop --profile me, upgrade shop --profile me");
  }
}
