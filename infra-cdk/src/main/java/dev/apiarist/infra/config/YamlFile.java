package dev.apiarist.infra.config;

import dev.apiarist.settings.SettingException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * A YAML document as a plain tree that knows its lines. Scalars are not converted, so tag values
 * such as {@code 1.10} and {@code yes} stay unchanged.
 */
final class YamlFile {
  private static final int MOST_ERRORS = 50;
  private static final int MOST_VALUES = 1_000_000;

  /** A long text counts as several values, because each of its aliases is written out later. */
  private static final int CHARACTERS_PER_VALUE = 100;

  private static final String PLACEHOLDER = "${AWS::";

  private final String name;
  private final Optional<Node> document;

  /** Sections that are named more than once are converted once. */
  private final IdentityHashMap<Node, @Nullable Object> converted = new IdentityHashMap<>();

  /** How many values each converted section or list has, with its aliases expanded. */
  private final IdentityHashMap<Node, Integer> sizes = new IdentityHashMap<>();

  /** Sections that are merged more than once are read once. */
  private final IdentityHashMap<Node, Map<String, NodeTuple>> sections = new IdentityHashMap<>();

  private int values;

  /** Repeated keys and placeholders, which do not prevent reading the rest. */
  private final Map<Node, Fault> refused = new LinkedHashMap<>();

  private final Set<Fault> reported = new LinkedHashSet<>();

  private record Fault(int line, String place, String message) {}

  YamlFile(String name, String yaml) {
    this.name = name;
    this.document = YamlSyntax.compose(name, yaml).filter(node -> !node.getTag().equals(Tag.NULL));
  }

  /** Returns the sections, without those that begin with {@code x-}. */
  Map<String, @Nullable Object> tree() {
    return tree(key -> !key.startsWith("x-"));
  }

  /** Returns the sections whose keys are wanted. */
  Map<String, @Nullable Object> tree(Predicate<String> isWanted) {
    Map<String, @Nullable Object> tree = new LinkedHashMap<>();
    try {
      document
          .map(node -> entries("", node))
          .orElse(Map.of())
          .forEach(
              (key, entry) -> {
                if (isWanted.test(key)) {
                  tree.put(key, convert(key, entry.getValueNode()));
                }
              });
    } catch (StackOverflowError tooDeep) {
      throw new ConfigException(name + ": has too many levels", tooDeep);
    }
    return tree;
  }

  List<YamlValue> scalars() {
    var _ = tree(_ -> true); // refuses cycles, and aliases that expand too far
    List<YamlValue> scalars = new ArrayList<>();
    document.ifPresent(it -> addScalars(List.of(), it, scalars));
    return scalars;
  }

  private void addScalars(List<String> path, Node node, List<YamlValue> scalars) {
    switch (node) {
      case ScalarNode scalar -> {
        boolean isNull = node.getTag().equals(Tag.NULL);
        scalars.add(
            new YamlValue(
                path,
                isNull ? "" : scalar.getValue(),
                isNull,
                lineOf(node),
                node.getStartMark().orElseThrow().getIndex(),
                node.getEndMark().orElseThrow().getIndex(),
                node.getAnchor().map(Anchor::getValue).orElse("")));
      }
      case SequenceNode list -> list.getValue().forEach(it -> addScalars(path, it, scalars));
      default ->
          entries("", node)
              .forEach(
                  (key, entry) ->
                      addScalars(
                          Stream.concat(path.stream(), Stream.of(key)).toList(),
                          entry.getValueNode(),
                          scalars));
    }
  }

  private @Nullable Object convert(String path, Node node) {
    count(node, 1);
    if (node.getTag().equals(Tag.NULL)) {
      return null;
    }
    if (node instanceof ScalarNode scalar) {
      count(node, scalar.getValue().length() / CHARACTERS_PER_VALUE);
      return text(path, scalar);
    }
    if (converted.containsKey(node)) {
      Object known = converted.get(node);
      if (known == null) {
        throw error(lineOf(node), path + ": contains itself");
      }
      count(node, sizes.getOrDefault(node, 0));
      return known;
    }
    converted.put(node, null);
    int before = values;
    Object value = node instanceof SequenceNode list ? list(path, list) : map(path, node);
    converted.put(node, value);
    sizes.put(node, values - before);
    return value;
  }

  private void count(Node node, int more) {
    values += more;
    if (values > MOST_VALUES) {
      throw error(
          lineOf(node),
          "is too large: with its aliases expanded, a file has at most 1,000,000 values");
    }
  }

  private List<@Nullable Object> list(String path, SequenceNode node) {
    List<@Nullable Object> list = new ArrayList<>();
    node.getValue().forEach(element -> list.add(convert(path, element)));
    return list;
  }

  private Map<String, @Nullable Object> map(String path, Node node) {
    Map<String, @Nullable Object> map = new LinkedHashMap<>();
    entries(path, node)
        .forEach((key, entry) -> map.put(key, convert(path + "." + key, entry.getValueNode())));
    return map;
  }

  private String text(String path, ScalarNode scalar) {
    if (scalar.getValue().contains(PLACEHOLDER)) {
      refuse(
          scalar,
          path,
          scalar.getValue()
              + ": CloudFormation's ${AWS::...} is not replaced here: write the value itself");
    }
    return scalar.getValue();
  }

  /** Returns the entries of a section, with those of the sections that {@code <<} names. */
  private Map<String, NodeTuple> entries(String path, Node node) {
    Map<String, NodeTuple> entries = sections.get(node);
    if (entries == null) {
      entries = readEntries(path, node);
      sections.put(node, entries);
    }
    return entries;
  }

  private Map<String, NodeTuple> readEntries(String path, Node node) {
    String prefix = path.isEmpty() ? "" : path + ".";
    if (!(node instanceof MappingNode mapping)) {
      throw error(lineOf(node), (path.isEmpty() ? "" : path + ": ") + "is not a section with keys");
    }
    Map<String, NodeTuple> merged = new LinkedHashMap<>();
    Map<String, NodeTuple> own = new LinkedHashMap<>();
    for (NodeTuple entry : mapping.getValue()) {
      int line = lineOf(entry.getKeyNode());
      if (!(entry.getKeyNode() instanceof ScalarNode key) || key.getTag().equals(Tag.NULL)) {
        throw error(line, prefix + "a key: has no value or is not a plain text");
      }
      if (key.getValue().equals("<<")) {
        Node value = entry.getValueNode();
        for (Node other : value instanceof SequenceNode list ? list.getValue() : List.of(value)) {
          if (!(other instanceof MappingNode) || other.isRecursive()) {
            throw error(line, prefix + "<<: is not another section");
          }
          Map<String, NodeTuple> inherited = entries(path, other);
          count(key, inherited.size());
          inherited.forEach(merged::putIfAbsent);
        }
      } else {
        NodeTuple first = own.putIfAbsent(key.getValue(), entry);
        if (first != null) {
          refuse(
              key,
              prefix + key.getValue(),
              "is set twice, first in line " + lineOf(first.getKeyNode()));
        }
      }
    }
    merged.forEach(own::putIfAbsent);
    return own;
  }

  private void refuse(Node node, String path, String rule) {
    refused.putIfAbsent(node, new Fault(lineOf(node), path, path + ": " + rule));
  }

  /** Returns the paths of the keys that {@link #tree} found repeated or with a placeholder. */
  List<String> refusedKeys() {
    return refused.values().stream().map(Fault::place).toList();
  }

  /** Adds an error at the line of its key. */
  void report(SettingException invalid) {
    String message = String.valueOf(invalid.getMessage());
    if (reported.size() <= MOST_ERRORS && (refused.isEmpty() || !message.contains(PLACEHOLDER))) {
      int line = document.map(node -> findLine(node, invalid.place(), 1)).orElse(1);
      reported.add(new Fault(line, invalid.place(), message));
    }
  }

  /** Returns an exception with all errors, in the order of their lines. */
  ConfigException errors() {
    return new ConfigException(
        Stream.concat(refused.values().stream(), reported.stream())
                .sorted(Comparator.comparingInt(Fault::line))
                .limit(MOST_ERRORS)
                .map(fault -> name + ":" + fault.line() + ": " + fault.message())
                .collect(Collectors.joining("\n"))
            + (refused.size() + reported.size() > MOST_ERRORS
                ? "\n" + name + ": has more errors"
                : ""));
  }

  /** Whether the place of an error is a key or lies below it. */
  static boolean beginsWithKey(String place, String key) {
    return place.startsWith(key + ".") || place.startsWith(key + ": ");
  }

  private int findLine(Node node, String place, int line) {
    if (node instanceof MappingNode) {
      return entries("", node).entrySet().stream()
          .filter(entry -> beginsWithKey(place, entry.getKey()))
          .max(Comparator.comparingInt(entry -> entry.getKey().length()))
          .map(
              entry ->
                  findLine(
                      entry.getValue().getValueNode(),
                      place.substring(entry.getKey().length() + 1).stripLeading(),
                      lineOf(entry.getValue().getKeyNode())))
          .orElse(line);
    }
    return node instanceof SequenceNode list
        ? list.getValue().stream()
            .filter(
                item -> item instanceof ScalarNode text && place.startsWith(text.getValue() + ": "))
            .findFirst()
            .map(YamlFile::lineOf)
            .orElse(line)
        : line;
  }

  private ConfigException error(int line, String message) {
    return new ConfigException(name + ":" + line + ": " + message);
  }

  private static int lineOf(Node node) {
    return node.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
  }
}
