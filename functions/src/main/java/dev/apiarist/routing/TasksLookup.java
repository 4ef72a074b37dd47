package dev.apiarist.routing;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.dns.TasksDomain;
import dev.apiarist.cluster.dns.TasksDomains;
import java.util.function.UnaryOperator;

/**
 * How routers find the tasks of a service in DNS. All routers get the same file, but only the
 * networks of the bundled one are known. So it may have a safer domain than the others.
 */
record TasksLookup(TasksDomain bundled, TasksDomain others) {
  /**
   * stacks/ingress/ingress.yml sets the variable. The escaped quotes keep a value with commas in
   * one argument.
   */
  private static final String IF_BUNDLED =
      "  .if streq(\\\"\"$ROUTERS\"\\\",tasks.%s.)\n".formatted(ServiceRoutes.ROUTER);

  static TasksLookup of(Service service, TasksDomains domains) {
    return new TasksLookup(domains.of(service), domains.forAnyClient(service));
  }

  /** Returns the lines of a backend, given the line of its servers for the name of a domain. */
  String lines(UnaryOperator<String> servers) {
    if (bundled.equals(others)) {
      return lines(others, servers);
    }
    return IF_BUNDLED
        + lines(bundled, servers)
        + "  .else\n"
        + lines(others, servers)
        + "  .endif\n";
  }

  private static String lines(TasksDomain domain, UnaryOperator<String> servers) {
    String warning = domain.couldBePublic() ? notice(domain) : "";
    return warning + "  " + servers.apply(domain.name()) + "\n";
  }

  /** HAProxy logs this whenever it loads the file. */
  private static String notice(TasksDomain domain) {
    return "  .notice \"%s could be a public domain, whose owner gets the requests while there is no task: %s\"\n"
        .formatted(domain.name(), TasksDomain.REMEDY);
  }
}
