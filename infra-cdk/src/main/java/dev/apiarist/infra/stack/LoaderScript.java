package dev.apiarist.infra.stack;

import dev.apiarist.bootstrap.ScriptFiles;
import java.nio.charset.StandardCharsets;

/**
 * The user data of instances: a script that requests the node script from {@code enroll}. It is
 * part of the functions module, so that both sides of the protocol have the same version.
 */
final class LoaderScript {
  /** Far below EC2's limit of 16 KB, to keep the loader small. */
  static final int LIMIT_BYTES = 6 * 1024;

  private LoaderScript() {}

  /**
   * Returns the user data. CloudFormation inserts the URL and region.
   *
   * @param containerLogGroup empty to keep the logs of containers on the node
   */
  static String userData(
      String enrollUrl, String region, String logGroup, String containerLogGroup) {
    return text()
        .replace("@ENROLL_URL@", enrollUrl)
        .replace("@REGION@", region)
        .replace("@LOG_GROUP@", logGroup)
        .replace("@CONTAINER_LOG_GROUP@", containerLogGroup);
  }

  /**
   * Returns the script with its placeholders.
   *
   * @throws IllegalStateException when the script is missing, too long, or has no placeholder for
   *     the URL
   */
  static String text() {
    return checked(ScriptFiles.read("loader.sh"));
  }

  private static String checked(String script) {
    int size = script.getBytes(StandardCharsets.UTF_8).length;
    if (size >= LIMIT_BYTES) {
      throw new IllegalStateException(
          "the loader has " + size + " bytes, but must have fewer than " + LIMIT_BYTES);
    }
    if (!script.contains("@ENROLL_URL@")) {
      throw new IllegalStateException("the loader has no placeholder @ENROLL_URL@");
    }
    return script;
  }
}
