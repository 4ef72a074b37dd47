package dev.apiarist.infra.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.apiarist.infra.stack.Stacks;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that one run reports each mistake in a file once. */
class ConfigErrorsTest {
  private static List<String> errors(String yaml) {
    ConfigException refusal =
        catchThrowableOfType(ConfigException.class, () -> ConfigReader.parse("f", yaml));
    assertThat(refusal).as(yaml).isNotNull();
    return String.valueOf(refusal.getMessage()).lines().toList();
  }

  @Test
  void reportsAllErrorsInTheOrderOfTheFile() {
    List<String> errors =
        errors(
            """
            logs: {retention: 2d}
            cluster: Hive
            groups:
              web:
                min: 3
                max: 2
                spot: half
                wram: 1
              batch:
              db:
                max: many
                zone: 1
                zone: 2
                diskSize: ${AWS::Size}
            ingress: {group: Web, ports: [22]}
            managers: {count: 4}
            admins: [me]
            environment: {a: 1A, b: 1B}
            """);

    assertThat(errors)
        .zipSatisfy(
            List.of(
                "f:1: logs.retention: 2d: ",
                "f:2: cluster: Hive: ",
                "f:6: groups.web: max: 2: is below min",
                "f:7: groups.web.spot: half: ",
                "f:8: groups.web.wram: 1: is not a known key; did you mean \"warm\"?",
                "f:9: groups.batch.max: is required",
                "f:11: groups.db.max: many: ",
                "f:13: groups.db.zone: is set twice, first in line 12",
                "f:14: groups.db.diskSize: ${AWS::Size}: CloudFormation's",
                "f:15: ingress.group: Web: ",
                "f:15: ingress: ports: 22: ",
                "f:16: managers.count: 4: ",
                "f:17: admins: [me]: ",
                "f:18: environment.a: 1A: ",
                "f:18: environment.b: 1B: "),
            (error, start) -> assertThat(error).startsWith(start));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ingress: {group: web, ports: 80, from: 10.0.0.0/8} | ingress.from: 10.0.0.0/8: is not a list
          ingress: {group: web, ports: 80, publish: 20-30} | includes 22
          ingress: {group: web, domain: a_b, certificate: []} | is not a domain
          managers: {instanceType: big}, image: {from: debain-13} | from: debain-13: is not one of
          labels: {prefixes: a}, managers: {tags: {Name: a}} | "Name" is reserved
          swarm: {join: a}, managers: {count: 9} | more than 7
          network: {vpcId: vpc-12345678, newSubnets: a, subnets: [b]} | subnets: [b]
          environment: {a: {name: 1A}, b: {name: 1B}} | 1B
          """)
  void reportsAnErrorOfAKeyThatHasARuleWithAnInvalidOne(String keys, String error) {
    assertThat(errors("{cluster: hive, groups: {web: {min: 1, max: 1}}, " + keys + "}"))
        .hasSize(2)
        .anyMatch(line -> line.contains(error));
  }

  @Test
  void stopsAfterFiftyErrors() {
    String keys =
        IntStream.range(0, 500).mapToObj("k%d: 1\n"::formatted).collect(Collectors.joining());

    assertThat(errors(keys)).hasSize(51).endsWith("f: has more errors");
  }

  static Stream<String> validFiles() throws IOException {
    return Stream.of(
        Files.readString(Stacks.EXAMPLE),
        Stacks.RICH,
        Stacks.GIVEN,
        Stacks.INGRESS,
        Stacks.SIZES,
        """
        cluster: hive
        defaultGroup: web
        swarm: {join: [10.0.1.11]}
        network:
          {vpcId: vpc-12345678, newSubnets: 10.1.0.0/24, zones: [eu-west-1a], publicSubnets: [subnet-12345678]}
        image: {from: ami-12345678, rootDevice: /dev/xvda}
        labels: {prefixes: [swarm.]}
        managers: {count: 2, instanceType: m7i.large, tags: {db: a, docker.x@y: z}}
        groups:
          web:
            DEFAULT_MIN_WORKER_NODES: 1
            DEFAULT_MAX_WORKER_NODES: 2
            zone: eu-west-1a
            instanceTypes: [m7i.large]
            sizes: [r7i.large]
            tags: {db: b}
            capacity: {headroom: {tasks: 1, cpus: 1}}
        ingress: {group: web, ports: [8080], publish: 400-500, domain: example.com, zone: Z1}
        environment: {db: DB, a.b: {name: A, default: x}}
        services: {min: 6, max: 7}
        notify: {email: ops@example.com, results: [failed]}
        """);
  }

  /** Fails for a rule between keys that does not name its other keys. */
  @ParameterizedTest(name = "{index}")
  @MethodSource("validFiles")
  void reportsOneErrorForOneMistakeAtAnyKey(String yaml) {
    Map<String, @Nullable Object> tree = ConfigReader.parse("f", yaml).settings();
    List<List<String>> reports = new ArrayList<>();

    breakEachKey(tree, List.of(), new KnownKeys(), reports);

    assertThat(reports).isNotEmpty().filteredOn(errors -> errors.size() != 1).isEmpty();
  }

  private static void breakEachKey(
      Map<String, @Nullable Object> tree,
      List<String> path,
      KnownKeys known,
      List<List<String>> reports) {
    Map<String, @Nullable Object> section = Json.objectAt(tree, path.toArray(String[]::new));
    for (String name : List.copyOf(section.keySet())) {
      Object value = section.put(name, List.of(List.of()));
      reports.add(errors(Json.write(tree)));
      if (known.in(path).containsKey(name) && !name.startsWith("DEFAULT_")) {
        String misspelled = name.substring(0, 1) + name;
        section.remove(name);
        section.put(misspelled, value);
        reports.add(errors(Json.write(tree)));
        section.remove(misspelled);
      }
      section.put(name, value);
      breakEachKey(tree, KnownKeys.child(path, name), known, reports);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          groups: {web: {max: 1}}, min: 1, ingress: {group: web} | "min" belongs in a group or in services
          groups: {web: , max: 1} | groups.max: 1: is not a known key; "max" belongs in a group or in services
          groups: {web: {max: 1, scaleDown: on}} | "scaleDown" belongs in capacity or in a group's capacity
          groups: {web: {max: 1, storage: {efs: true}}} | "storage" belongs at the top level
          groups: {web: {max: 1, labels: {disk: ssd}}} | node labels come from tags, as in tags: {docker.disk: ssd}
          groups: {web: {max: 1, labels: {prefixes: [a]}}} | "labels" belongs at the top level
          groups: {web: {max: 1}}, managers: {spot: 5%} | "spot" belongs in a group
          groups: {web: {max: 1}}, network: {zone: 1} | in a group or in ingress; did you mean "zones"?
          """)
  void saysWhereAKeyBelongs(String keys, String end) {
    assertThat(errors("{cluster: hive, " + keys + "}")).singleElement().asString().endsWith(end);
  }

  /** A slash stands for a line break. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          a:/  b: 1/   c: 2/       | 3 | mapping values are not allowed
          a:/    b: 1/  c: 2/      | 3 | expected <block end>
          a:/  b: 1/  - c/         | 3 | expected <block end>
          a:/  b: 1/\tc: 2/        | 3 | TAB
          a: 1/b 2/c: 3/           | 3 | from line 2
          a: 1/b: "x/c: 2/         | 4 | quoted scalar from line 2
          a: 1/b: x: y/            | 2 | mapping values are not allowed
          a: [1, 2/b: 3/           | 2 | flow sequence from line 1
          a: 1/b: *.example.com/   | 2 | alias
          a: @b/                   | 1 | cannot start any token
          a: "\\d"/                | 1 | unknown escape character
          a: 1/---/b: 2/           | 2 | single document in the stream from line 1, but found another document
          a: 1/b: x\u0007y/        | 2 | remove the character \\u0007
          a: 'it's'/               | 1 | expected <block end>
          """)
  void showsASyntaxErrorWithItsLine(String yaml, int line, String shown) {
    assertThat(String.join("\n", errors(yaml.replace('/', '\n'))))
        .startsWith("f:" + line + ": is not YAML: ")
        .contains(shown);
  }

  @Test
  void aSyntaxErrorShowsNoValue() {
    assertThat(errors("a: 1\npassword: @s3cret\n"))
        .isNotEmpty()
        .noneMatch(it -> it.contains("s3cret"));
  }
}
