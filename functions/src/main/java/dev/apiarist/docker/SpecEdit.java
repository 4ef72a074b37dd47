package dev.apiarist.docker;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.SwarmReader;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Changes the spec of a Swarm object: reads the object, edits its spec and sends it back with the
 * version that was read.
 *
 * <p>If the object has changed meanwhile, it is read and edited again. The edit may also run again
 * after an attempt without an answer. It must then detect that the change is already made.
 *
 * @param path where the object is read
 * @param wanted returns the object to edit if it is the requested one, and fails with {@code
 *     NOT_FOUND} otherwise
 * @param isService whether the spec has fields that only newer managers know
 * @param update returns the path that accepts the new spec; the version is appended
 */
record SpecEdit(
    String path,
    UnaryOperator<Map<String, @Nullable Object>> wanted,
    boolean isService,
    Function<Map<String, @Nullable Object>, String> update,
    Edit edit) {
  @FunctionalInterface
  interface Edit {
    /** Returns false when no update is needed. */
    boolean apply(Map<String, @Nullable Object> object);

    /** Called when the latest update was refused or not sent. */
    default void refused() {}
  }

  static SpecEdit node(NodeId node, NodeChange change) {
    String path = "/nodes/" + EngineClient.segment(node.value());
    return new SpecEdit(
        path,
        object -> {
          if (Json.textAt(object, "", "ID").equals(node.value())) {
            return object;
          }
          throw new DependencyException(ErrorCode.NOT_FOUND, path + " is the path of another node");
        },
        false,
        object -> path + "/update?version=",
        object -> NodeEdit.apply(change, Json.objectAt(object, "Spec")));
  }

  static SpecEdit service(String nameOrId, Edit edit) {
    return new SpecEdit(
        ServicePath.of(nameOrId),
        object -> withPreviousImage(ServicePath.exact(object, nameOrId)),
        true,
        ServicePath::update,
        edit);
  }

  /**
   * Adds a label with the image before the last release to a service that may be updated. Each
   * update replaces the specification to which {@code docker service rollback} returns
   * (moby/swarmkit {@code manager/controlapi/service.go}).
   */
  static Map<String, @Nullable Object> withPreviousImage(Map<String, @Nullable Object> service) {
    SwarmReader.readService(service)
        .previousImageLabel()
        .ifPresent(
            previous -> {
              Map<String, @Nullable Object> spec = Json.objectAt(service, "Spec");
              Map<String, @Nullable Object> labels = Json.objectAt(spec, "Labels");
              labels.put(Service.PREVIOUS_IMAGE, previous);
              spec.put("Labels", labels);
            });
    return service;
  }

  /** {@code flag} is an additional parameter for the engine. */
  static SpecEdit swarm(String flag, Edit edit) {
    return new SpecEdit(
        "/swarm", object -> object, false, object -> "/swarm/update?" + flag + "&version=", edit);
  }

  /**
   * Performs the change.
   *
   * @param attempts how often to try when the object keeps changing
   * @return the object with the change, but with the version from before it
   * @throws DependencyException {@code STALE_VERSION} when the object changed during every attempt
   */
  Map<String, @Nullable Object> apply(EngineClient engine, int attempts) {
    for (int attempt = 1; ; attempt++) {
      Map<String, @Nullable Object> object = wanted.apply(engine.whole(path));
      if (!edit.apply(object)) {
        return object;
      }
      if (isService) {
        checkVersions(engine);
      }
      try {
        engine.post(
            update.apply(object) + Json.longAt(object, 0, "Version", "Index"),
            Json.objectAt(object, "Spec"),
            Map.of());
        return object;
      } catch (DependencyException failed) {
        if (!EngineClient.inDoubt(failed)) {
          edit.refused();
        }
        if (failed.code() != ErrorCode.STALE_VERSION || attempt >= attempts) {
          throw failed;
        }
      }
    }
  }

  private void checkVersions(EngineClient engine) {
    try {
      OlderManagerException.check(engine);
    } catch (OlderManagerException | DependencyException notSent) {
      edit.refused();
      throw notSent;
    }
  }
}
