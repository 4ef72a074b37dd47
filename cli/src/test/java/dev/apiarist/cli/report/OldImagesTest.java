package dev.apiarist.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.aws.XmlElement;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OldImagesTest {
  private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");
  private static final Map<String, String> NODES =
      Map.of("i-1", "web1", "i-2", "web2", "i-3", "db", "i-4", "new");

  private static XmlElement element(String name, XmlElement... children) {
    return new XmlElement(name, "", List.of(children));
  }

  private static XmlElement text(String name, String text) {
    return new XmlElement(name, text, List.of());
  }

  private static XmlElement daysAgo(String name, int days) {
    return text(name, NOW.minus(Duration.ofDays(days)).toString());
  }

  private static XmlElement instance(String id, String image, int days) {
    return element(
        "item",
        element(
            "instancesSet",
            element(
                "item",
                text("instanceId", id),
                text("imageId", image),
                daysAgo("launchTime", days))));
  }

  private static XmlElement image(String id, int days) {
    return element("item", text("imageId", id), daysAgo("creationDate", days));
  }

  @Test
  void namesTheInstancesOfImagesOverNinetyDaysOldAlsoIfTheImageIsGone() {
    Map<String, List<XmlElement>> ec2 =
        Map.of(
            "DescribeInstances",
            List.of(
                instance("i-1", "ami-a", 1),
                instance("i-2", "ami-a", 2),
                instance("i-3", "ami-gone", 200),
                instance("i-4", "ami-new", 1),
                instance("i-ended", "ami-a", 5)),
            "DescribeImages",
            List.of(image("ami-a", 91), image("ami-new", 90)));

    String notes =
        new OldImages(
                (action, filters, _) ->
                    filters.containsValue("apiarist-demo-nat")
                        ? List.of(instance("i-nat", "ami-a", 80))
                        : ec2.getOrDefault(action, List.of()))
            .notes("demo", NODES, NOW);

    assertThat(notes.lines().filter(it -> !it.isEmpty()).map(it -> it.split("\\. ", 2)[0]))
        .containsExactly(
            "Note: the image ami-a of web1, web2 is 91 days old",
            "Note: the image ami-gone of db is at least 200 days old",
            "Note: the image ami-a of the NAT instance is 91 days old");
    assertThat(notes).containsSubsequence("NAT instance", "raise network.natRevision");
  }

  @Test
  void saysWhenEc2Refuses() {
    OldImages images =
        new OldImages(
            (_, _, _) -> {
              throw new DependencyException(ErrorCode.ACCESS_DENIED, "not allowed");
            });

    assertThat(images.notes("demo", NODES, NOW)).contains("is unknown", "not allowed");
  }
}
