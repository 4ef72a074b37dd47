package dev.apiarist.cluster.group;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Times;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The root disk of a node, marked to outlive its instance. Its tags have all that decides about its
 * deletion, so that a lost table changes nothing.
 *
 * @param attachedTo its own instance, or one to which the user has attached it
 */
public record KeptDisk(
    String id,
    String zone,
    int gibibytes,
    Optional<InstanceId> attachedTo,
    Map<String, String> tags) {
  /** The mark, whose value is the cluster's name. Only a disk with it can be deleted. */
  public static final String CLUSTER_TAG = "apiarist:kept";

  /** The disk's own ID. Backup tools copy tags, and a restored copy belongs to the user. */
  public static final String DISK_TAG = "apiarist:disk";

  public static final String INSTANCE_TAG = "apiarist:instance";
  public static final String NODE_TAG = "apiarist:node";
  public static final String SERVICES_TAG = "apiarist:services";
  public static final String SOURCES_TAG = "apiarist:sources";

  /** {@code true} if the disk may have data that the other tags do not name. */
  public static final String UNNOTED_TAG = "apiarist:unnoted";

  /** When the disk was first seen detached. */
  public static final String DETACHED_TAG = "apiarist:detached";

  /** When an alarm announced the deletion; empty while none is planned. */
  public static final String ANNOUNCED_TAG = "apiarist:announced";

  /**
   * With any value, the disk is never deleted. Apiarist adds it when the user attaches the disk.
   */
  public static final String KEEP_TAG = "apiarist:keep";

  /** The keys of {@link Contents#tags}. */
  public static final List<String> MARK_TAGS =
      List.of(
          CLUSTER_TAG, DISK_TAG, INSTANCE_TAG, NODE_TAG, SERVICES_TAG, SOURCES_TAG, UNNOTED_TAG);

  /** Of gp3 in us-east-1, in US dollars (https://aws.amazon.com/ebs/pricing/). */
  private static final double MONTHLY_PRICE_OF_GIBIBYTE = 0.08;

  public KeptDisk {
    tags = Map.copyOf(tags);
  }

  public Contents contents() {
    return new Contents(
        tag(INSTANCE_TAG),
        tag(NODE_TAG),
        new Names(tag(SERVICES_TAG)),
        new Names(tag(SOURCES_TAG)),
        tag(UNNOTED_TAG).equals("true"));
  }

  /** Whether the disk is still the root disk of its node. */
  public boolean isOnItsInstance() {
    return attachedTo.filter(it -> it.value().equals(tag(INSTANCE_TAG))).isPresent();
  }

  public boolean hasKeepTag() {
    return tags.containsKey(KEEP_TAG);
  }

  public Optional<Instant> detachedAt() {
    return time(DETACHED_TAG);
  }

  public Optional<Instant> announcedAt() {
    return time(ANNOUNCED_TAG);
  }

  /** Estimates the cost of a month in US dollars. Other regions charge up to twice as much. */
  public double monthlyCost() {
    return gibibytes * MONTHLY_PRICE_OF_GIBIBYTE;
  }

  private String tag(String key) {
    return tags.getOrDefault(key, "");
  }

  /** An unreadable time starts its period again. */
  private Optional<Instant> time(String key) {
    return Times.read(tags.get(key));
  }

  /**
   * What the mark says about a disk.
   *
   * @param node the node's ID; empty if it is unknown
   * @param sources the names of volumes, and the paths of folders
   * @param isUnnoted see {@link #UNNOTED_TAG}
   */
  public record Contents(
      String instance, String node, Names services, Names sources, boolean isUnnoted) {
    public boolean hasNotedData() {
      return !sources.text().isEmpty();
    }

    public Map<String, String> tags(String cluster, String disk) {
      return new TreeMap<>(
          Map.of(
              CLUSTER_TAG, cluster,
              DISK_TAG, disk,
              INSTANCE_TAG, instance,
              NODE_TAG, node,
              SERVICES_TAG, services.text(),
              SOURCES_TAG, sources.text(),
              UNNOTED_TAG, Boolean.toString(isUnnoted)));
    }
  }

  /** Names with commas between them. A list that is too long for a tag ends with three dots. */
  public record Names(String text) {
    public static final Names NONE = new Names("");

    /** https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/Using_Tags.html#tag-restrictions */
    private static final int LONGEST_VALUE = 256;

    private static final String MORE = "...";

    public static Names of(Stream<String> names) {
      String all = String.join(",", names.distinct().sorted().toList());
      return all.length() <= LONGEST_VALUE ? new Names(all) : cut(all);
    }

    private static Names cut(String all) {
      int lastComma = all.lastIndexOf(',', LONGEST_VALUE - MORE.length() - 1);
      return new Names(all.substring(0, lastComma + 1) + MORE);
    }

    /** Whether the list has this name, or may have had it before it was cut. */
    public boolean mayInclude(String name) {
      return text.endsWith(MORE) || ("," + text + ",").contains("," + name + ",");
    }

    public Names plus(Names others) {
      List<String> all = Stream.concat(list().stream(), others.list().stream()).toList();
      Names known = of(all.stream().filter(name -> !name.equals(MORE)));
      if (!all.contains(MORE) || known.text.endsWith(MORE)) {
        return known;
      }
      return cut(known.text.isEmpty() ? "" : known.text + ",");
    }

    public Names without(Predicate<String> isDropped) {
      return new Names(String.join(",", list().stream().filter(isDropped.negate()).toList()));
    }

    public List<String> list() {
      return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
    }
  }
}
