package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.e2e.ShopLoad.Write;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EventResultTest {
  @Test
  void countsTheFailuresOfItsOwnEvent() {
    List<Write> writes =
        List.of(write(0, ""), write(1, "1"), write(2, ""), write(8, "2"), write(9, "3"));

    var result = new EventResult(writes, 1, Map.of("1", "retry", "2", "stopping", "3", ""));

    assertThat(result.cells()).isEqualTo("4 | 1 | 7 s | 3 | 1 | 2 | 0");
  }

  @Test
  void findsLostRowsOfEarlierEventsEvenIfTheirNumberIsUsedAgain() {
    List<Write> writes = List.of(write(0, "1"), write(1, "2"), write(2, "3"), write(3, "2"));

    var result = new EventResult(writes, 3, Map.of("1", "", "2", ""));

    assertThat(result.lostRows()).extracting(Write::row).containsExactlyInAnyOrder("2", "3");
  }

  private static Write write(int second, String row) {
    return new Write(Instant.ofEpochSecond(second), row, "", !row.isEmpty());
  }
}
