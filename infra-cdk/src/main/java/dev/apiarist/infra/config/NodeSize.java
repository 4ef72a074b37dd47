package dev.apiarist.infra.config;

import dev.apiarist.settings.Section;
import java.util.List;

/**
 * A size of nodes that a worker group can have besides its own type.
 *
 * @param name processors and GiB, such as {@code 4x16}, or the type that the user listed
 * @param types at least one, in order of preference
 */
public record NodeSize(String name, List<InstanceType> types) {
  private static final int MOST = 20;

  /** Each size, with the letter of its families and its name at AWS. */
  private static final List<List<String>> ANY =
      List.of(
          List.of("4x8", "c", "xlarge"),
          List.of("8x16", "c", "2xlarge"),
          List.of("2x8", "m", "large"),
          List.of("4x16", "m", "xlarge"),
          List.of("8x32", "m", "2xlarge"),
          List.of("2x16", "r", "large"),
          List.of("4x32", "r", "xlarge"),
          List.of("8x64", "r", "2xlarge"));

  static List<NodeSize> read(Section section, Architecture architecture) {
    if (!section.isList("sizes")) {
      return section.value("sizes", word -> parse(word, architecture)).orElse(List.of());
    }
    List<InstanceType> types = section.values("sizes", List.of(), NodeSize::type);
    if (types.isEmpty()
        || types.size() > MOST
        || types.stream().distinct().count() < types.size()) {
      throw section.refusal(
          "sizes: %s: is neither any nor 1 to %d different types".formatted(types, MOST));
    }
    return types.stream().map(type -> new NodeSize(type.value(), List.of(type))).toList();
  }

  /** AWS would refuse a misspelt size only in the middle of a deployment. */
  private static InstanceType type(String name) {
    if (!name.matches(".+\\.(nano|micro|small|medium|large|\\d*xlarge|metal.*)")) {
      throw new IllegalArgumentException(
          "is not an instance type, such as m7g.large. To let Apiarist choose, write sizes: any");
    }
    return new InstanceType(name);
  }

  private static List<NodeSize> parse(String word, Architecture architecture) {
    if (!word.equalsIgnoreCase("any")) {
      throw new IllegalArgumentException(
          "is neither any nor a list of instance types, such as [m7g.large, r7g.xlarge]");
    }
    return any(architecture);
  }

  /** Returns the sizes that {@code sizes: any} means. */
  public static List<NodeSize> any(Architecture architecture) {
    return ANY.stream()
        .map(
            size ->
                new NodeSize(
                    size.getFirst(),
                    generations(architecture).stream()
                        .map(it -> new InstanceType(size.get(1) + it + "." + size.get(2)))
                        .toList()))
        .toList();
  }

  /**
   * Returns generations that nearly every region has, because AWS may refuse a group if several of
   * its types are missing
   * (https://docs.aws.amazon.com/autoscaling/ec2/userguide/mixed-instances-groups-set-up-overview.html).
   * 5 and 6i cost the same, 7i 5 % more. AMD's are missing in some large regions.
   */
  private static List<String> generations(Architecture architecture) {
    return switch (architecture) {
      case ARM64 -> List.of("7g", "8g", "6g");
      case X86_64 -> List.of("6i", "7i", "5");
    };
  }
}
