package dev.apiarist.cli.trial;

import static dev.apiarist.cli.access.CommandException.require;
import static dev.apiarist.cli.trial.Services.on;

import dev.apiarist.aws.XmlElement;
import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.DataPin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Terminates a node with a local volume without notice, and reads a file from its disk on another
 * node. If the check fails, {@link Leftovers} finds the disk by its cluster's tag.
 */
record KeptDiskCheck(TrialCluster cluster) {
  private static final String WRITER = "diary";
  private static final String READER = "reader";

  static void run(TrialCluster cluster) {
    new KeptDiskCheck(cluster).run();
  }

  private void run() {
    List<Node> nodes = CapacityChecks.grow(cluster);
    String text = UUID.randomUUID().toString();
    Node home = write(text);
    Node other = nodes.stream().filter(it -> !it.id().equals(home.id())).findFirst().orElseThrow();
    String disk = awaitKeptRoot(home);

    ec2("TerminateInstances", Map.of("InstanceId.1", instance(home)));
    awaitStatus(disk, "available");
    awaitRemoval(home);
    cluster.awaitOutput("volumes", disk + ".*" + WRITER);

    ec2(
        "AttachVolume",
        Map.of("VolumeId", disk, "InstanceId", instance(other), "Device", "/dev/sdz"));
    awaitStatus(disk, "in-use attached");
    read(disk, other, text);
    cluster.services().remove(WRITER);
    ec2("DetachVolume", Map.of("VolumeId", disk));
    awaitStatus(disk, "available");
    ec2("DeleteVolume", Map.of("VolumeId", disk));
    cluster.awaitNodes(Checks.WORK, 2);
  }

  /** Returns the node of a service that has stored the text, and has got its pin. */
  private Node write(String text) {
    Services services = cluster.services();
    services.create(
        WRITER,
        on(Checks.WORK) + "--mount type=volume,source=diary,target=/data",
        "echo %s >/data/page && sync && echo stored; %s".formatted(text, Services.IDLE));
    cluster.until("the task has stored a file", () -> services.prints(WRITER, "stored"::equals));
    Node home = services.nodeOf(WRITER);
    cluster.until(
        "the service is pinned to " + home.name(),
        () -> {
          Optional<DataPin> pin = DataPin.of(services.swarm().service(WRITER));
          return Observation.of(pin.equals(Optional.of(DataPin.to(home))), "its pin: " + pin);
        });
    return home;
  }

  /** Returns the ID of a node's root volume, once EC2 says that it will outlive the instance. */
  private String awaitKeptRoot(Node node) {
    cluster.until(
        "the disk of %s will outlive its instance".formatted(node.name()),
        () -> {
          String isDeleted = root(node).text("deleteOnTermination");
          return Observation.of(isDeleted.equals("false"), "DeleteOnTermination is " + isDeleted);
        });
    return root(node).text("volumeId");
  }

  private XmlElement root(Node node) {
    XmlElement instance =
        ec2("DescribeInstances", Map.of("InstanceId.1", instance(node)), "reservationSet")
            .getFirst()
            .child("instancesSet")
            .child("item");
    return instance.child("blockDeviceMapping").children().stream()
        .filter(it -> it.text("deviceName").equals(instance.text("rootDeviceName")))
        .findFirst()
        .orElseThrow()
        .child("ebs");
  }

  /**
   * Swarm replaces a task of a lost node, so a service without its pin would start empty by now.
   */
  private void awaitRemoval(Node home) {
    Services services = cluster.services();
    cluster.until(
        home.name() + " is removed, and its service waits",
        () -> {
          List<Node> nodes = services.swarm().nodes();
          require(
              cluster.state().running(WRITER).keySet().stream().allMatch(home.id()::equals),
              "the service has started on another node, without its data");
          boolean isListed = nodes.stream().anyMatch(it -> it.id().equals(home.id()));
          return Observation.of(!isListed, isListed ? "Swarm lists it" : "it is gone");
        });
  }

  /**
   * The engine mounts the disk as an anonymous volume. XFS refuses a second file system with the
   * same UUID, which all disks of one image have.
   */
  private void read(String disk, Node node, String text) {
    String device =
        "/dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_%s-part1".formatted(disk.replace("-", ""));
    String type = cluster.isLocal() ? "ext4" : "xfs,volume-opt=o=nouuid";
    Services services = cluster.services();
    services.probe(
        READER,
        on(node)
            + "--mount type=volume,target=/disk,volume-nocopy,volume-driver=local,volume-opt=device=%s,volume-opt=type=%s"
                .formatted(device, type),
        "cat /disk/var/lib/docker/volumes/diary/_data/page");
    cluster.until("another node reads the file", () -> services.prints(READER, text::equals));
    services.remove(READER);
  }

  /** Waits for the status of a volume, which that of its attachment follows. */
  private void awaitStatus(String disk, String expected) {
    cluster.until(
        disk + " is " + expected,
        () -> {
          XmlElement volume =
              ec2("DescribeVolumes", Map.of("VolumeId.1", disk), "volumeSet").getFirst();
          String attachment = volume.child("attachmentSet").child("item").text("status");
          String status = (volume.text("status") + " " + attachment).strip();
          return Observation.of(status.equals(expected), "it is " + status);
        });
  }

  private List<XmlElement> ec2(String action, Map<String, String> input, String... lists) {
    return cluster.aws().aws().list("ec2", "2016-11-15", action, input, lists);
  }

  private static String instance(Node node) {
    return node.instance().orElseThrow().value();
  }
}
