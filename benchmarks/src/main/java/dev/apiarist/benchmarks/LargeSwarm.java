package dev.apiarist.benchmarks;

import dev.apiarist.cluster.Resources;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Creates a snapshot of a large swarm. For every node there are thirty running tasks, one of them
 * from a global service, and three pending tasks.
 *
 * <p>The nodes belong to two groups, and each replicated service runs in one of them. The pending
 * tasks need the first group, which has no room for about a third of them. The second group is so
 * full that none of its nodes can be removed. A few services spread over zones, and a few publish
 * host ports.
 */
final class LargeSwarm {
  private static final Pool WEB = new Pool("web", 2048);
  private static final Pool BATCH = new Pool("batch", 256);
  private static final String AGENT = "agent";
  private static final int REPLICAS_PER_NODE = 29;
  private static final int PENDING_PER_NODE = 3;
  private static final int PENDING_PER_SERVICE = 25;
  private static final long AGENT_MEBIBYTES = 64;

  /** An hour of a group's own type: so dear that plans try to replace its nodes. */
  private static final double OWN_PRICE = 0.4;

  private final int nodes;
  private final List<NodeSize> sizes;

  /** For each pool. With at least ten, no node has two tasks of a service. */
  private final int servicesPerSize;

  private final StringBuilder text = new StringBuilder();
  private String separator = "";
  private int tasks;

  /**
   * A group of equal nodes with its own services.
   *
   * @param spareMebibytes the unreserved memory of a node
   */
  private record Pool(String name, int spareMebibytes) {
    String nodeMembers() {
      long mebibytes =
          IntStream.range(0, REPLICAS_PER_NODE).mapToLong(LargeSwarm::mebibytes).sum()
              + AGENT_MEBIBYTES
              + spareMebibytes;
      return "\"NanoCPUs\":8000000000,\"MemoryBytes\":%d".formatted(mebibytes << 20);
    }
  }

  private LargeSwarm(int nodes, List<NodeSize> sizes) {
    this.sizes = sizes;
    this.nodes = nodes;
    this.servicesPerSize = Math.max(10, nodes / 5);
  }

  /** The snapshot as JSON in UTF-8. */
  static byte[] snapshot(int nodes) {
    return snapshot(nodes, List.of());
  }

  /** The same swarm, whose groups can also have nodes of these sizes. */
  static byte[] snapshot(int nodes, List<NodeSize> sizes) {
    return new LargeSwarm(nodes, sizes).write().getBytes(StandardCharsets.UTF_8);
  }

  private String write() {
    text.append("{\"takenAt\":\"2026-11-28T12:00:00Z\",\"nodes\":[");
    IntStream.range(0, nodes).forEach(this::node);
    next("],\"services\":[");
    service(AGENT, agent(), "Global", "");
    List.of(WEB, BATCH).forEach(this::services);
    next("],\"tasks\":[");
    IntStream.range(0, nodes).forEach(this::running);
    for (int task = 0; task < nodes * PENDING_PER_NODE; task++) {
      int service = task / PENDING_PER_SERVICE;
      task(WEB.name() + service, "", "pending", "", spec(WEB, service));
    }
    next("],\"groups\":[");
    List.of(WEB, BATCH).forEach(this::group);
    return text.append("],\"policy\":{}}").toString();
  }

  private void node(int node) {
    add(
        """
        {"ID":"node%05d","CreatedAt":"2026-11-28T06:00:00Z","Spec":{"Role":"worker",\
        "Availability":"active","Labels":{"zone":"%d","pool":"%s"}},"Description":{\
        "Hostname":"ip-%d","Platform":{"Architecture":"x86_64","OS":"linux"},"Resources":{%s},\
        "Engine":{"Plugins":[{"Type":"Network","Name":"overlay"}]}},"Status":{"State":"ready"}}\
        """
            .formatted(node, node % 3, pool(node).name(), node, pool(node).nodeMembers()));
  }

  private void services(Pool pool) {
    for (int service = 0; service < 3 * servicesPerSize; service++) {
      service(pool.name() + service, spec(pool, service), "Replicated", endpoint(service));
    }
  }

  private void service(String name, String spec, String mode, String endpoint) {
    add(
        """
        {"ID":"%s","Spec":{"Name":"shop_%s","TaskTemplate":%s,"Mode":{"%s":{}}%s}}\
        """
            .formatted(name, name, spec, mode, endpoint));
  }

  private void running(int node) {
    String place = "\"NodeID\":\"node%05d\",".formatted(node);
    Pool pool = pool(node);
    for (int slot = 0; slot < REPLICAS_PER_NODE; slot++) {
      int service = 3 * ((node / 2 * 10 + slot / 3) % servicesPerSize) + slot % 3;
      task(pool.name() + service, place, "running", ports(service), spec(pool, service));
    }
    task(AGENT, place, "running", "", agent());
  }

  private void task(String service, String place, String state, String ports, String spec) {
    add(
        """
        {"ID":"task%06d","ServiceID":"%s",%s"DesiredState":"running",\
        "CreatedAt":"2026-11-28T07:00:00Z","Status":{"State":"%s",\
        "Timestamp":"2026-11-28T11:59:59.123456789Z","PortStatus":{%s}},"Spec":%s}\
        """
            .formatted(tasks++, service, place, state, ports, spec));
  }

  private void group(Pool pool) {
    List<String> instances =
        IntStream.range(0, nodes)
            .filter(node -> pool(node).equals(pool))
            .mapToObj(
                node ->
                    """
                    {"instanceId":"i-%017x","nodeId":"node%05d","lifecycleState":"InService"}\
                    """
                        .formatted(node, node))
            .toList();
    group(pool, pool.name(), instances, pool.nodeMembers(), OWN_PRICE);
    for (NodeSize size : sizes) {
      Resources resources = size.template().resources();
      group(
          pool,
          pool.name() + "." + size.name(),
          List.of(),
          "\"NanoCPUs\":%d,\"MemoryBytes\":%d"
              .formatted(resources.nanoCpus(), resources.memoryBytes()),
          size.dollarsPerHour());
    }
  }

  private void group(
      Pool pool, String name, List<String> instances, String resources, double price) {
    add(
        """
        {"name":"%s",%s"role":"worker","min":0,"max":%d,"desired":%d,"instances":[%s],\
        "template":{%s,"nodeLabels":{"pool":"%s"},"dollarsPerHour":%s,\
        "platform":{"Architecture":"x86_64","OS":"linux"}}}\
        """
            .formatted(
                name,
                sizes.isEmpty() ? "" : "\"pool\":\"%s\",".formatted(pool.name()),
                nodes,
                instances.size(),
                String.join(",", instances),
                resources,
                pool.name(),
                price));
  }

  private static Pool pool(int node) {
    return node % 2 == 0 ? WEB : BATCH;
  }

  /** Tasks have three sizes, because some simulated orders sort them by size. */
  private static long mebibytes(int service) {
    return 384 + 128L * (service % 3);
  }

  private static String spec(Pool pool, int service) {
    String spread =
        service % 20 == 11
            ? ",\"Preferences\":[{\"Spread\":{\"SpreadDescriptor\":\"node.labels.zone\"}}]"
            : "";
    return """
    {"ContainerSpec":{"Image":"%s:%d"},"Resources":{"Reservations":{"NanoCPUs":200000000,\
    "MemoryBytes":%d}},"Placement":{"Constraints":["node.labels.pool==%s"],\
    "Platforms":[{"Architecture":"amd64","OS":"linux"}]%s}}\
    """
        .formatted(pool.name(), service, mebibytes(service) << 20, pool.name(), spread);
  }

  private static String agent() {
    return """
    {"ContainerSpec":{"Image":"agent:1"},"Resources":{"Reservations":{"NanoCPUs":100000000,\
    "MemoryBytes":%d}},"Placement":{}}\
    """
        .formatted(AGENT_MEBIBYTES << 20);
  }

  private static String endpoint(int service) {
    return ",\"EndpointSpec\":{" + ports(service) + "}";
  }

  private static String ports(int service) {
    return service % 20 == 1
        ? """
        "Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":%d,"PublishMode":"host"}]\
        """
            .formatted(20_000 + service)
        : "";
  }

  private void add(String element) {
    text.append(separator).append(element);
    separator = ",\n";
  }

  private void next(String between) {
    text.append(between);
    separator = "\n";
  }
}
