package dev.apiarist.benchmarks.function;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.json.Json;
import dev.apiarist.node.OutOfDateNodes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A manager's responses for the same cluster. Node and service specs can be updated. All nodes have
 * their labels, except the one that is joining.
 */
final class FakeDockerResponses {
  private final Map<String, Map<String, @Nullable Object>> objects = new LinkedHashMap<>();

  /**
   * @param joining whether the joining node is in the swarm
   */
  FakeDockerResponses(boolean joining) {
    for (int i = 1; i <= 3; i++) {
      String instance = "i-0000000000000000" + i;
      put("/nodes/manager" + i, node("manager" + i, instance, address(i), "drain", manager(i)));
    }
    put("/nodes/worker4", node("worker4", "i-00000000000000004", "10.0.1.6", "active", ""));
    if (joining) {
      put("/nodes/worker5", node("worker5", FakeAwsResponses.JOINED, "10.0.1.7", "pause", ""));
    }
    put(
        "/swarm",
        "{\"ID\":\"swarm\",\"Version\":{\"Index\":1},\"Spec\":{},\"JoinTokens\":"
            + "{\"Worker\":\"SWMTKN-1-worker\",\"Manager\":\"SWMTKN-1-manager\"}}");
    for (int i = 1; i <= 3; i++) {
      put("/services/service" + i, service("service" + i));
      for (int j = 1; j <= 6; j++) {
        put("/tasks/task" + i + j, task("task" + i + j, "service" + i));
      }
    }
  }

  /** The value of the parameter {@code managers}. */
  static String managerList() {
    List<Object> list = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      list.add(Json.object("instance", "i-0000000000000000" + i, "address", address(i)));
    }
    return Json.write(list);
  }

  synchronized FakeServices.Answer answer(String method, String path, String body) {
    if (path.equals("/_ping")) {
      return new FakeServices.Answer(200, "text/plain", "OK");
    }
    if (method.equals("POST") && path.endsWith("/update")) {
      return update(path.substring(0, path.length() - "/update".length()), body);
    }
    Map<String, @Nullable Object> object = objects.get(path);
    if (object != null) {
      return json(200, object);
    }
    List<Object> list = new ArrayList<>();
    objects.forEach(
        (key, value) -> {
          if (key.startsWith(path + "/")) {
            list.add(value);
          }
        });
    return list.isEmpty() ? json(404, Map.of("message", path + " not found")) : json(200, list);
  }

  private FakeServices.Answer update(String path, String spec) {
    Map<String, @Nullable Object> object = objects.get(path);
    if (object == null) {
      return json(404, Map.of("message", path + " not found"));
    }
    object.put("Spec", Json.parse(spec));
    object.put("Version", Json.object("Index", Json.longAt(object, 0, "Version", "Index") + 1));
    return new FakeServices.Answer(200, "application/json", "");
  }

  private void put(String path, String json) {
    objects.put(path, Json.parseObject(json));
  }

  private static FakeServices.Answer json(int status, Object tree) {
    return new FakeServices.Answer(status, "application/json", Json.write(tree));
  }

  private static String address(int manager) {
    return manager == 1 ? FakeServices.MANAGER_ADDRESS : "10.0." + manager + ".5";
  }

  private static String manager(int i) {
    return ",\"ManagerStatus\":{\"Leader\":%s,\"Reachability\":\"reachable\",\"Addr\":\"%s:2377\"}"
        .formatted(i == 1, address(i));
  }

  private static String node(
      String id, String instance, String address, String availability, String manager) {
    return """
    {"ID": "%s", "Version": {"Index": 9}, "Spec": {"Role": "%s", "Availability": "%s",
      "Labels": %s}, "Description": {"Hostname": "%s", "Engine": {"Labels":
      {"apiarist.instance": "%s", "apiarist.node-script": "%d", "docker.role": "web"}}},
     "Status": {"State": "ready", "Addr": "%s"}%s}
    """
        .formatted(
            id,
            manager.isEmpty() ? "worker" : "manager",
            availability,
            labels(id, instance),
            id,
            instance,
            OutOfDateNodes.SCRIPT_VERSION,
            address,
            manager);
  }

  private static String labels(String node, String instance) {
    if (instance.equals(FakeAwsResponses.JOINED)) {
      return "{}";
    }
    String group = node.startsWith("manager") ? "managers" : "web";
    Map<String, String> labels = new TreeMap<>();
    labels.put(LabelKeys.INSTANCE, instance);
    labels.put(LabelKeys.GROUP, group);
    labels.put(LabelKeys.ZONE, "eu-west-1a");
    labels.put(LabelKeys.INSTANCE_TYPE, "t4g.small");
    labels.put(LabelKeys.PURCHASE, "on-demand");
    labels.put("docker.role", group);
    labels.put(LabelKeys.MANAGED, String.join(",", labels.keySet()));
    return Json.write(labels);
  }

  private static String service(String name) {
    return """
    {"ID": "%s", "Version": {"Index": 20}, "Spec": {"Name": "%s", "Labels":
      {"com.df.reschedule": "true", "com.df.scaleMax": "9"}, "TaskTemplate": {"ContainerSpec": {"Image": "x"},
      "ForceUpdate": 0}, "Mode": {"Replicated": {"Replicas": 6}}}}
    """
        .formatted(name, name);
  }

  private static String task(String id, String service) {
    return """
    {"ID": "%s", "ServiceID": "%s", "NodeID": "worker4", "DesiredState": "running",
     "Status": {"State": "running"}}
    """
        .formatted(id, service);
  }
}
