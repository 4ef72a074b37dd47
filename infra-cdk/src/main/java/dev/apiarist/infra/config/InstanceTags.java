package dev.apiarist.infra.config;

import dev.apiarist.cluster.group.TagLabelMapping;
import dev.apiarist.settings.Section;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The configured instance tags of a group, sorted by key. Keys must be valid in instance metadata:
 * otherwise EC2 refuses to launch the instance.
 */
public record InstanceTags(Map<String, String> values) {
  /** AWS allows 50 tags for a group, besides its own. Apiarist adds up to ten. */
  private static final int MOST = 40;

  private static final int LONGEST_KEY = 128;
  private static final int LONGEST_VALUE = 256;
  private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+\\-=.,_:@]+");

  public InstanceTags {
    if (values.size() > MOST) {
      throw new IllegalArgumentException(values.size() + " tags; at most " + MOST + " are allowed");
    }
    values.forEach(
        (key, value) ->
            fault(key, value)
                .ifPresent(
                    fault -> {
                      throw new IllegalArgumentException(fault);
                    }));
    values = Collections.unmodifiableMap(new TreeMap<>(values));
  }

  /** Reads tags that all can be used, also as labels: otherwise, a node would never join. */
  static InstanceTags read(Section section, TagLabelMapping labels) {
    Map<String, String> tags = section.texts();
    Map<String, String> faults = new TreeMap<>(labels.apply(tags).refused());
    faults.replaceAll((tag, why) -> why + "; rename the tag, or see labels.prefixes");
    tags.forEach((key, value) -> fault(key, value).ifPresent(fault -> faults.put(key, fault)));
    faults.forEach(
        (key, fault) -> {
          boolean isOwn = fault(key, tags.getOrDefault(key, "")).isPresent();
          throw section.refusalAt(key, fault).dependingOn(isOwn ? List.of() : List.of("labels.*"));
        });
    return new InstanceTags(tags);
  }

  /** Returns why a tag is invalid, or empty for a valid tag. */
  static Optional<String> fault(String key, String value) {
    if (key.length() > LONGEST_KEY || !KEY.matcher(key).matches()) {
      return Optional.of(
          "tag key \"" + key + "\": 1 to 128 letters, digits and + - = . , _ : @ (no space, no /)");
    }
    if (key.equals(".") || key.equals("..") || key.equals("_index")) {
      return Optional.of("tag key \"" + key + "\" is not allowed in instance metadata");
    }
    if (key.startsWith("aws:") || key.startsWith("apiarist:") || key.equals("Name")) {
      return Optional.of("tag key \"" + key + "\" is reserved");
    }
    if (value.codePointCount(0, value.length()) > LONGEST_VALUE
        || value.codePoints().anyMatch(Character::isISOControl)) {
      return Optional.of(
          "tag " + key + ": a value has at most 256 characters and no control characters");
    }
    return Optional.empty();
  }
}
