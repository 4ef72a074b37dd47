package dev.apiarist.snapshot;

import dev.apiarist.cluster.Service.Trait;
import dev.apiarist.json.Json;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the {@link Trait}s of a {@code ContainerSpec}. */
final class TraitReader {
  private static final Pattern NET_RAW = Pattern.compile("(?i)(CAP_)?NET_RAW");

  /** A path, a template and a switch are no passwords. */
  private static final Pattern PASSWORD =
      Pattern.compile(
          "(?i)[^=]*(PASSWORD|PASSWD|_PASS|SECRET|TOKEN|(SECRET|ACCESS|API)_KEY(_BASE)?)=(?!/|\\{\\{|(yes|no|true|false|0|1)?$)"
              + "|[^=]*+=[\\w+:]{1,40}//[^/:@\\s]*+:[^/@\\s]++@");

  private TraitReader() {}

  static Set<Trait> read(Object spec) {
    Object container = Json.objectAt(spec, "TaskTemplate", "ContainerSpec");
    Set<Trait> traits = EnumSet.noneOf(Trait.class);
    if (!Json.listAt(spec, "Networks").isEmpty()
        && Json.listAt(spec, "TaskTemplate", "Networks").isEmpty()) {
      traits.add(Trait.OLD_NETWORKS_FIELD);
    }
    if (Json.textAt(spec, "", "RollbackConfig", "Order").equals("start-first")) {
      traits.add(Trait.ROLLBACK_STARTS_FIRST);
    }
    if (IdleConnectionReader.isDatabase(container)) {
      traits.add(Trait.DATABASE);
    }
    if (dropsNetRaw(container)) {
      traits.add(Trait.DROPS_NET_RAW);
    }
    if (Json.textsAt(container, "Healthcheck", "Test").indexOf("NONE") == 0) {
      traits.add(Trait.HEALTH_CHECK_OFF);
    }
    if (Json.textsAt(container, "Env").stream().anyMatch(it -> PASSWORD.matcher(it).lookingAt())) {
      traits.add(Trait.PASSWORD_IN_VARIABLE);
    }
    if (Json.listAt(container, "Mounts").stream()
        .anyMatch(
            it ->
                MountReader.isUnsharedVolume(it)
                    && !Boolean.TRUE.equals(Json.at(it, "ReadOnly")))) {
      traits.add(Trait.OWN_VOLUME);
    }
    return traits;
  }

  /** Follows {@code TweakCapabilities} in moby's oci/caps/utils.go. */
  private static boolean dropsNetRaw(Object container) {
    List<String> added = Json.textsAt(container, "CapabilityAdd");
    List<String> dropped = Json.textsAt(container, "CapabilityDrop");
    boolean isNamed = dropped.stream().anyMatch(NET_RAW.asMatchPredicate());
    if (added.contains("ALL")) {
      return isNamed;
    }
    return (isNamed || dropped.contains("ALL"))
        && added.stream().noneMatch(NET_RAW.asMatchPredicate());
  }
}
