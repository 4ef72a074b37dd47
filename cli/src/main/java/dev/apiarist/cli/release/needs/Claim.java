package dev.apiarist.cli.release.needs;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.files.SecretSource;
import dev.apiarist.cluster.Service;
import dev.apiarist.json.Json;
import dev.apiarist.routing.ServiceRoutes;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;

/** Something that a stack uses, and that another stack could disturb. */
public record Claim(Kind kind, String name) {
  /** The host of a route without a domain. */
  static final String EVERY_HOST = "*";

  public enum Kind {
    /** A value in Parameter Store or Secrets Manager. */
    PARAMETER,
    /** A secret in the swarm. */
    SECRET,
    QUEUE,
    ROLE,
    VOLUME,
    HOST;

    /** Whether all clusters of an account and region see the same one. */
    boolean isRegional() {
      return this == PARAMETER || this == QUEUE;
    }
  }

  /**
   * Returns the claims of a stack.
   *
   * @param sources the values of its secrets' label {@code apiarist.from}
   */
  static Set<Claim> of(Collection<Spec> services, Collection<String> sources) {
    Set<Claim> claims = new LinkedHashSet<>();
    sources.forEach(it -> claims.add(new Claim(Kind.PARAMETER, SecretSource.parse(it).name())));
    for (Spec spec : services) {
      Service service = spec.service();
      Json.listAt(spec.json(), "TaskTemplate", "ContainerSpec", "Secrets")
          .forEach(it -> claims.add(new Claim(Kind.SECRET, Json.textAt(it, "", "SecretName"))));
      Queues.of(service).forEach(it -> claims.add(new Claim(Kind.QUEUE, it.name())));
      Queues.roleOf(service).ifPresent(it -> claims.add(new Claim(Kind.ROLE, it)));
      spec.storage().forEach(it -> claims.add(new Claim(Kind.VOLUME, it)));
      ServiceRoutes.endpoints(service).stream()
          .map(it -> it.host().isEmpty() ? EVERY_HOST : it.host())
          .forEach(it -> claims.add(new Claim(Kind.HOST, it)));
    }
    // Swarm puts the name of the service in its place, so each stack has its own.
    claims.removeIf(it -> it.kind == Kind.VOLUME && it.name.contains(".Service.Name"));
    return claims;
  }

  /** Whether an entry of {@code shared} means it. */
  public boolean isNamed(String entry) {
    return name.equals(entry)
        || (kind == Kind.PARAMETER && name.equals(SecretSource.parse(entry).name()))
        || (kind == Kind.ROLE && entry.equals("/" + name))
        || (kind == Kind.HOST && name.equalsIgnoreCase(entry));
  }

  String text() {
    if (kind == Kind.HOST && name.equals(EVERY_HOST)) {
      return "every host, for lack of a domain";
    }
    String noun = kind == Kind.PARAMETER ? "secret" : kind.name().toLowerCase(Locale.ROOT);
    return "the " + noun + " " + name;
  }
}
