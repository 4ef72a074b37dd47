package dev.apiarist.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.group.KeptDisk.Names;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeptDiskTest {
  @Test
  void findsWholeNamesOnly() {
    Names names = Names.of(Stream.of("shop_data", "/srv/a,b"));

    assertThat(Stream.of("shop_data", "/srv/a,b", "shop").filter(names::mayInclude))
        .containsExactly("shop_data", "/srv/a,b");
  }

  @Test
  void aListThatIsCutFitsATagAndMayIncludeAnyName() {
    Names many = Names.of(IntStream.range(0, 100).mapToObj(it -> "volume" + it));
    Names one = Names.of(Stream.of("/" + "a".repeat(300)));

    assertThat(Stream.of(many, one, one.plus(Names.of(Stream.of("b"))), many.plus(Names.NONE)))
        .allMatch(it -> it.text().length() <= 256 && it.mayInclude("other"));
  }
}
