package dev.apiarist.local.engine;

import dev.apiarist.program.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The root disks of guests: Debian 13 with its cloud kernel, systemd and cloud-init. */
public enum GuestImage {
  /** The node script must install Docker. */
  PLAIN,
  /** Has Docker, like an image of the pipeline. */
  PREPARED;

  private static final String SCRIPT = "guest-image.sh";

  /** Returns the image that the property {@code machines.disk} names, or else this one. */
  public GuestImage unlessOverridden() {
    return valueOf(System.getProperty("machines.disk", name()).toUpperCase(Locale.ROOT));
  }

  /** Returns the disk's file. The first call on a host builds it, which takes minutes. */
  Path ensure() {
    try (ResourceFolder recipe = ResourceFolder.of(List.of(SCRIPT, "node-image.sh"))) {
      List<String> build = List.of("bash", recipe.path().resolve(SCRIPT).toString());
      String folder = Command.run(Duration.ofMinutes(30), Map.of(), build).required(SCRIPT);
      return Path.of(folder, name().toLowerCase(Locale.ROOT) + ".raw");
    }
  }
}
