package dev.apiarist;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.autoscaling.stay.RemovalRules;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.change.RouterUpdate;
import dev.apiarist.cluster.change.UnfinishedWork;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.node.MissingNodes;
import dev.apiarist.node.RemovalOrder;
import dev.apiarist.node.removal.NodeRemover;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.GroupCapacity;
import dev.apiarist.pass.Purchases;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Dependencies between packages point downwards, and decisions are pure. */
@Tag("slow")
class ArchitectureTest {
  private static final String BASE = "dev.apiarist.";

  /** Types of {@code java.net} that only handle text. */
  private static final Class<?>[] TEXT_ONLY = {
    URI.class, URISyntaxException.class, URLDecoder.class, URLEncoder.class
  };

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("dev.apiarist");

  @ParameterizedTest(name = "{0} uses only {1}")
  @CsvSource({
    "json, none",
    "settings, json",
    "cluster, settings",
    "scheduler, cluster",
    "data, cluster json scheduler",
    "convert, cluster json",
    "snapshot, cluster json settings",
    "monitoring, cluster json",
    "routing, cluster json settings",
    "store, cluster json",
    "replicas, settings",
    "autoscaling, data cluster json settings scheduler snapshot",
    "docker, cluster json snapshot",
    "notification, cluster json store settings",
    "pass, cluster json scheduler settings snapshot store",
    "node, data cluster json scheduler settings snapshot store autoscaling pass",
    "service, cluster json store pass",
    "request, cluster json store replicas pass node service settings autoscaling monitoring snapshot",
    "controller, data cluster json settings monitoring routing scheduler snapshot store autoscaling pass"
        + " node replicas service request",
    "status, data cluster json scheduler settings snapshot store autoscaling pass node service"
        + " controller routing monitoring",
    "bootstrap, cluster json settings store pass node controller",
    "aws, cluster json store notification pass request",
    "http, cluster json routing convert store pass request controller status settings snapshot",
    "handler, cluster json settings store docker notification pass node request controller"
        + " bootstrap aws http",
  })
  void eachPackageUsesOnlyThoseBelow(String name, String below) {
    Set<String> allowed =
        Stream.concat(Stream.of(name), Arrays.stream(below.split(" ", -1)))
            .collect(Collectors.toSet());
    noClasses()
        .that()
        .resideInAPackage(BASE + name + "..")
        .should()
        .dependOnClassesThat(
            DescribedPredicate.describe(
                "are in another package",
                it -> it.getPackageName().startsWith(BASE) && !allowed.contains(packageOf(it))))
        .check(CLASSES);
  }

  /** Each folder uses only those that follow it. A dot stands for the package's own classes. */
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "autoscaling, advice . shrink relief stay grow forecast plan",
    "cluster, dns port load use group change .",
    "node, removal lifecycle surge .",
  })
  void theFoldersOfAPackageAreLayers(String name, String folders) {
    List<String> layers =
        Arrays.stream(folders.split(" ", -1))
            .map(it -> BASE + name + (it.equals(".") ? "" : "." + it))
            .toList();

    assertThat(CLASSES.that(resideInAPackage(BASE + name + "..")))
        .extracting(JavaClass::getPackageName)
        .hasSameElementsAs(layers);
    for (int i = 1; i < layers.size(); i++) {
      noClasses()
          .that()
          .resideInAPackage(layers.get(i))
          .should()
          .dependOnClassesThat(resideInAnyPackage(layers.subList(0, i).toArray(String[]::new)))
          .check(CLASSES);
    }
  }

  @Test
  void noFolderHasMoreThanAboutThirtyFiles() {
    assertThat(
            CLASSES.stream()
                .filter(JavaClass::isTopLevelClass)
                .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting())))
        .isNotEmpty()
        .allSatisfy((folder, files) -> assertThat(files).as(folder).isLessThanOrEqualTo(33));
  }

  @Test
  void everyPackageHasItsPlace() {
    Set<String> packages =
        CLASSES.stream()
            .filter(it -> it.getPackageName().startsWith(BASE))
            .map(ArchitectureTest::packageOf)
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(packages)
        .containsExactly(
            "autoscaling",
            "aws",
            "bootstrap",
            "cluster",
            "controller",
            "convert",
            "data",
            "docker",
            "handler",
            "http",
            "json",
            "monitoring",
            "node",
            "notification",
            "pass",
            "replicas",
            "request",
            "routing",
            "scheduler",
            "service",
            "settings",
            "snapshot",
            "status",
            "store");
  }

  private static String packageOf(JavaClass type) {
    return type.getPackageName().substring(BASE.length()).split("\\.", -1)[0];
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster",
        "json",
        "settings",
        "scheduler",
        "convert",
        "snapshot",
        "monitoring",
        "routing",
        "store",
        "replicas",
        "autoscaling",
        "node",
        "service",
        "request",
        "pass",
        "controller",
        "status",
        "http"
      })
  void decisionsUseNoClockNoEnvironmentAndNoNetwork(String layer) {
    noClasses()
        .that()
        .resideInAPackage(BASE + layer + "..")
        .should()
        .callMethod(System.class, "getenv")
        .orShould()
        .callMethod(System.class, "getenv", String.class)
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(Instant.class, "now")
        .orShould()
        .callMethod(Thread.class, "sleep", long.class)
        .orShould()
        .callMethod(Thread.class, "sleep", Duration.class)
        .orShould()
        .callMethodWhere(
            // Reading a literal address asks no network; a host name does.
            target(owner(assignableTo(InetAddress.class)))
                .and(not(target(name("ofLiteral").or(name("getAddress"))))))
        .orShould()
        .dependOnClassesThat(
            resideInAnyPackage(
                    "java.net..", "javax.net..", "software.amazon..", "com.github.dockerjava..")
                .and(not(assignableTo(InetAddress.class)))
                .and(not(belongToAnyOf(TEXT_ONLY))))
        .check(CLASSES);
  }

  @Test
  void desiredCapacityHasOneWriter() {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName(GroupCapacity.LockedGroup.class.getName())
        .should()
        .callMethod(AutoScalingGroups.class, "setDesiredCapacity", GroupName.class, int.class)
        .orShould()
        .callMethod(AutoScalingGroups.class, "terminateAndDecrement", InstanceId.class)
        .check(CLASSES);
  }

  @Test
  void nodesHaveOneBuyer() {
    methods()
        .that()
        .areDeclaredIn(GroupCapacity.LockedGroup.class)
        .and()
        .haveName("setDesiredCapacity")
        .should()
        .onlyBeCalled()
        .byClassesThat(belongToAnyOf(Purchases.class, GroupCapacity.LockedGroup.class))
        .check(CLASSES);
  }

  /** A removal that has begun checks its node again, but chooses none. */
  @Test
  void oneClassSaysWhetherANodeMayLeave() {
    assertThat(callersOf(RouterUpdate.class, "whyKeep")).containsExactly("RemovalRules");
    assertThat(callersOf(UnfinishedWork.class, "distantRuns")).containsExactly("RemovalRules");
    assertThat(callersOf(MissingNodes.class, "whyStay")).containsExactly("NodeFaults");
    assertThat(callersOf(RemovalRules.Faults.class, "whyMissing", "outageOf"))
        .containsExactly("RemovalRules");
    assertThat(callersOf(RemovalCheck.class, "blocker", "blockerAfterRuns"))
        .containsExactly("RemovalFacts");
  }

  /** A new caller must ask the {@link RemovalRules} first, with a purpose of its own if need be. */
  @Test
  void everyClassThatChoosesANodeAsksIt() {
    Set<String> choosers = callersOf(NodeRemover.class, "begin");
    choosers.addAll(callersOf(GroupCapacity.LockedPool.class, "remove"));
    choosers.addAll(callersOf(GroupCapacity.LockedGroup.class, "remove", "removeSurplusFirst"));
    choosers.addAll(callersOf(AutoScalingGroups.class, "terminate"));
    choosers.addAll(callersOf(ClusterClients.class, "terminate"));
    // These only carry out a choice.
    choosers.removeAll(Set.of("GroupCapacity", "NodeRemover", "ClusterClients"));
    // These follow a choice of AWS or the user.
    choosers.removeAll(Set.of("TerminationHandler", "SpotInterruptionHandler", "GroupReconciler"));
    Set<String> askingToWait = callersOf(RemovalOrder.class, "choose");
    Set<String> askingToStay = new TreeSet<>(askingToWait);
    askingToWait.addAll(callersOf(RemovalRules.class, "whyWait"));
    askingToStay.addAll(callersOf(RemovalRules.class, "whyStay", "reasonsToStay"));

    assertThat(choosers).contains("WorkerChooser", "GroupScaleDown").isSubsetOf(askingToWait);
    // A takeover follows its plan.
    assertThat(choosers)
        .map(it -> it.replace("NodeTakeover", "TakeoverPlan"))
        .isSubsetOf(askingToStay);
  }

  /** Returns the files that call these methods, or refer to them. */
  private static Set<String> callersOf(Class<?> owner, String... methods) {
    return CLASSES.get(owner).getMethods().stream()
        .filter(it -> List.of(methods).contains(it.getName()))
        .flatMap(it -> it.getAccessesToSelf().stream())
        .map(it -> it.getOriginOwner().getName().replaceAll(".*\\.|\\$.*", ""))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @ParameterizedTest(name = "only {0} uses {1}")
  @CsvSource({
    "aws, software.amazon..",
    "docker, com.github.dockerjava..",
    "handler, com.amazonaws..",
  })
  void eachLibraryHasOneAdapter(String name, String library) {
    noClasses()
        .that()
        .resideOutsideOfPackage(BASE + name + "..")
        .should()
        .dependOnClassesThat(resideInAPackage(library))
        .check(CLASSES);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("dev.apiarist.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void eachFeatureOfTheControllerHasAFolder() {
    assertThat(CLASSES.getPackage(BASE + "controller").getClasses())
        .filteredOn(JavaClass::isTopLevelClass)
        .extracting(JavaClass::getSimpleName)
        .containsExactlyInAnyOrder("Controller", "Reconciler", "Phases", "package-info");
  }

  @Test
  void everyPackageIsNullMarked() {
    CLASSES.stream()
        .map(JavaClass::getPackage)
        .distinct()
        .filter(it -> it.getName().startsWith(BASE))
        .forEach(it -> assertThat(it.isAnnotatedWith(NullMarked.class)).as(it.getName()).isTrue());
  }
}
