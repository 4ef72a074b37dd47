package dev.apiarist.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.cli.Main;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceLabels;
import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.local.iam.Credentials;
import dev.apiarist.local.iam.Identities;
import dev.apiarist.local.iam.RolePolicies;
import dev.apiarist.program.Command;
import dev.apiarist.routing.RouterConfiguration;
import dev.apiarist.routing.ServiceRoutes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Users own the projects that {@code init} of version 0.6 wrote, so no fix reaches their files. The
 * scripts run here with programs that only note their arguments.
 */
@ParameterizedClass
@ValueSource(strings = {"blog", "shop"})
class SavedProjectTest {
  /** Notes a call as a line, with tabs between its words. */
  private static final String PROGRAM =
      """
      #!/bin/sh
      (IFS='\t' && printf '%s\\t%s\\n' "${0##*/}" "$*") >>"${0%/*}/calls"
      case "$*" in node*) echo found ;; esac
      """;

  private final String name;
  private final Path project;
  @TempDir private Path folder;

  SavedProjectTest(String name) {
    this.name = name;
    project = SavedFormats.V6.path("init/" + name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"aws", "local"})
  void theCliAcceptsTheCommandsOfItsScripts(String target) throws IOException {
    List<String[]> commands =
        run(target).stream()
            .filter(it -> it.startsWith("apiarist\t"))
            .map(it -> it.split("\t", 2)[1].split("\t", -1))
            .toList();

    assertThat(commands).map(it -> it[0]).contains("router", "stack");
    assertThat(commands).allSatisfy(it -> Main.commands().parseArgs(it));
  }

  /** The scripts stop at a variable that is not set. */
  @Test
  void theLocalCloudHasTheVariablesOfItsScripts() throws IOException {
    assertThat(String.join("\n", run("local")))
        .contains("aws\t--endpoint-url\thttp://aws.test\t", "push\t127.0.0.1:5000/" + name + ":");
  }

  @Test
  void itsNodeLabelsExist() throws IOException {
    assertThat(String.join("\n", run("aws")))
        .contains("node.label=" + LabelKeys.GROUP + "=data", '"' + LabelKeys.ZONE + '"');
  }

  @Test
  void theRouterIsOnItsExternalNetwork() {
    Object router = yaml(Path.of("../stacks/ingress/ingress.yml"));

    assertThat(Json.objectAt(stack(), "networks", "proxy")).containsEntry("external", true);
    assertThat(Json.objectAt(router, "networks", "proxy")).isEqualTo(Map.of("external", true));
    assertThat(Json.textsAt(router, "services", "router", "networks")).contains("proxy");
  }

  @Test
  void itsServiceLabelsAreKnown() {
    assertThat(Json.objectAt(stack(), "services").keySet())
        .flatMap(it -> labels(it).keySet())
        .isNotEmpty()
        .allMatch(it -> ServiceLabels.isKnown(it.toString().replace(LabelKeys.PREFIX, "")));
  }

  /** Without a domain, the scripts leave the labels for the domain and for HTTPS empty. */
  @Test
  void anEmptyLabelMeansNone() {
    Map<String, String> empty = labels("web");
    empty.replaceAll((_, value) -> value.replaceFirst("\\$\\{\\w+:-}", ""));
    Map<String, String> absent = new HashMap<>(empty);

    assertThat(absent.values().removeIf(String::isEmpty)).isTrue();
    assertThat(ServiceRoutes.allowPlainHttp(service(empty))).isTrue();
    assertThat(routes(empty)).isEqualTo(routes(absent));
  }

  @Test
  void itsVolumeIsABlockVolume() {
    Object volume = Json.objectAt(stack(), "volumes", "data");

    assertThat(Json.at(volume, "driver")).isEqualTo(BlockVolumes.DRIVER + "${DATA_ZONE:?}");
    assertThat(
            BlockVolumes.Options.of(Json.texts(Json.objectAt(volume, "driver_opts"))).gibibytes())
        .isEqualTo(20);
  }

  /** Runs both scripts, and returns their calls. */
  private List<String> run(String target) throws IOException {
    for (String program : List.of("apiarist", "aws", "docker", "gh", "git")) {
      Files.setPosixFilePermissions(
          Files.writeString(folder.resolve(program), PROGRAM),
          PosixFilePermissions.fromString("rwx------"));
    }
    if (target.equals("local")) {
      writeTheFileOfALocalCloud();
    }
    String script =
        """
        [ $1 = aws ] || . "$2/.apiarist/env"
        sh "$0/deploy/setup.sh" $1
        sh "$0/deploy/release.sh" $1
        """;
    List<String> command =
        Stream.of(
                "env",
                "-i",
                "PATH=" + folder + ":/usr/bin:/bin",
                "sh",
                "-ec",
                script,
                project,
                target,
                folder)
            .map(Object::toString)
            .toList();
    Command.run(Duration.ofMinutes(1), Map.of(), command).required("the scripts");
    return Files.readAllLines(folder.resolve("calls"));
  }

  private void writeTheFileOfALocalCloud() {
    Checkout checkout = new Checkout(folder);
    checkout.createState();
    Credentials keys = new Identities("000000000000", new RolePolicies()).administrator();
    new EndpointsFile(
            "http://aws.test",
            keys.accessKey(),
            keys.secretKey(),
            "http://webhook.test",
            "token",
            "token",
            "registry.test:5000",
            List.of(new EndpointsFile.Manager("i-1", "tcp://manager.test:2376", "certificates")),
            "Apiarist-" + name,
            "http://balancer.test",
            Map.of())
        .write(checkout);
  }

  private Object stack() {
    return yaml(project.resolve("stack.yml"));
  }

  private Map<String, String> labels(String service) {
    return new HashMap<>(
        Json.texts(Json.objectAt(stack(), "services", service, "deploy", "labels")));
  }

  private static Service service(Map<String, String> labels) {
    Map<String, @Nullable Object> spec = Json.object("Name", "web", "Labels", labels);
    return new Spec(spec).service();
  }

  private static String routes(Map<String, String> labels) {
    return RouterConfiguration.haproxy(List.of(service(labels)), (_, _) -> {});
  }

  private static Object yaml(Path file) {
    return new Load(LoadSettings.builder().build()).loadFromString(Checkout.read(file));
  }
}
