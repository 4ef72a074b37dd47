package dev.apiarist.fake.scenario;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * The rules by which Swarm starts and stops tasks. The fake and real engines play the same {@link
 * ServiceScenarios} and {@link NodeScenarios}, and a new rule of the fake needs a new one. {@code
 * -Dscenario=PATTERN} plays only those whose names contain it.
 *
 * <p>They leave out what Swarm decides by chance, and where the fake always makes one choice:
 *
 * <ul>
 *   <li>the order in which an update replaces slots, and whether an update without a delay begins
 *       another slot after a failure
 *   <li>which of two equal tasks a scale-down removes when there are more than 12 slots
 *   <li>the race that loses a scale-down
 *   <li>which task of an overbooked node is rejected
 * </ul>
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SwarmScenarios {
  /** The scenarios mostly wait, and JUnit has only two threads. */
  private static final int AT_ONCE = 6;

  /** Returns the stage for a scenario. Several may be open at once. */
  protected abstract Stage open();

  /** Undoes what a scenario has done to the nodes. */
  protected abstract void restoreNodes();

  /** Starts a new swarm if the manager no longer takes writes, and returns whether it has. */
  protected boolean replaceHungSwarm() {
    return false;
  }

  /** A manager that hangs says nothing about the rules, so the scenarios then start once more. */
  @TestFactory
  Stream<DynamicTest> services() {
    Map<String, CompletableFuture<Void>> results = playServices();
    if (results.values().stream().anyMatch(CompletableFuture::isCompletedExceptionally)
        && replaceHungSwarm()) {
      results = playServices();
    }
    return results.entrySet().stream().map(it -> dynamicTest(it.getKey(), it.getValue()::join));
  }

  private Map<String, CompletableFuture<Void>> playServices() {
    Map<String, CompletableFuture<Void>> results = new TreeMap<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
      for (Method scenario : scenarios(ServiceScenarios.class).toList()) {
        results.put(
            scenario.getName(),
            CompletableFuture.runAsync(() -> play(scenario, ServiceScenarios::new), threads));
      }
    }
    return results;
  }

  @TestFactory
  Stream<DynamicTest> nodes() {
    return scenarios(NodeScenarios.class)
        .map(
            scenario ->
                dynamicTest(
                    scenario.getName(),
                    () -> {
                      try {
                        play(scenario, NodeScenarios::new);
                      } finally {
                        restoreNodes();
                      }
                    }));
  }

  private static Stream<Method> scenarios(Class<? extends Script> script) {
    return Arrays.stream(script.getDeclaredMethods())
        .filter(method -> Modifier.isPublic(method.getModifiers()))
        .filter(
            method -> method.getName().matches(".*(" + System.getProperty("scenario", "") + ").*"))
        .sorted(Comparator.comparing(Method::getName));
  }

  private void play(Method scenario, Function<Stage, Script> script) {
    try (Stage stage = open()) {
      scenario.invoke(script.apply(stage));
    } catch (ReflectiveOperationException failed) {
      throw new AssertionError(
          scenario.getName(), Objects.requireNonNullElse(failed.getCause(), failed));
    }
  }
}
