package dev.apiarist.aws;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.apiarist.SavedFormats;
import dev.apiarist.cluster.BlockVolumes.Volume;
import dev.apiarist.json.Json;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Finds a block volume by the tags that a released version gave it. */
class SavedVolumeTest {
  @ParameterizedTest
  @CsvSource({"V2, shop_data, false", "V3, shop_data, true", "V4, a, true", "V5, a, true"})
  void belongsToItsClusterAndKeepsItsName(SavedFormats version, String name, boolean isBlank) {
    Map<String, String> tags = Json.texts(Json.objectAt(version.json("volume-tags.json")));
    String items =
        tags.entrySet().stream()
            .map(
                tag ->
                    "<item><key>%s</key><value>%s</value></item>"
                        .formatted(tag.getKey(), tag.getValue()))
            .collect(joining());
    try (FakeAwsServer aws = new FakeAwsServer()) {
      aws.answers(
          200,
          """
          <DescribeVolumesResponse><volumeSet><item>
            <volumeId>vol-1</volumeId><size>20</size><status>available</status>
            <createTime>2026-12-24T16:00:00.000Z</createTime><tagSet>%s</tagSet>
          </item></volumeSet></DescribeVolumesResponse>
          """
              .formatted(items));

      assertThat(new AwsBlockVolumes(aws.caller(), "demo").volumes())
          .extracting(Volume::name, Volume::isBlank)
          .containsExactly(tuple(name, isBlank));
      Map<String, String> request = aws.received.getFirst().form();
      assertThat(tags)
          .containsEntry(
              request.getOrDefault("Filter.1.Name", "").replace("tag:", ""),
              request.get("Filter.1.Value.1"));
    }
  }
}
