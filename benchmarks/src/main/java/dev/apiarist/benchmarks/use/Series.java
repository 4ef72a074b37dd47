package dev.apiarist.benchmarks.use;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/** Values at equal distances in time. */
final class Series {
  final String name;
  final int secondsPerValue;
  private final double[] values;

  Series(String name, int secondsPerValue, int length, IntToDoubleFunction value) {
    this.name = name;
    this.secondsPerValue = secondsPerValue;
    this.values = IntStream.range(0, length).mapToDouble(value).toArray();
  }

  /** Reads gzipped lines, each with a name, the seconds between two values, and the values. */
  static List<Series> read(Path file) {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      return new String(in.readAllBytes(), UTF_8).lines().map(Series::parse).toList();
    } catch (IOException | NumberFormatException | IndexOutOfBoundsException unreadable) {
      throw new IllegalArgumentException(file + " cannot be read: " + unreadable, unreadable);
    }
  }

  private static Series parse(String line) {
    String[] words = line.strip().split(" +", -1);
    return new Series(
        words[0],
        Integer.parseInt(words[1]),
        words.length - 2,
        i -> Double.parseDouble(words[i + 2]));
  }

  int length() {
    return values.length;
  }

  double at(int index) {
    return values[index];
  }

  /** Returns a value for every so many seconds, on straight lines between the known values. */
  Series every(int seconds, double factor) {
    double perValue = (double) secondsPerValue / seconds;
    return new Series(
        name,
        seconds,
        (int) ((values.length - 1) * perValue),
        i -> {
          int before = (int) (i / perValue);
          double share = i / perValue - before;
          return factor * (values[before] * (1 - share) + values[before + 1] * share);
        });
  }

  DoubleStream between(int from, int to) {
    return Arrays.stream(values, Math.max(0, from), to);
  }

  double percentile(double share) {
    return percentile(between(0, values.length), share);
  }

  static double percentile(DoubleStream values, double share) {
    double[] sorted = values.sorted().toArray();
    return sorted[(int) Math.ceil(share * sorted.length) - 1];
  }
}
