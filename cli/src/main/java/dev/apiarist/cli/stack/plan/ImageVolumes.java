package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.files.WantedService;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the paths that images declare with {@code VOLUME}. */
public interface ImageVolumes {
  /** Returns the paths by image. An image that cannot be read is missing. */
  Map<Image, Set<String>> of(List<WantedService> services);
}
