package dev.apiarist.cli.report;

import dev.apiarist.cluster.BlockVolumes.Options;
import java.util.Locale;

/** The list price of a block volume in us-east-1 (https://aws.amazon.com/ebs/pricing/). */
public final class VolumePrice {
  /** Included in the price of gp3. */
  private static final int FREE_IOPS = 3000;

  private VolumePrice() {}

  /** Returns the dollars of a month, such as {@code 1.60} or {@code unknown}. */
  public static String text(Options options) {
    double price = perMonth(options);
    return Double.isNaN(price) ? "unknown" : String.format(Locale.ROOT, "%.2f", price);
  }

  /** NaN if the price is unknown. */
  static double perMonth(Options options) {
    int iops = options.iops().orElse(0);
    return switch (options.type()) {
      case "gp3" -> 0.08 * options.gibibytes() + 0.005 * Math.max(0, iops - FREE_IOPS);
      case "gp2" -> 0.10 * options.gibibytes();
      case "io1", "io2" -> 0.125 * options.gibibytes() + 0.065 * iops;
      case "st1" -> 0.045 * options.gibibytes();
      case "sc1" -> 0.015 * options.gibibytes();
      default -> Double.NaN;
    };
  }
}
