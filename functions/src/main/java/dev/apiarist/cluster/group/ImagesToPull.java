package dev.apiarist.cluster.group;

import java.util.List;
import java.util.OptionalInt;

/**
 * The images that a new node pulls in advance, the most urgent ones first.
 *
 * @param awaited how many of the first images belong to services that wait for the node. It is zero
 *     if those services need none of the images, and empty if no service waits.
 */
public record ImagesToPull(List<String> all, OptionalInt awaited) {
  public static final ImagesToPull NONE = new ImagesToPull(List.of(), OptionalInt.empty());
}
