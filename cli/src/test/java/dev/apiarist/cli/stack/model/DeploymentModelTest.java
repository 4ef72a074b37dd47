package dev.apiarist.cli.stack.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.fake.ServiceLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Plays generated histories of deployments and rollbacks, and checks each {@link Property}. {@code
 * -Dmodel.seed=N} sets the first seed, and {@code -Dmodel.seeds=N} how many follow.
 */
@Tag("simulation")
class DeploymentModelTest {
  private static final long FIRST = Long.getLong("model.seed", 1);
  private static final int USUAL_SEEDS = 40;
  private static final int SEEDS = Integer.getInteger("model.seeds", USUAL_SEEDS);
  private static final Path STORIES = Path.of("target", "model");

  /** In each so many seeds, one has its last command disturbed at each call, and then repeated. */
  private static final int THOROUGH = 250;

  private final Map<Property, Integer> armed = new EnumMap<>(Property.class);
  private final List<String> failures = new ArrayList<>();
  private String firstStory = "";

  @Test
  void generatedHistoriesKeepAllProperties() throws IOException {
    for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
      List<Action> history = Generator.history(seed);
      play("seed-" + seed, history);
      if (seed % THOROUGH == 0 && history.getLast() instanceof Action.Command last) {
        Action.Command calm = last.with(Disturbance.NONE);
        disturbEachCall("seed-" + seed, history.subList(0, history.size() - 1), calm, calm);
      }
    }

    armed.forEach((property, times) -> System.out.printf("%7d %s%n", times, property));
    if (SEEDS >= USUAL_SEEDS) {
      assertThat(armed).containsOnlyKeys(Property.values());
    }
  }

  @Test
  void aGoodReleaseMayBeDisturbedAtEachCall() throws IOException {
    Action.Command second = deploy("migrate:2 migration completes", "web2:2 port=80");
    disturbEachCall("good", List.of(deploy("web:1 port=80", "spare:1 replicas=0")), second, second);
  }

  @Test
  void aBadReleaseMayBeDisturbedAtEachCall() throws IOException {
    disturbEachCall(
        "bad",
        List.of(deploy("web:1 monitor=1")),
        deploy("web:2 monitor=1", "batch:2 job restart=none crashes"),
        rollBack());
  }

  @Test
  void aRollbackMayBeDisturbedAtEachCall() throws IOException {
    disturbEachCall(
        "rollback",
        List.of(
            deploy("proxy:1 monitor=1", "web:1 monitor=1 port=80"),
            deploy("proxy:2 monitor=1 port=80", "web:2 monitor=1")),
        rollBack(),
        rollBack());
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void aPlantedFaultIsCaught(OldFault fault) {
    long seed =
        LongStream.range(fault.seed, fault.seed + 1000)
            .filter(it -> Generator.isInherited(it) == Generator.isInherited(fault.seed))
            .filter(
                it ->
                    broken(fault, it).contains(fault.breaks) && broken(OldFault.NONE, it).isEmpty())
            .findFirst()
            .orElseThrow(() -> new AssertionError("no history shows " + fault));
    System.out.println(fault + " is caught by seed " + seed);
  }

  private static List<Property> broken(OldFault fault, long seed) {
    return new World(fault)
        .play(Generator.history(seed)).verdicts.violations.stream()
            .map(Verdicts.Violation::property)
            .toList();
  }

  private void disturbEachCall(
      String name, List<Action> before, Action.Command command, Action next) throws IOException {
    List<Disturbance> all = play(name, join(before, command)).possibleDisturbances();
    for (Disturbance it : all) {
      play(name + "-" + it.kind() + "-" + it.at(), join(before, command.with(it), next));
    }

    assertThat(all).isNotEmpty();
  }

  private World play(String name, List<Action> history) throws IOException {
    World world = new World(OldFault.NONE);
    try {
      world.play(history);
    } catch (RuntimeException crash) {
      throw new AssertionError(name + "\n" + world.story(), crash);
    }
    world.verdicts.armed.forEach((property, times) -> armed.merge(property, times, Integer::sum));
    if (!world.verdicts.violations.isEmpty()) {
      firstStory = failures.isEmpty() ? world.story() : firstStory;
      failures.add(name + " " + world.verdicts.violations);
      Files.writeString(
          Files.createDirectories(STORIES).resolve(name),
          failures.getLast() + "\n" + world.story() + "\n");
    }
    return world;
  }

  @AfterEach
  void assertNoFailure() {
    assertThat(failures)
        .withFailMessage(
            "%s%nAll stories are in %s. The first:%n%s",
            String.join("\n", failures), STORIES, firstStory)
        .isEmpty();
  }

  private static List<Action> join(List<Action> first, Action... more) {
    return Stream.concat(first.stream(), Stream.of(more)).toList();
  }

  private static Action.Command deploy(String... lines) {
    return new Action.Command(
        Stream.of(lines).map(ServiceLine::of).toList(),
        List.of("--prune"),
        Set.of(),
        Disturbance.NONE);
  }

  private static Action.Command rollBack() {
    return new Action.Command(List.of(), List.of(), Set.of(), Disturbance.NONE);
  }
}
