package dev.apiarist.fake;

import dev.apiarist.cluster.port.BackupStore;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;

/** An in-memory fake of S3. It contains every backup whose upload was permitted. */
public final class FakeBackupStore implements BackupStore {
  private final TreeSet<String> names = new TreeSet<>();
  private final URI url;

  public FakeBackupStore() {
    this(URI.create("https://s3.example/"));
  }

  /**
   * @param url the URL of a server for the backups
   */
  public FakeBackupStore(URI url) {
    this.url = url;
  }

  @Override
  public List<Backup> list(String bucket, Instant since) {
    return names.tailSet(Backup.prefix(since)).stream()
        .flatMap(name -> Backup.of(name).stream())
        .toList();
  }

  @Override
  public URI uploadUrl(String bucket, Backup backup) {
    names.add(backup.name());
    return downloadUrl(bucket, backup);
  }

  @Override
  public URI downloadUrl(String bucket, Backup backup) {
    return url.resolve(backup.name());
  }
}
