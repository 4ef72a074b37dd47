package dev.apiarist.cluster.load;

import dev.apiarist.cluster.Service;
import java.util.regex.Pattern;

/**
 * The name {@code tasks.SERVICE}, for which Docker's DNS has the addresses of a service's tasks.
 */
public final class TasksDomain {
  private static final Pattern LIKE_TOP_LEVEL_DOMAIN = Pattern.compile("(?i)[a-z]+|xn--.*");

  private TasksDomain() {}

  /**
   * Returns whether a stranger could own the name, as with {@code tasks.app}. While a service has
   * no task, Docker asks public DNS for it, and the router uses the answer.
   */
  public static boolean couldBePublic(Service service) {
    return LIKE_TOP_LEVEL_DOMAIN.matcher(service.name()).matches();
  }
}
