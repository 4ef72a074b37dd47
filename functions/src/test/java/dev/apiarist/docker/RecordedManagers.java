package dev.apiarist.docker;

import java.util.List;

/** Shows which real managers a client asks. */
public final class RecordedManagers {
  private RecordedManagers() {}

  /** Returns a client with the standard limits that adds each request's host to a list. */
  public static DockerSwarmClient connect(
      DockerSwarmClientFactory.Credentials credentials, List<String> asked, String... hosts) {
    DockerSwarmClientFactory real = new DockerSwarmClientFactory(() -> credentials);
    return new DockerSwarmClientFactory(
            address -> {
              asked.add(address.substring(0, address.indexOf(':')));
              return real.transport().apply(address);
            },
            real.limits())
        .connect(List.of(hosts));
  }
}
