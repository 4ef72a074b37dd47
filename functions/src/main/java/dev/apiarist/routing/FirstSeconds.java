package dev.apiarist.routing;

/**
 * Lets requests wait while a new process of HAProxy does not know the tasks yet.
 *
 * <p>A process could look all names up before it starts. But it would do so one at a time, and
 * Docker asks public DNS for each service without tasks, which can delay a reload by minutes. So it
 * starts at once, and each backend has a backup server that refuses every connection. HAProxy then
 * waits a second before each of its three retries.
 */
final class FirstSeconds {
  private static final String SERVER = "first.seconds/starting";

  /**
   * Has a server that is up for the first five seconds of a process. Its check waits that long for
   * an answer from the port of the statistics, without sending a request. The second server keeps
   * an alert about an empty backend out of the log.
   */
  static final String BACKEND =
      """
      backend first.seconds
        option tcp-check
        tcp-check expect string answer
        server starting %s check inter 5s downinter 24d
        server no.alert 127.0.0.1:1
      """
          .formatted(HaproxyConfiguration.STATISTICS_ADDRESS);

  /** Later, a request for a service without tasks gets 503 at once. */
  static final String BACKUP = "  server starting 127.0.0.1:1 backup track " + SERVER + "\n";

  static final String CONDITION = "{ srv_is_up(" + SERVER + ") }";

  private FirstSeconds() {}
}
