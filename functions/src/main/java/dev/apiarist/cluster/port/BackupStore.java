package dev.apiarist.cluster.port;

import dev.apiarist.cluster.group.Group;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The S3 bucket with the backups of a cluster's swarm. A backup is as secret as root on all nodes.
 */
public interface BackupStore {
  /** The tag of the managers' group with the name of the cluster's bucket. */
  String BUCKET_TAG = "apiarist:backups";

  static String bucket(Group managers) {
    return managers.tags().getOrDefault(BUCKET_TAG, "");
  }

  /** Returns all backups in a bucket, the oldest first. */
  default List<Backup> list(String bucket) {
    return list(bucket, Instant.EPOCH);
  }

  /** Returns only the backups since a time, which takes fewer requests. */
  List<Backup> list(String bucket, Instant since);

  /** Returns a URL that accepts a backup by PUT for some minutes. Never log it. */
  URI uploadUrl(String bucket, Backup backup);

  /** Returns a URL that serves a backup for some minutes. Never log it. */
  URI downloadUrl(String bucket, Backup backup);

  /**
   * A backup of a manager's {@code /var/lib/docker/swarm}.
   *
   * @param address the manager's private address. A restored manager needs it, because Raft stores
   *     it and the workers look for it
   */
  record Backup(Instant createdAt, String subnet, String address) {
    private static final Pattern NAME = Pattern.compile("(\\d{8}T\\d{6}Z)_([^_]+)_([^_]+)\\.tgz");
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    public Backup {
      createdAt = createdAt.truncatedTo(ChronoUnit.SECONDS);
    }

    /** The name in the bucket. Names are in the order of time. */
    public String name() {
      return "%s_%s_%s.tgz".formatted(prefix(createdAt), subnet, address);
    }

    /** Returns how the names of this second's backups begin. */
    public static String prefix(Instant time) {
      return TIME.format(time);
    }

    /** Reads {@link #name()} back; empty when a backup cannot have this name. */
    public static Optional<Backup> of(String name) {
      Matcher parts = NAME.matcher(name);
      return parts.matches()
          ? Optional.of(
              new Backup(TIME.parse(parts.group(1), Instant::from), parts.group(2), parts.group(3)))
          : Optional.empty();
    }
  }
}
