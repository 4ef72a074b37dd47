package dev.apiarist.local.ec2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.apiarist.fake.MutableClock;
import dev.apiarist.local.autoscaling.GroupDefinition.Placement;
import dev.apiarist.local.autoscaling.GroupDefinition.TemplateVersion;
import dev.apiarist.local.autoscaling.InstanceFleet.Health;
import dev.apiarist.local.aws.TestEndpoint;
import dev.apiarist.local.iam.Identities;
import dev.apiarist.local.iam.RolePolicies;
import dev.apiarist.program.Wait;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Ec2Exception;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceBlockDeviceMapping;
import software.amazon.awssdk.services.ec2.model.InstanceBlockDeviceMappingSpecification;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.services.ec2.model.TagSpecification;
import software.amazon.awssdk.services.ec2.model.Volume;
import software.amazon.awssdk.services.ec2.model.VolumeAttachmentState;
import software.amazon.awssdk.services.ec2.model.VolumeState;
import software.amazon.awssdk.services.ec2.model.VolumeType;

/** Behaviour of EBS volumes that Apiarist depends on, with the documentation of AWS. */
class VolumesTest {
  private static final String ZONE = "us-east-1b";

  private final MutableClock clock = new MutableClock();
  private final FakeMachines machines = new FakeMachines();
  private final Ec2 service =
      new Ec2(
          URI.create("http://127.0.0.1"),
          machines,
          new Identities("000000000000", new RolePolicies()),
          _ -> {},
          clock);
  private final TestEndpoint endpoint = new TestEndpoint(service);
  private final Ec2Client ec2 = endpoint.client(Ec2Client.builder());
  private String first = "";
  private String second = "";

  @BeforeEach
  void launch() {
    service.add(TestInstances.template("lt-1"));
    first = TestInstances.launch(service, "lt-1");
    second = TestInstances.launch(service, "lt-1");
    awaitHealth(first, Health.RUNNING);
    awaitHealth(second, Health.RUNNING);
  }

  @AfterEach
  void close() {
    ec2.close();
    endpoint.close();
    service.close();
  }

  private void awaitHealth(String instance, Health health) {
    Wait.QUICK.until(() -> service.health(instance) == health);
  }

  private String create(String zone, String token) {
    return ec2.createVolume(
            of ->
                of.availabilityZone(zone)
                    .size(20)
                    .volumeType(VolumeType.GP3)
                    .clientToken(token)
                    .tagSpecifications(
                        TagSpecification.builder()
                            .resourceType("volume")
                            .tags(Tag.builder().key("owner").value(token).build())
                            .build()))
        .volumeId();
  }

  private void attach(String volume, String instance) {
    ec2.attachVolume(of -> of.volumeId(volume).instanceId(instance).device("/dev/sdf"));
  }

  private void detach(String volume, boolean force) {
    ec2.detachVolume(of -> of.volumeId(volume).force(force));
  }

  private Volume describe(String volume) {
    return ec2.describeVolumes(of -> of.volumeIds(volume)).volumes().getFirst();
  }

  private VolumeAttachmentState attachment(String volume) {
    return describe(volume).attachments().getFirst().state();
  }

  private static void assertError(String code, ThrowingCallable call) {
    assertThatExceptionOfType(Ec2Exception.class)
        .isThrownBy(call)
        .satisfies(failed -> assertThat(failed.awsErrorDetails().errorCode()).isEqualTo(code));
  }

  /** https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_CreateVolume.html */
  @Test
  void aTagIsDeletedByItsKeyEvenTwice() {
    String volume = create(ZONE, "a");

    for (int time = 0; time < 2; time++) {
      ec2.deleteTags(of -> of.resources(volume).tags(Tag.builder().key("owner").build()));
    }

    assertThat(describe(volume).tags()).isEmpty();
  }

  @Test
  void areCreatedOnceForEachClientToken() {
    String volume = create(ZONE, "a");

    assertThat(create(ZONE, "a")).isEqualTo(volume);
    assertThat(create(ZONE, "b")).isNotEqualTo(volume);
    assertError("IdempotentParameterMismatch", () -> create("us-east-1a", "a"));
    assertThat(describe(volume).state()).isEqualTo(VolumeState.AVAILABLE);
    assertThat(
            ec2.describeVolumes(
                    of -> of.filters(Filter.builder().name("tag:owner").values("a").build()))
                .volumes())
        .extracting(Volume::volumeId)
        .containsExactly(volume);
  }

  /** https://docs.aws.amazon.com/ebs/latest/userguide/ebs-attaching-volume.html */
  @Nested
  class AnAttachedVolume {
    private final String volume = create(ZONE, "a");

    @BeforeEach
    void attachToTheFirst() {
      attach(volume, first);
      assertThat(attachment(volume)).isEqualTo(VolumeAttachmentState.ATTACHED);
    }

    @Test
    void isNotAttachedToASecondInstance() {
      assertError("VolumeInUse", () -> attach(volume, second));

      assertThat(machines.disks().attached).isEqualTo(Map.of(volume, first));
    }

    /** https://docs.aws.amazon.com/ebs/latest/userguide/ebs-detaching-volume.html */
    @Test
    void isBusyWhileItIsMountedAndCanBeDetachedByForce() {
      machines.disks().mounted.add(volume);
      detach(volume, false);
      assertThat(attachment(volume)).isEqualTo(VolumeAttachmentState.BUSY);
      assertError("VolumeInUse", () -> attach(volume, second));

      detach(volume, true);

      assertThat(describe(volume).state()).isEqualTo(VolumeState.AVAILABLE);
      assertError("IncorrectState", () -> detach(volume, true));
      attach(volume, second);
    }

    @Test
    void isAvailableAfterItsInstanceIsTerminated() {
      service.terminate(first);
      awaitHealth(first, Health.TERMINATED);

      Wait.QUICK.until(() -> describe(volume).state() == VolumeState.AVAILABLE);
    }

    @Test
    void takesItsDeviceName() {
      String other = create(ZONE, "b");

      assertError("InvalidParameterValue", () -> attach(other, first));
    }
  }

  @Test
  void areNotAttachedInAnotherZone() {
    String elsewhere =
        service.launch(
            new TemplateVersion("lt-1", "1"),
            Optional.empty(),
            new Placement("us-east-1a", "subnet-2"),
            Map.of());
    awaitHealth(elsewhere, Health.RUNNING);

    assertError("InvalidVolume.ZoneMismatch", () -> attach(create(ZONE, "a"), elsewhere));
  }

  /** https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/volume_limits.html */
  @Test
  void areLimitedForEachInstance() {
    Stream.iterate(0, each -> each + 1)
        .limit(26)
        .forEach(
            each ->
                ec2.attachVolume(
                    of ->
                        of.volumeId(create(ZONE, "t" + each))
                            .instanceId(first)
                            .device("/dev/sd" + each)));

    assertError("AttachmentLimitExceeded", () -> attach(create(ZONE, "a"), first));
  }

  /** https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_ModifyVolume.html */
  @Test
  void growFourTimesADayAndNeverShrink() {
    String volume = create(ZONE, "a");
    for (int size = 21; size <= 24; size++) {
      int larger = size;
      ec2.modifyVolume(of -> of.volumeId(volume).size(larger));
    }

    assertThat(describe(volume).size()).isEqualTo(24);
    assertError(
        "VolumeModificationRateExceeded",
        () -> ec2.modifyVolume(of -> of.volumeId(volume).size(25)));
    clock.advance(Duration.ofDays(2));
    assertError(
        "InvalidParameterValue", () -> ec2.modifyVolume(of -> of.volumeId(volume).size(23)));
    ec2.modifyVolume(of -> of.volumeId(volume).size(25));
  }

  /** https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/preserving-volumes-on-termination.html */
  @Nested
  class ARootVolume {
    private String root = "";

    @BeforeEach
    void find() {
      root = mapping().ebs().volumeId();
    }

    @Test
    void isDeletedWithItsInstance() {
      assertThat(mapping().deviceName()).isEqualTo(instance().rootDeviceName());
      assertThat(mapping().ebs().deleteOnTermination()).isTrue();
      assertError("VolumeInUse", () -> ec2.deleteVolume(of -> of.volumeId(root)));

      terminate();

      assertError("InvalidVolume.NotFound", () -> describe(root));
      assertThat(machines.disks().copies).isEmpty();
    }

    @Test
    void outlivesItsInstanceOnRequestAndCanBeAttachedToAnother() {
      deleteOnTermination(instance().rootDeviceName(), false);
      ec2.createTags(of -> of.resources(root).tags(Tag.builder().key("kept").value("a").build()));
      assertThat(mapping().ebs().deleteOnTermination()).isFalse();
      assertThat(matching("attachment.delete-on-termination", "false")).containsExactly(root);
      assertThat(matching("status", "available")).isEmpty();

      terminate();

      assertThat(instance().blockDeviceMappings()).isEmpty();
      assertThat(matching("status", "available")).containsExactly(root);
      assertThat(matching("tag-key", "kept")).containsExactly(root);
      assertThat(matching("attachment.instance-id", first)).isEmpty();
      assertThat(machines.disks().copies).isEqualTo(Map.of(root, first));
      attach(root, second);
      assertThat(attachment(root)).isEqualTo(VolumeAttachmentState.ATTACHED);
      assertThat(machines.disks().attached).isEqualTo(Map.of(root, second));
      detach(root, false);
      ec2.deleteVolume(of -> of.volumeId(root));
      assertThat(machines.disks().copies).isEmpty();
    }

    @Test
    void isDeletedAfterTheRequestIsWithdrawn() {
      deleteOnTermination("/dev/xvda", false);
      deleteOnTermination("/dev/xvda", true);

      terminate();

      assertThat(matching("volume-id", root)).isEmpty();
    }

    @Test
    void cannotBeKeptUnderAnotherDeviceNameOrTooLate() {
      assertError("InvalidInstanceAttributeValue", () -> deleteOnTermination("/dev/sda1", false));
      terminate();
      assertError("IncorrectInstanceState", () -> deleteOnTermination("/dev/xvda", false));
    }

    @Test
    void takesNoTagValueOfMoreThan256Characters() {
      Tag tag = Tag.builder().key("services").value("x".repeat(257)).build();

      assertError(
          "InvalidParameterValue", () -> ec2.createTags(of -> of.resources(root).tags(tag)));
    }

    private Instance instance() {
      return ec2.describeInstances(of -> of.instanceIds(first))
          .reservations()
          .getFirst()
          .instances()
          .getFirst();
    }

    private InstanceBlockDeviceMapping mapping() {
      return instance().blockDeviceMappings().getFirst();
    }

    private void deleteOnTermination(String device, boolean delete) {
      var mapping =
          InstanceBlockDeviceMappingSpecification.builder()
              .deviceName(device)
              .ebs(ebs -> ebs.deleteOnTermination(delete))
              .build();
      ec2.modifyInstanceAttribute(of -> of.instanceId(first).blockDeviceMappings(mapping));
    }

    private void terminate() {
      service.terminate(first);
      Wait.QUICK.until(() -> instance().state().nameAsString().equals("terminated"));
    }

    private List<String> matching(String filter, String value) {
      return ec2
          .describeVolumes(of -> of.filters(Filter.builder().name(filter).values(value).build()))
          .volumes()
          .stream()
          .map(Volume::volumeId)
          .toList();
    }
  }

  /** https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_CreateSnapshot.html */
  @Nested
  class ASnapshot {
    private final String volume = create(ZONE, "first");
    private final String snapshot =
        ec2.createSnapshot(
                of ->
                    of.volumeId(volume)
                        .tagSpecifications(
                            TagSpecification.builder()
                                .resourceType("snapshot")
                                .tags(Tag.builder().key("kept").value("yes").build())
                                .build()))
            .snapshotId();

    @Test
    void becomesAVolumeInAnyZoneOnceItIsComplete() {
      assertError("IncorrectState", this::restore);
      clock.advance(Duration.ofMinutes(1));

      Volume restored = describe(restore());

      assertThat(restored.size()).isEqualTo(20);
      assertThat(restored.snapshotId()).isEqualTo(snapshot);
      assertThat(machines.disks().copies)
          .isEqualTo(Map.of(snapshot, volume, restored.volumeId(), snapshot));
      assertError(
          "InvalidParameterValue",
          () -> ec2.createVolume(of -> of.availabilityZone(ZONE).snapshotId(snapshot).size(19)));
    }

    @Test
    void hasOnlyItsOwnTags() {
      assertThat(find("tag:kept", "yes")).containsExactly(snapshot);
      assertThat(find("tag:owner", "first")).isEmpty();
    }

    @Test
    void outlivesItsVolume() {
      attach(volume, first);
      assertError("VolumeInUse", () -> ec2.deleteVolume(of -> of.volumeId(volume)));
      detach(volume, false);
      ec2.deleteVolume(of -> of.volumeId(volume));
      assertError("InvalidVolume.NotFound", () -> describe(volume));
      assertThat(find("volume-id", volume)).containsExactly(snapshot);

      ec2.deleteSnapshot(of -> of.snapshotId(snapshot));
      assertError("InvalidSnapshot.NotFound", this::restore);
    }

    private String restore() {
      return ec2.createVolume(of -> of.availabilityZone("us-east-1a").snapshotId(snapshot))
          .volumeId();
    }

    private List<String> find(String filter, String value) {
      return ec2
          .describeSnapshotsPaginator(
              of ->
                  of.ownerIds("self").filters(Filter.builder().name(filter).values(value).build()))
          .snapshots()
          .stream()
          .map(it -> it.snapshotId())
          .toList();
    }
  }
}
