package dev.apiarist.cluster;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Shortens hostnames for people: {@code ip-10-0-1-21.ec2.internal} becomes {@code ip-10-0-1-21}. A
 * name stays whole if it is an IP address, or if another name has the same short form.
 *
 * <p>Docker, JSON and stored data know only the whole name, so shorten a text only to show it.
 */
public final class Hostnames {
  public static final Hostnames NONE = new Hostnames(Stream.empty());

  /** A pattern for the constraints and commands in a text. Docker and AWS know no other names. */
  public static final String VERBATIM =
      "(?i:node\\.(?:id|hostname))\\s*[=!]=\\s*[\\w.-]+"
          + "|docker node \\w+(?: --force| --[\\w-]+ \\S+)* [\\w.-]+"
          + "|--instance-id [\\w-]+";

  /** A name with dots, unless it is part of an image, a URL or a label. */
  private static final Pattern LONG_NAME =
      Pattern.compile(VERBATIM + "|(?<![\\w./@=-])[\\w-]++(?:\\.[\\w-]++)++(?![/=]|:\\d)");

  private static final Pattern ADDRESS = Pattern.compile("[\\d.]+|.*:.*");

  private final Map<String, Set<String>> byShortForm;

  private Hostnames(Stream<String> names) {
    byShortForm = names.collect(groupingBy(Hostnames::shortForm, toSet()));
  }

  public static Hostnames of(Collection<Node> nodes) {
    return new Hostnames(nodes.stream().map(Node::hostname));
  }

  /** Adds hostnames, or other names that no node may be shortened to, such as those of services. */
  public Hostnames and(Collection<String> names) {
    return names.stream().allMatch(it -> alike(it).contains(it))
        ? this
        : new Hostnames(
            Stream.concat(byShortForm.values().stream().flatMap(Set::stream), names.stream()));
  }

  /** Whether a user may mean this hostname. A short form can mean several. */
  public static boolean isCalled(String hostname, String typed) {
    return !typed.isEmpty() && (hostname.equals(typed) || shortForm(hostname).equals(typed));
  }

  /** Returns the nodes with this whole hostname, or else those with this short form. */
  public static <T> List<T> find(String typed, List<T> nodes, Function<T, String> hostname) {
    List<T> called = nodes.stream().filter(it -> isCalled(hostname.apply(it), typed)).toList();
    List<T> whole = called.stream().filter(it -> hostname.apply(it).equals(typed)).toList();
    return whole.isEmpty() ? called : whole;
  }

  /** Returns a hostname as people read it. An unknown name stays as it is. */
  public String shown(String hostname) {
    return alike(hostname).equals(Set.of(hostname)) ? shortForm(hostname) : hostname;
  }

  /** Shortens the hostnames in a text. */
  public String in(String text) {
    return LONG_NAME.matcher(text).replaceAll(it -> Matcher.quoteReplacement(shown(it.group())));
  }

  /**
   * Returns the long hostnames in a text, and those that they could be mistaken for.
   *
   * @param further more hostnames. Only similar ones are indexed, because there may be thousands
   */
  public Set<String> neededFor(String text, Collection<String> further) {
    return LONG_NAME
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .distinct()
        .flatMap(it -> alikeIfKnown(it, further).stream())
        .collect(toSet());
  }

  private Set<String> alikeIfKnown(String name, Collection<String> further) {
    String start = shortForm(name);
    Set<String> alike =
        and(further.stream().filter(it -> it.startsWith(start)).toList()).alike(name);
    return alike.contains(name) ? alike : Set.of();
  }

  private Set<String> alike(String name) {
    return byShortForm.getOrDefault(shortForm(name), Set.of());
  }

  private static String shortForm(String name) {
    int dot = name.indexOf('.');
    return dot <= 0 || ADDRESS.matcher(name).matches() ? name : name.substring(0, dot);
  }
}
