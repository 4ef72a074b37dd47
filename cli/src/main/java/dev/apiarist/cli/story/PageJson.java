package dev.apiarist.cli.story;

import dev.apiarist.json.Json;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes what the console's page draws. A record becomes an object with its components. */
public final class PageJson {
  private PageJson() {}

  /**
   * Writes the whole page but a story.
   *
   * @param isSaved whether the cluster comes from a file
   */
  public static String write(Overview it, boolean isSaved) {
    Answers answers = it.answers;
    return Json.write(
        tree(
            Json.object(
                "cluster", answers.status.text("cluster"),
                "now", answers.now,
                "isSaved", isSaved,
                "isForeign", answers.isForeign,
                "hasNodes", !answers.nodes.isEmpty(),
                "hasPlan", answers.plan.has(),
                "unread", it.unread,
                "silent", it.silent,
                "summary", it.summary,
                "facts", it.facts(),
                "prices", answers.status.text("prices"),
                "problems", it.problems,
                "unreserved", answers.plan.text("unreserved", "text"),
                "unreservedAction", answers.plan.text("unreserved", "action"),
                "hasUse", answers.use.has(),
                "isMomentary", answers.use.is("momentary"),
                "advice", it.advice,
                "waiting", it.waiting,
                "unneeded", it.unneeded,
                "refused", it.refused,
                "states", List.of(NodeState.values()),
                "groups", it.groups,
                "services", it.services,
                "doing", it.doing,
                "before", it.before,
                "marks", marks(it))));
  }

  public static String write(Story story) {
    return Json.write(tree(story));
  }

  /** Returns the nodes that the page marks while the user points at a link, by its address. */
  private static Map<String, Object> marks(Overview cluster) {
    Map<String, Object> marks = new LinkedHashMap<>();
    Stream.of(
            cluster.names().stream(),
            cluster.nodes().stream().map(NodeView::id),
            cluster.groups.stream().map(GroupView::address),
            cluster.services.stream().map(it -> "service " + it.name()),
            Stream.of(NodeState.values()).map(it -> it.word))
        .flatMap(it -> it)
        .filter(address -> !address.isEmpty())
        .forEach(
            address -> {
              Part it = Part.find(cluster, address);
              marks.put(
                  address, Json.object("kind", it.kind(), "name", it.name(), "nodes", it.nodes()));
            });
    return marks;
  }

  private static @Nullable Object tree(@Nullable Object value) {
    Map<String, @Nullable Object> object = new LinkedHashMap<>();
    switch (value) {
      case List<?> list -> {
        return list.stream().map(PageJson::tree).toList();
      }
      case Map<?, ?> map -> map.forEach((key, it) -> object.put(String.valueOf(key), tree(it)));
      case NodeState it -> {
        String key = Words.when(it != NodeState.NORMAL, it.name().toLowerCase(Locale.ROOT));
        return Json.object("key", key, "sign", it.sign, "word", it.word, "meaning", it.meaning);
      }
      case Change it -> {
        return Json.object("about", it.about(), "what", it.what(), "why", it.why());
      }
      case Record record -> {
        for (RecordComponent it : record.getClass().getRecordComponents()) {
          try {
            object.put(it.getName(), tree(it.getAccessor().invoke(record)));
          } catch (ReflectiveOperationException impossible) {
            throw new LinkageError(it.toString(), impossible);
          }
        }
      }
      case null, default -> {
        return value;
      }
    }
    return object;
  }
}
