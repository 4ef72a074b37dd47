package dev.apiarist.local.aws;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Cuts the XML answers of operations that have pages. A page may have fewer items than requested,
 * even none: only a missing token marks the last one
 * (https://docs.aws.amazon.com/ec2/latest/devguide/ec2-api-pagination.html).
 */
final class ShortPages {
  /**
   * @param list the element that holds the items
   * @param token the element with the token of the next page
   * @param parameter the parameter that takes this token
   */
  private record Paging(String list, String token, String parameter) {
    static Paging ec2(String list) {
      return new Paging(list, "nextToken", "NextToken");
    }

    static Paging standard(String list) {
      return new Paging(list, "NextToken", "NextToken");
    }

    static Paging marker(String list) {
      return new Paging(list, "NextMarker", "Marker");
    }
  }

  /** What is left of an answer: its text around the list, and the items not yet returned. */
  private record Rest(String before, List<String> items, String after) {}

  private static final Map<String, Paging> OPERATIONS =
      Map.ofEntries(
          Map.entry("DescribeInstances", Paging.ec2("reservationSet")),
          Map.entry("DescribeInstanceStatus", Paging.ec2("instanceStatusSet")),
          Map.entry("DescribeInstanceTypes", Paging.ec2("instanceTypeSet")),
          Map.entry("DescribeVolumes", Paging.ec2("volumeSet")),
          Map.entry("DescribeSnapshots", Paging.ec2("snapshotSet")),
          Map.entry("DescribeAutoScalingGroups", Paging.standard("AutoScalingGroups")),
          Map.entry("DescribeScalingActivities", Paging.standard("Activities")),
          Map.entry("DescribeInstanceRefreshes", Paging.standard("InstanceRefreshes")),
          Map.entry("DescribeWarmPool", Paging.standard("Instances")),
          Map.entry("DescribeAlarms", Paging.standard("MetricAlarms")),
          Map.entry("GetMetricData", Paging.standard("MetricDataResults")),
          Map.entry("DescribeTargetGroups", Paging.marker("TargetGroups")),
          Map.entry("DescribeListeners", Paging.marker("Listeners")),
          Map.entry("DescribeListenerCertificates", Paging.marker("Certificates")));

  /** {@link XmlWriter} escapes all other angle brackets, and writes no empty-element tags. */
  private static final Pattern TAG = Pattern.compile("<(/?)[^>]+>");

  private final Map<String, Rest> byToken = new ConcurrentHashMap<>();

  /** Returns the requested page of the whole answer, which is produced for the first page only. */
  AwsResponse serve(AwsRequest request, Pessimism pessimism, Supplier<AwsResponse> whole) {
    Paging paging = OPERATIONS.get(request.operation());
    if (paging == null) {
      return whole.get();
    }
    String token = request.form().get(paging.parameter());
    Rest rest = token == null ? split(whole.get().body(), paging.list()) : byToken.remove(token);
    if (rest == null) {
      throw new AwsException(400, "InvalidNextToken", "The token '" + token + "' is invalid.");
    }
    int size = pessimism.pageSize(rest.items().size() + 1) - 1;
    String next = "";
    if (size < rest.items().size()) {
      String issued = UUID.randomUUID().toString();
      byToken.put(
          issued,
          new Rest(rest.before(), rest.items().subList(size, rest.items().size()), rest.after()));
      next = "<%s>%s</%s>".formatted(paging.token(), issued, paging.token());
    }
    String items = String.join("", rest.items().subList(0, size));
    return AwsResponse.xml(
        rest.before() + items + "</" + paging.list() + ">" + next + rest.after());
  }

  private static Rest split(String xml, String list) {
    int first = xml.indexOf("<" + list + ">") + list.length() + 2;
    List<String> items = new ArrayList<>();
    Matcher tag = TAG.matcher(xml).region(first, xml.length());
    int start = first;
    for (int depth = 0; depth >= 0 && tag.find(); ) {
      depth += tag.group(1).isEmpty() ? 1 : -1;
      if (depth == 0) {
        items.add(xml.substring(start, tag.end()));
        start = tag.end();
      }
    }
    return new Rest(xml.substring(0, first), items, xml.substring(tag.end()));
  }
}
