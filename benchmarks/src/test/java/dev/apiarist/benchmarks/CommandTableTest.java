package dev.apiarist.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.benchmarks.Archive.Cost;
import dev.apiarist.benchmarks.CommandTable.Row;
import dev.apiarist.benchmarks.CommandTable.Version;
import org.junit.jupiter.api.Test;

class CommandTableTest {
  private final CommandTable table = new CommandTable();

  @Test
  void comparesTheMediansOfTheCpuTimesWithTheLimit() {
    add(new Row("fast", "", 0.5), 9, 1, 0.2);
    add(new Row("slow", "", 0.5), 0.1, 1.2, 1.4);
    add(new Row("without a limit", ""), 8, 8, 8);

    assertThat(table.missed())
        .containsExactly("slow: 0.60 times the CPU time of the last release, limit 0.50");
    assertThat(table.lines().get(1)).matches("fast +1.00 +2.00 +0.50 +30.00 +10.00 +3.00");
  }

  private void add(Row row, double... cpuTimes) {
    for (double cpu : cpuTimes) {
      table.add(row, Version.THIS, new Cost(cpu, 30));
      table.add(row, Version.LAST, new Cost(2, 10));
    }
  }
}
