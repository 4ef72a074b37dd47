package dev.apiarist.cli.stack.engine;

import dev.apiarist.cluster.Excerpt;

/** The reference to an image, such as {@code registry/web:1@sha256:…}. */
public record Image(String reference) {
  public boolean hasDigest() {
    return reference.contains("@");
  }

  /** Returns the repository and the tag. */
  public String name() {
    return reference.replaceFirst("@.*", "");
  }

  public String repository() {
    return name().replaceFirst(":[^:/]*$", "");
  }

  /** Returns it without its registry, and with a short digest. */
  public String brief() {
    return Excerpt.ofImage(reference);
  }
}
