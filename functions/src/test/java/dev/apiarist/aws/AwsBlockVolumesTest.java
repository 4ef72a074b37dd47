package dev.apiarist.aws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.BlockVolumes.Options;
import dev.apiarist.cluster.BlockVolumes.State;
import dev.apiarist.cluster.BlockVolumes.Volume;
import dev.apiarist.cluster.InstanceId;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AwsBlockVolumesTest {
  private static final InstanceId INSTANCE = new InstanceId("i-0123456789abcdef0");

  private final FakeAwsServer aws = new FakeAwsServer();
  private final AwsBlockVolumes volumes = new AwsBlockVolumes(aws.caller(), "demo");

  @AfterEach
  void close() {
    aws.close();
  }

  /**
   * The example of https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_DescribeVolumes.html.
   */
  private static String answer(String status, String attachment, String next) {
    String attachments =
        attachment.isEmpty()
            ? ""
            : """
            <item>
              <volumeId>vol-1234567890abcdef0</volumeId>
              <instanceId>i-0123456789abcdef0</instanceId>
              <device>/dev/xvdba</device>
              <status>%s</status>
              <attachTime>2026-12-24T17:00:00.000Z</attachTime>
              <deleteOnTermination>false</deleteOnTermination>
            </item>
            """
                .formatted(attachment);
    return """
    <DescribeVolumesResponse xmlns="http://ec2.amazonaws.com/doc/2016-11-15/">
      <requestId>59dbff89-35bd-4eac-99ed-be587EXAMPLE</requestId>
      <volumeSet>
        <item>
          <volumeId>vol-1234567890abcdef0</volumeId>
          <size>80</size>
          <snapshotId/>
          <availabilityZone>eu-west-1a</availabilityZone>
          <status>%s</status>
          <createTime>2026-12-24T16:00:00.000Z</createTime>
          <attachmentSet>%s</attachmentSet>
          <tagSet>
            <item><key>apiarist:volumes</key><value>demo</value></item>
            <item><key>apiarist:volume</key><value>shop_data</value></item>
          </tagSet>
          <volumeType>gp3</volumeType>
          <iops>3000</iops>
          <encrypted>true</encrypted>
          <multiAttachEnabled>false</multiAttachEnabled>
        </item>
      </volumeSet>
      <nextToken>%s</nextToken>
    </DescribeVolumesResponse>
    """
        .formatted(status, attachments, next);
  }

  @Test
  void areReadByTheirOwnTagFromAllPages() {
    aws.answers(200, answer("in-use", "attached", "more")).answers(200, answer("deleting", "", ""));

    assertThat(volumes.volumes())
        .containsExactly(
            new Volume(
                "vol-1234567890abcdef0",
                "eu-west-1a",
                "shop_data",
                new Options(80, "gp3", Optional.of(3000), ""),
                State.ATTACHED,
                Optional.of(INSTANCE),
                "/dev/xvdba",
                false,
                Instant.parse("2026-12-24T16:00:00Z")));
    assertThat(aws.received.getFirst().form())
        .containsEntry("Filter.1.Name", "tag:apiarist:volumes")
        .containsEntry("Filter.1.Value.1", "demo")
        .doesNotContainKey("NextToken");
    assertThat(aws.received.getLast().form()).containsEntry("NextToken", "more");
  }

  @ParameterizedTest
  @CsvSource({
    "creating, , CREATING",
    "available, , AVAILABLE",
    "in-use, attaching, ATTACHING",
    "in-use, attached, ATTACHED",
    "in-use, detaching, DETACHING",
    "in-use, busy, DETACHING",
    "error, , FAILED",
    "error, attached, FAILED"
  })
  void haveTheStateOfTheirAttachment(String status, String attachment, State state) {
    aws.answers(200, answer(status, Optional.ofNullable(attachment).orElse(""), ""));

    assertThat(volumes.volumes()).extracting(Volume::state).containsExactly(state);
  }

  @Test
  void areCreatedWithTagsAndEncrypted() {
    aws.answers(200, "<CreateVolumeResponse><volumeId>vol-1</volumeId></CreateVolumeResponse>");

    String id =
        volumes.create("eu-west-1a", "shop_data", Options.of(Map.of("size", "40GiB")), "token");

    assertThat(id).isEqualTo("vol-1");
    assertThat(aws.received.getFirst().form())
        .containsEntry("AvailabilityZone", "eu-west-1a")
        .containsEntry("Size", "40")
        .containsEntry("VolumeType", "gp3")
        .containsEntry("Encrypted", "true")
        .containsEntry("ClientToken", "token")
        .containsEntry("TagSpecification.1.ResourceType", "volume")
        .containsEntry("TagSpecification.1.Tag.1.Key", "Name")
        .containsValues("apiarist:volumes", "demo", "apiarist:volume", "shop_data");
  }

  @Test
  void areBlankFromTheirCreationWithoutASnapshotUntilTheyAreUsed() {
    aws.answers(200, "<Response/>");

    String _ = volumes.create("eu-west-1a", "a", Options.of(Map.of()), "1");
    String _ = volumes.create("eu-west-1a", "b", Options.of(Map.of("snapshot", "snap-1")), "2");
    volumes.markUsed("vol-1");

    assertThat(aws.received.get(0).form())
        .containsEntry("TagSpecification.1.Tag.2.Key", "apiarist:blank")
        .containsEntry("TagSpecification.1.Tag.2.Value", "true");
    assertThat(aws.received.get(1).form()).doesNotContainValue("apiarist:blank");
    assertThat(aws.received.get(2).form())
        .containsEntry("Action", "DeleteTags")
        .containsEntry("ResourceId.1", "vol-1")
        .containsEntry("Tag.1.Key", "apiarist:blank");
  }

  @ParameterizedTest
  @CsvSource({"true, '', true", "false, '', false", "true, snap-1, false"})
  void areBlankOnlyWithTheTagAndWithoutASnapshot(String tag, String snapshot, boolean isBlank) {
    aws.answers(
        200,
        answer("available", "", "")
            .replace("<snapshotId/>", "<snapshotId>%s</snapshotId>".formatted(snapshot))
            .replace(
                "<tagSet>",
                "<tagSet><item><key>apiarist:blank</key><value>%s</value></item>".formatted(tag)));

    assertThat(volumes.volumes()).extracting(Volume::isBlank).containsExactly(isBlank);
  }

  @Test
  void haveTheSizeOfTheirSnapshotOrTwentyGibibytes() {
    aws.answers(200, "<CreateVolumeResponse/>");

    String _ = volumes.create("eu-west-1a", "a", Options.of(Map.of()), "1");
    String _ =
        volumes.create(
            "eu-west-1a", "b", Options.of(Map.of("snapshot", "snap-1", "type", "io2")), "2");

    assertThat(aws.received.getFirst().form()).containsEntry("Size", "20");
    assertThat(aws.received.getLast().form())
        .containsEntry("SnapshotId", "snap-1")
        .containsEntry("VolumeType", "io2")
        .doesNotContainKey("Size");
  }

  @Test
  void areAttachedDetachedAndModified() {
    aws.answers(200, "<Response/>");

    volumes.attach("vol-1", INSTANCE, "/dev/xvdba");
    volumes.detach("vol-1", INSTANCE, true);
    volumes.modify("vol-1", new Options(50, "", Optional.of(4000), ""));

    assertThat(aws.received.get(0).form())
        .containsEntry("Action", "AttachVolume")
        .containsEntry("VolumeId", "vol-1")
        .containsEntry("InstanceId", INSTANCE.value())
        .containsEntry("Device", "/dev/xvdba");
    assertThat(aws.received.get(1).form())
        .containsEntry("Action", "DetachVolume")
        .containsEntry("InstanceId", INSTANCE.value())
        .containsEntry("Force", "true");
    assertThat(aws.received.get(2).form())
        .containsEntry("Action", "ModifyVolume")
        .containsEntry("Size", "50")
        .containsEntry("Iops", "4000")
        .doesNotContainKey("VolumeType");
  }

  @Test
  void haveSnapshotsUnlessTheseFailed() {
    String item =
        "<item><snapshotId>snap-%s</snapshotId><volumeId>vol-1</volumeId><status>%s</status><startTime>2026-12-24T03:10:00.000Z</startTime></item>";
    aws.answers(
        200,
        "<DescribeSnapshotsResponse><snapshotSet>"
            + item.formatted(1, "completed")
            + item.formatted(2, "pending")
            + item.formatted(3, "error")
            + "</snapshotSet></DescribeSnapshotsResponse>");
    Instant start = Instant.parse("2026-12-24T03:10:00Z");

    assertThat(volumes.snapshots())
        .containsExactly(
            new BlockVolumes.Snapshot("snap-1", "vol-1", start, true),
            new BlockVolumes.Snapshot("snap-2", "vol-1", start, false));
    assertThat(aws.received.getFirst().form())
        .containsEntry("Owner.1", "self")
        .containsEntry("Filter.1.Value.1", "demo");
  }
}
