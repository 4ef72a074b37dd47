package dev.apiarist.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.samskivert.mustache.Mustache;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ConfigReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The files for a set of answers.
 *
 * @param hasOwnImage whether the folder has a Dockerfile
 */
record Project(Map<Question, String> answers, boolean hasOwnImage) {
  private static final String CLUSTER = "apiarist.yaml";
  private static final double WEB_CPUS = 0.5;
  private static final double WORKER_CPUS = 0.25;

  /** Docker and GitHub use Mustache's own delimiters. */
  private static final Mustache.Compiler TEMPLATES =
      Mustache.compiler().withDelims("<% %>").escapeHTML(false).emptyStringIsFalse(true);

  String get(Question question) {
    return answers.getOrDefault(question, "");
  }

  boolean has(Question question) {
    return !get(question).isEmpty();
  }

  boolean isForProduction() {
    return get(Question.SIZE).equals("production");
  }

  boolean hasOwnCertificate() {
    return get(Question.ZONE).startsWith("arn:");
  }

  ClusterConfig cluster() {
    return ConfigReader.parse(CLUSTER, render(CLUSTER));
  }

  /** Returns their texts by their paths. */
  Map<String, String> files() {
    Map<String, String> files = new LinkedHashMap<>();
    paths().forEach(it -> files.put(it, render(it)));
    return files;
  }

  List<String> paths() {
    List<String> paths =
        new ArrayList<>(List.of(CLUSTER, "stack.yml", ".github/workflows/apiarist.yml"));
    Stream.of("settings.sh", "setup.sh", "release.sh", "aws.yml", "start.sh", "health.sh")
        .map("deploy/"::concat)
        .forEach(paths::add);
    if (has(Question.POSTGRES)) {
      paths.add("deploy/init.sql");
    }
    if (has(Question.WORKER)) {
      paths.add("deploy/first-signal.sh");
    }
    if (!hasOwnImage) {
      paths.addAll(List.of("Dockerfile", "hello.py"));
    }
    return paths;
  }

  private String render(String path) {
    String name = Path.of(path).getFileName() + ".mustache";
    try (InputStream template =
        Objects.requireNonNull(Project.class.getResourceAsStream(name), name)) {
      return TEMPLATES.compile(new String(template.readAllBytes(), UTF_8)).execute(values());
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /**
   * Shares the CPUs of the largest group {@code web} between the services, by their reservations in
   * stack.yml. The worker gets a quarter, and one CPU stays free for a release and its migration.
   */
  private Map<String, Integer> maximums() {
    int nodes = isForProduction() ? 6 : 3;
    double cpus = nodes * NextSteps.CPUS;
    double forWorker = has(Question.WORKER) ? cpus / 4 : 0;
    return Map.of(
        "mostNodes", nodes,
        "mostWorkerTasks", (int) (forWorker / WORKER_CPUS),
        "mostWebTasks", (int) ((cpus - forWorker - 1) / WEB_CPUS));
  }

  private Map<String, Object> values() {
    boolean isArm = get(Question.ARCHITECTURE).equals("arm64");
    Map<String, Object> values = new HashMap<>();
    answers.forEach((question, answer) -> values.put(question.key(), answer));
    values.put("production", isForProduction());
    values.put("nodes", isForProduction() ? 2 : 1);
    values.putAll(maximums());
    values.put("arm", isArm);
    values.put("family", isArm ? "t4g" : "t3");
    values.put("database", get(Question.NAME).replace('-', '_'));
    values.put("certificateKey", hasOwnCertificate() ? "certificate" : "zone");
    return values;
  }
}
