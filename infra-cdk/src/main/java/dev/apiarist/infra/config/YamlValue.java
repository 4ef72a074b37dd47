package dev.apiarist.infra.config;

import java.util.List;

/**
 * A scalar of a YAML file, at one of the places to which its aliases lead.
 *
 * @param path the keys above it. The items of a list have the list's path
 * @param text empty for a key without a value
 * @param start the offset of its source in code points. The source includes the anchor
 * @param anchor empty if it has none
 */
public record YamlValue(
    List<String> path, String text, boolean isNull, int line, int start, int end, String anchor) {}
