package dev.apiarist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceLabels;
import dev.apiarist.cluster.Version;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.fake.EnrollTestCluster;
import dev.apiarist.request.ResourceIdKind;
import dev.apiarist.settings.ServiceRole;
import dev.apiarist.status.checklist.Point;
import dev.apiarist.store.DecisionKind;
import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.constant.ConstantDescs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads from the compiled functions what users can write against. */
class InterfaceTest {
  private static final Map<String, Pattern> CONSTANTS =
      Map.of(
          "route", Pattern.compile("/v1/[a-z0-9/-]+"),
          "metric", Pattern.compile("apiarist_[a-z_]+"),
          "label", Pattern.compile("(apiarist|com\\.df)\\.(?!yaml|check$)[A-Za-z-]+"),
          "tag", Pattern.compile("apiarist:[a-z-]+"));

  private static final Pattern NAME = Pattern.compile("[a-z][A-Za-z_-]*(\\[])?");

  /** Methods whose text argument is a name that users can write. */
  private static final Map<String, String> ARGUMENTS =
      Map.ofEntries(
          Map.entry("QueryString.get", "parameter"),
          Map.entry("QueryString.has", "parameter"),
          Map.entry("QueryString.isOn", "parameter"),
          Map.entry("HttpRequestReader.number", "parameter"),
          Map.entry("HttpRequestReader.text", "parameter"),
          Map.entry("HttpRequestReader.textOrTopLevel", "parameter"),
          Map.entry("ReportEndpoints.number", "parameter"));

  @Test
  void keepsWhatUsersWriteAgainst() throws IOException {
    Set<String> found = new TreeSet<>();
    ServiceLabels.NAMES.forEach(name -> found.add("label apiarist." + name));
    found.add("parameter " + ResourceIdKind.TASK.word());
    Stream.of(DecisionKind.values()).forEach(kind -> found.add("kind " + kind.word()));
    Stream.of(Point.values()).forEach(point -> found.add("point " + point.id()));
    found.add("variable " + ServiceRole.VARIABLE);
    for (Map.Entry<String, Pattern> kind : CONSTANTS.entrySet()) {
      RecordedInterface.constants(Version.class, kind.getValue())
          .forEach(text -> found.add(kind.getKey() + " " + text));
    }
    for (ClassModel type : RecordedInterface.classes(Version.class)) {
      type.methods().forEach(method -> method.code().ifPresent(code -> addArguments(code, found)));
    }

    assertThat(found).contains("route /v1/scale-nodes", "parameter by", "kind capacity");
    RecordedInterface.check("functions", found);
  }

  /** Nodes outlive an update, and keep asking for them. */
  @Test
  void keepsThePhasesOfEnroll() throws IOException {
    EnrollTestCluster cluster = EnrollTestCluster.withSecrets();
    Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
    Predicate<String> isUnknown =
        phase ->
            cluster.ask(manager, Node.Role.MANAGER, phase).toString().contains("phase must be");

    assertThat(isUnknown)
        .accepts("other")
        .rejectsAll(Files.readAllLines(Path.of("..", "compat", "enroll-phases.txt")));
  }

  /** Finds the first text of the statement with the call. */
  private static void addArguments(CodeModel code, Set<String> found) {
    String first = "";
    for (CodeElement element : code) {
      switch (element) {
        case ConstantInstruction constant -> {
          if (first.isEmpty() && constant.constantValue() instanceof String text) {
            first = text;
          }
        }
        case InvokeInstruction call -> {
          String owner = call.owner().asInternalName();
          String method =
              owner.substring(owner.lastIndexOf('/') + 1) + "." + call.name().stringValue();
          String kind = ARGUMENTS.get(method);
          if (kind != null && NAME.matcher(first).matches()) {
            found.add(kind + " " + first);
          }
          boolean ends = call.typeSymbol().returnType().equals(ConstantDescs.CD_void);
          if (kind != null || (ends && !method.endsWith("<init>"))) {
            first = "";
          }
        }
        case StoreInstruction end -> first = "";
        case StackInstruction end -> first = "";
        case ReturnInstruction end -> first = "";
        case ThrowInstruction end -> first = "";
        case BranchInstruction end -> first = "";
        default -> {}
      }
    }
  }
}
