package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values that a service has only because Docker's own command has misread its files. A
 * database may depend on such a password, so the correct reading must not replace it unasked.
 *
 * @param misread the files as that command reads them; empty if it refuses them
 * @param misreadLines the lines of {@code env_file}s, which it passes on as they are
 */
record RunningValues(StackModel correct, Optional<StackModel> misread, List<Doubt> misreadLines) {

  /** Returns the names of the variables, labels and other keys that would change. */
  Set<String> changedIn(String service, LiveService live) {
    Map<String, String> lost = new TreeMap<>();
    misread.ifPresent(it -> lost.putAll(textsOf(it, service)));
    misreadLines.stream()
        .filter(it -> correct.isPartOf(service, it.path()))
        .forEach(it -> lost.put(it.text(), it.text().replaceFirst("(?s)=.*", "")));
    lost.keySet().removeAll(textsOf(correct, service).keySet());
    Map<String, String> running = new TreeMap<>();
    addTexts("", live.spec().json(), running);
    lost.keySet().retainAll(running.keySet());
    return new TreeSet<>(lost.values());
  }

  /** Returns the texts of a service and of its volumes, each with the key that has it. */
  private static Map<String, String> textsOf(StackModel model, String service) {
    Map<String, String> texts = new TreeMap<>();
    addTexts(service, Json.at(model.json(), "services", service), texts);
    Json.objectAt(model.json(), "volumes").entrySet().stream()
        .filter(it -> model.isPartOf(service, List.of("volumes", it.getKey())))
        .forEach(it -> addTexts(it.getKey(), it.getValue(), texts));
    return texts;
  }

  /** A variable or a label counts as {@code NAME=value}, so that it is found under its name. */
  private static void addTexts(String key, @Nullable Object tree, Map<String, String> texts) {
    switch (tree) {
      case String text when !text.isEmpty() -> texts.put(text, key);
      case Map<?, ?> pairs when key.matches("environment|[Ll]abels") ->
          pairs.forEach((name, value) -> texts.put(name + "=" + value, name.toString()));
      case Map<?, ?> section ->
          section.forEach((name, value) -> addTexts(name.toString(), value, texts));
      case List<?> list -> list.forEach(it -> addTexts(key, it, texts));
      case null, default -> {}
    }
  }
}
