package dev.apiarist.cluster.port;

/**
 * A login to the container registry of the AWS account. It is valid for 12 hours.
 *
 * @param registry the registry's host, such as {@code 123456789012.dkr.ecr.eu-west-1.amazonaws.com}
 */
public record RegistryLogin(String registry, String user, String password) {
  /** Hides the password. */
  @Override
  public String toString() {
    return "RegistryLogin[" + registry + ", password hidden]";
  }
}
