package dev.apiarist.fake;

import dev.apiarist.cluster.use.CpuThreshold;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A model of how a node watches its containers between two reports, without its backoff. */
public final class CpuWatcher {
  /** The seconds between two samples. */
  public static final int INTERVAL = 5;

  private static final int SAMPLES = 3;
  private static final double FURTHER_RISE = 1.1;

  /** What a node does after a sample. */
  public enum Action {
    NOTHING,
    REPORT,
    REPORT_AND_WAKE
  }

  private String text = "";
  private List<CpuThreshold> thresholds = List.of();

  /** The CPU of each watched container, the newest last. */
  private final List<Map<String, Long>> samples = new ArrayList<>();

  /** The level at which the node has last spoken, by the containers of a threshold. */
  private final Map<List<String>, Double> spoken = new HashMap<>();

  /** Takes the thresholds from the answer to a report. */
  public void adopt(String written) {
    if (!written.equals(text)) {
      text = written;
      thresholds =
          written.isEmpty()
              ? List.of()
              : Stream.of(written.split(";")).map(CpuWatcher::parse).toList();
      spoken.keySet().retainAll(thresholds.stream().map(CpuThreshold::containers).toList());
    }
  }

  private static CpuThreshold parse(String entry) {
    String[] words = entry.split(" ", -1);
    return new CpuThreshold(
        List.of(words[0].split(",")), Long.parseLong(words[1]), words[2].equals("wake"));
  }

  public String thresholds() {
    return text;
  }

  /** Adds the CPU of the last five seconds, in thousandths by container. */
  public Action sample(Map<String, Long> milliCpus) {
    Map<String, Long> watched = new HashMap<>(milliCpus);
    watched.keySet().removeIf(id -> !text.contains(id));
    samples.add(watched);
    if (samples.size() > SAMPLES) {
      samples.removeFirst();
    }
    thresholds.stream().filter(it -> !isAbove(it)).forEach(it -> spoken.remove(it.containers()));
    List<CpuThreshold> news = thresholds.stream().filter(this::isNews).toList();
    if (news.isEmpty()) {
      return Action.NOTHING;
    }
    return news.stream().anyMatch(CpuThreshold::wakes) ? Action.REPORT_AND_WAKE : Action.REPORT;
  }

  /** The report and its wake were accepted. */
  public void hasSpoken() {
    thresholds.stream().filter(this::isNews).forEach(it -> spoken.put(it.containers(), level(it)));
  }

  /** Returns the entries {@code rise} of a report. */
  public Map<String, Long> rises() {
    Map<String, Long> rises = new HashMap<>();
    thresholds.stream()
        .filter(this::isAbove)
        .flatMap(it -> present(it).stream())
        .forEach(id -> rises.put(id, Math.max(cpu(2, id), (cpu(1, id) + cpu(2, id)) / 2)));
    return rises;
  }

  private boolean isNews(CpuThreshold threshold) {
    return isAbove(threshold)
        && level(threshold) > FURTHER_RISE * spoken.getOrDefault(threshold.containers(), 0.0);
  }

  private boolean isAbove(CpuThreshold threshold) {
    boolean isAbove = samples.size() == SAMPLES;
    for (int sample = 0; isAbove && sample < SAMPLES; sample++) {
      isAbove = mean(threshold, sample) > threshold.milliCpus();
    }
    return isAbove;
  }

  private double level(CpuThreshold threshold) {
    return (mean(threshold, 1) + mean(threshold, 2)) / 2;
  }

  private double mean(CpuThreshold threshold, int sample) {
    List<String> present = present(threshold);
    double sum = 0;
    for (String id : present) {
      sum += cpu(sample, id);
    }
    return sum / Math.max(1, present.size());
  }

  private List<String> present(CpuThreshold threshold) {
    List<String> present = new ArrayList<>(threshold.containers());
    samples.forEach(it -> present.retainAll(it.keySet()));
    return present;
  }

  private long cpu(int sample, String container) {
    return samples.get(sample).getOrDefault(container, 0L);
  }
}
