package dev.apiarist.cluster;

/** Shortens and redacts external text, such as error messages, before it is stored or shown. */
public final class Excerpt {
  private Excerpt() {}

  /** Returns the text, or its beginning with an ellipsis if it is too long. */
  public static String of(String text, int maxLength) {
    return text.length() <= maxLength ? text : text.substring(0, maxLength) + "…";
  }

  /** Returns an image without its registry, and with a short digest. */
  public static String ofImage(String reference) {
    return reference.replaceFirst(".*/", "").replaceFirst("@sha256:(\\w{7}).*", "@$1");
  }

  /** Returns the text without control characters, which could change a terminal. */
  public static String printable(String text) {
    return text.replaceAll("\\p{Cc}", " ");
  }

  /** Leaves out the folders of containers and layers, which make each attempt's error differ. */
  public static String withoutIdsInPaths(String error) {
    return error.replaceAll("/[0-9a-f]{64}", "/...");
  }

  public static String withoutJoinTokens(String text) {
    return text.replaceAll("SWMTKN-[A-Za-z0-9-]*", "SWMTKN-...");
  }
}
