package dev.apiarist.cli.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SinceTextTest {
  private final SinceText since =
      new SinceText(Clock.fixed(Instant.parse("2026-01-02T12:00:00Z"), ZoneOffset.ofHours(2)));

  @ParameterizedTest
  @CsvSource({
    "42m, 2026-01-02T11:18:00Z",
    "2d, 2025-12-31T12:00:00Z",
    "1.5h30s500ms, 2026-01-02T10:29:29.5Z",
    "0, 1970-01-01T00:00:00Z",
    "1767225600.25, 2026-01-01T00:00:00.25Z",
    "2026-01-02, 2026-01-01T22:00:00Z",
    "2026-01-02Z, 2026-01-02T00:00:00Z",
    "2026-01-02T13, 2026-01-02T11:00:00Z",
    "2026-01-02T13:23, 2026-01-02T11:23:00Z",
    "2026-01-02T13:23:37Z, 2026-01-02T13:23:37Z",
    "2026-01-02T13:23:37.5-05:00, 2026-01-02T18:23:37.5Z"
  })
  void readsDockersFormats(String text, Instant expected) {
    assertThat(since.convert(text)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2w", "yesterday", "2026-02-30", "99999999999999h"})
  void refusesOtherTexts(String text) {
    assertThatThrownBy(() -> since.convert(text)).hasMessageContaining("not a time such as");
  }
}
