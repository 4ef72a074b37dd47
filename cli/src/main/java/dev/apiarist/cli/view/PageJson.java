package dev.apiarist.cli.view;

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
   * Writes the whole page but the details.
   *
   * @param isSaved whether the cluster comes from a file
   */
  public static String write(Overview it, boolean isSaved) {
    Reports reports = it.reports;
    return Json.write(
        tree(
            Json.object(
                "cluster", reports.status.text("cluster"),
                "now", reports.now,
                "isSaved", isSaved,
                "isForeign", reports.isForeign,
                "hasNodes", !reports.nodes.isEmpty(),
                "hasPlan", reports.plan.has(),
                "unread", reports.failure,
                "silent", it.silent,
                "summary", it.summary,
                "facts", it.facts(),
                "prices", reports.status.text("prices"),
                "problems", it.problems,
                "unreserved", reports.plan.text("unreserved", "text"),
                "unreservedServices",
                    reports.plan.texts("unreserved", "services").stream()
                        .map(reports::service)
                        .toList(),
                "unreservedAction", reports.plan.text("unreserved", "action"),
                "hasUse", reports.use.has(),
                "isMomentary", reports.use.is("momentary"),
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

  public static String write(Details details) {
    return Json.write(tree(details));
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
              Subject it = Subject.find(cluster, address);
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
        String key = Format.when(it != NodeState.NORMAL, it.name().toLowerCase(Locale.ROOT));
        return Json.object("key", key, "sign", it.sign, "word", it.word, "meaning", it.meaning);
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
