package dev.apiarist.cli.stack.engine;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A mount as its specification has it, with the settings of its driver.
 *
 * @param source empty for an anonymous volume
 */
public record DeclaredMount(
    String type,
    String source,
    String target,
    String subpath,
    String driver,
    Map<String, @Nullable Object> options) {
  private static final String LOCAL = "local";

  static DeclaredMount read(@Nullable Object json) {
    Object driver = Json.at(json, "VolumeOptions", "DriverConfig");
    String name = Json.textAt(driver, "", "Name");
    return new DeclaredMount(
        Json.textAt(json, "", "Type"),
        Json.textAt(json, "", "Source"),
        Json.textAt(json, "", "Target"),
        Json.textAt(json, "", "VolumeOptions", "Subpath"),
        name.isEmpty() ? LOCAL : name,
        Json.objectAt(driver, "Options"));
  }

  public boolean isAt(String path) {
    return Mount.plainPath(target).equals(Mount.plainPath(path));
  }

  /** Whether it is mounted inside this folder of the container. */
  public boolean isBelow(String path) {
    return Mount.plainPath(target).startsWith(Mount.plainPath(path) + "/");
  }

  public boolean isInMemory() {
    return option("type").equals("tmpfs");
  }

  public boolean hasLocalDriver() {
    return type.equals("volume") && driver.equals(LOCAL);
  }

  public boolean isBlockVolume() {
    return driver.startsWith(BlockVolumes.DRIVER);
  }

  public boolean hasSnapshot() {
    return !option("snapshot").isEmpty();
  }

  /** Whether both lead to one device, or to one folder of a file server, under any name. */
  public boolean hasDeviceOf(DeclaredMount other) {
    return !option("device").isEmpty()
        && option("device").equals(other.option("device"))
        && server().equals(other.server());
  }

  private List<String> server() {
    return Stream.of(option("o").split(",", -1)).filter(it -> it.startsWith("addr=")).toList();
  }

  private String option(String key) {
    return Json.textAt(options, "", key);
  }
}
