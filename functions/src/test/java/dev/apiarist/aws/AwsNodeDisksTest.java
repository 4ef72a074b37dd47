package dev.apiarist.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.cluster.port.NodeDisks.RootDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AwsNodeDisksTest {
  private final FakeAwsServer aws = new FakeAwsServer();
  private final AwsNodeDisks disks = new AwsNodeDisks(aws.caller(), "demo");

  @AfterEach
  void close() {
    aws.close();
  }

  @Test
  void tellsTheRootDiskFromABlockVolume() {
    aws.answers(
        200,
        """
        <DescribeInstancesResponse><reservationSet><item><instancesSet><item>
          <rootDeviceName>/dev/xvda</rootDeviceName>
          <blockDeviceMapping>
            <item><deviceName>/dev/xvdba</deviceName>
              <ebs><volumeId>vol-2</volumeId><deleteOnTermination>false</deleteOnTermination></ebs></item>
            <item><deviceName>/dev/xvda</deviceName>
              <ebs><volumeId>vol-1</volumeId><deleteOnTermination>true</deleteOnTermination></ebs></item>
          </blockDeviceMapping>
        </item></instancesSet></item></reservationSet></DescribeInstancesResponse>
        """);

    assertThat(disks.rootOf(new InstanceId("i-0123456789abcdef0")))
        .contains(new RootDisk("vol-1", "/dev/xvda", true));
  }

  @Test
  void listsNoCopyOfAKeptDiskAndNoBlockVolume() {
    String volume =
        """
        <item><volumeId>%s</volumeId><size>30</size><status>available</status><tagSet>
          <item><key>apiarist:disk</key><value>%s</value></item>
          <item><key>%s</key><value>demo</value></item>
        </tagSet></item>
        """;
    aws.answers(
        200,
        "<DescribeVolumesResponse><volumeSet>"
            + volume.formatted("vol-1", "vol-1", "apiarist:kept")
            + volume.formatted("vol-2", "vol-1", "apiarist:kept")
            + volume.formatted("vol-3", "vol-3", "apiarist:volumes")
            + "</volumeSet></DescribeVolumesResponse>");

    assertThat(disks.list()).map(KeptDisk::id).containsExactly("vol-1");
  }

  @Test
  void aDiskThatIsGoneCountsAsDeleted() {
    aws.answers(
        400,
        "<Response><Errors><Error><Code>InvalidVolume.NotFound</Code></Error></Errors></Response>");

    assertThatCode(() -> disks.delete("vol-1")).doesNotThrowAnyException();
  }
}
