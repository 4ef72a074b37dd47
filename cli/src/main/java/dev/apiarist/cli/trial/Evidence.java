package dev.apiarist.cli.trial;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.StackHistory;
import dev.apiarist.cli.access.WebhookClient;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.json.Json;
import dev.apiarist.store.StackLogin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The files for a bug report, without secrets and account numbers. Thread-safe. */
final class Evidence {
  private static final List<String> TOKENS =
      List.of(
          "webhook-token",
          "webhook-token-previous",
          "alert-token",
          "app-token-keys",
          StackLogin.MONITORING.parameter(),
          StackLogin.LOGGING.parameter());

  private static final Pattern SECRET =
      Pattern.compile(
          String.join(
              "|",
              "(?s:-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*-----|\\z))",
              "SWM(?:TKN|KEY)-[\\w+/-]+",
              "\\b(?:AKIA|ASIA)[A-Z0-9]{16}\\b",
              "(?<=Bearer )[\\w.~+/=-]+",
              "(?i:(?<=Signature=|Security-Token=|Credential=)[^&\\s\"]+)"));

  /** The end of a UUID can have twelve digits too. */
  private static final Pattern ACCOUNT =
      Pattern.compile("(?<![0-9a-f]{4}-[0-9a-f]{4}-)(?:\\b|(?<=%3A))\\d{12}\\b");

  private final Map<String, String> files = new ConcurrentSkipListMap<>();
  private final Set<String> secrets = ConcurrentHashMap.newKeySet();

  void add(String name, String text) {
    files.put(name, text);
  }

  /** Asks the cluster and its cloud. What they cannot tell is named in {@code missing.txt}. */
  void collect(Cluster cluster, Instant since) {
    attempt("the tokens", () -> noteSecrets(cluster));
    attempt(
        "the history",
        () -> {
          StackHistory history = new StackHistory(cluster.aws(), cluster.name(), since, this::miss);
          history.collect();
          files.putAll(history.files());
          history.collectLogs();
          files.putAll(history.files());
        });
    attempt(
        "the instances",
        () -> cluster.groups().groups().forEach(group -> addConsoles(cluster, group)));
    attempt(
        "the status",
        () -> {
          try (WebhookClient webhook = cluster.webhook()) {
            add("status.json", Json.write(webhook.status()));
          }
        });
  }

  /** Lets {@link #redact} recognise the cluster's tokens, which have no pattern. */
  void noteSecrets(Cluster cluster) {
    cluster.parameters().get(TOKENS).values().stream()
        .flatMap(value -> Stream.of(value.split(",", -1)))
        .filter(value -> !value.isBlank())
        .forEach(secrets::add);
  }

  private void addConsoles(Cluster cluster, Group group) {
    for (Group.Member member : group.members()) {
      String name = "console/%s-%s.log".formatted(group.shortName(), member.instance().value());
      attempt(name, () -> add(name, cluster.aws().instances().consoleOutput(member.instance())));
    }
  }

  void attempt(String subject, Runnable reading) {
    try {
      reading.run();
    } catch (RuntimeException failed) {
      miss("Cannot read " + subject + ": " + failed.getMessage());
    }
  }

  private void miss(String reason) {
    files.merge("missing.txt", reason + "\n", String::concat);
  }

  String redact(String text) {
    String rest = text;
    for (String secret : secrets) {
      rest = rest.replace(secret, "[secret]");
    }
    return ACCOUNT.matcher(SECRET.matcher(rest).replaceAll("[secret]")).replaceAll("111122223333");
  }

  void write(Path archive) {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(redact(file.getValue()).getBytes(UTF_8));
      }
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot write " + archive, failed);
    }
  }

  /** Returns the texts of a folder's files by their paths in it. The folder need not exist. */
  static Map<String, String> read(Path folder) {
    Map<String, String> texts = new TreeMap<>();
    try (Stream<Path> tree = Files.exists(folder) ? Files.walk(folder) : Stream.of()) {
      for (Path file : tree.filter(Files::isRegularFile).toList()) {
        texts.put(folder.relativize(file).toString(), new String(Files.readAllBytes(file), UTF_8));
      }
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot read " + folder, failed);
    }
    return texts;
  }
}
