package dev.apiarist.local.ec2;

import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.ec2.Volume.Attachment;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The filters of DescribeVolumes. A volume must match each filter with one of its values
 * (https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_DescribeVolumes.html).
 */
final class VolumeFilters {
  private VolumeFilters() {}

  static Predicate<Volume> of(AwsRequest request) {
    request.requireFields(
        (name, value) ->
            name.matches("Filter\\.\\d+\\.(Name|Value\\.\\d+)|VolumeId\\.\\d+|MaxResults")
                || (name.equals("NextToken") && value.isEmpty()));
    Predicate<Volume> all = _ -> true;
    for (AwsRequest.Filter filter : AwsRequest.filters(request.form())) {
      Function<Volume, Collection<String>> property = property(filter.name());
      all = all.and(volume -> !Collections.disjoint(property.apply(volume), filter.values()));
    }
    return all;
  }

  private static Function<Volume, Collection<String>> property(String filter) {
    if (filter.startsWith("tag:")) {
      return volume -> Stream.ofNullable(volume.tags.get(filter.substring(4))).toList();
    }
    return switch (filter) {
      case "tag-key" -> volume -> volume.tags.keySet();
      case "volume-id" -> volume -> List.of(volume.id);
      case "status" -> volume -> List.of(volume.status());
      case "availability-zone" -> volume -> List.of(volume.zone);
      case "attachment.instance-id" -> volume -> ifAttached(volume, volume.instance);
      case "attachment.device" -> volume -> ifAttached(volume, volume.device);
      case "attachment.delete-on-termination" ->
          volume -> ifAttached(volume, Boolean.toString(volume.deleteOnTermination));
      default -> throw AwsException.unsupported("filter " + filter + " of DescribeVolumes");
    };
  }

  private static List<String> ifAttached(Volume volume, String value) {
    return volume.attachment == Attachment.NONE ? List.of() : List.of(value);
  }
}
