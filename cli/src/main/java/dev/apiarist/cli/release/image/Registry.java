package dev.apiarist.cli.release.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.docker.RegistryHeader;
import dev.apiarist.program.Command;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The registry of a destination.
 *
 * @param host its address for the nodes
 * @param hostForThisMachine differs in the local cloud, because Docker uses plain HTTP only for
 *     127.0.0.1
 */
public record Registry(String host, String hostForThisMachine, Optional<RegistryLogin> login) {
  public static Registry inEcr(RegistryLogin login) {
    return new Registry(login.registry(), login.registry(), Optional.of(login));
  }

  public static Registry inLocalCloud(String address) {
    return new Registry(address, address.replaceFirst(".*:", "127.0.0.1:"), Optional.empty());
  }

  /** Returns the header {@code X-Registry-Auth} for an image; empty for one of another registry. */
  public String headerFor(Image image) {
    return image.reference().startsWith(host + "/") ? login.map(RegistryHeader::of).orElse("") : "";
  }

  /** Returns the name under which this machine pushes and pulls an image. */
  Image forThisMachine(Image image) {
    String reference = image.reference();
    return reference.startsWith(host + "/")
        ? new Image(hostForThisMachine + reference.substring(host.length()))
        : image;
  }

  /** A failure is only a warning, because ECR's credential helper needs and accepts no login. */
  void logIn(LocalDocker docker, Consumer<String> warnings) {
    if (login.isEmpty()) {
      return;
    }
    byte[] password = login.get().password().getBytes(UTF_8);
    Command.Result result =
        docker.ask(password, "login", "--username=" + login.get().user(), "--password-stdin", host);
    if (!result.succeeded()) {
      warnings.accept("cannot log in to " + host + ": " + result.error());
    }
  }
}
