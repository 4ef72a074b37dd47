package dev.apiarist.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.simulation.VoluntaryRemovals.Dip;
import dev.apiarist.simulation.VoluntaryRemovals.End;
import dev.apiarist.simulation.VoluntaryRemovals.Result;
import dev.apiarist.simulation.VoluntaryRemovals.ServiceType;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class FixedSeedsTest {
  private final Census census = new Census();

  @Test
  void failIfACheckIsNeverArmed() {
    Arrays.stream(Invariant.values())
        .filter(it -> it != Invariant.QUORUM)
        .forEach(census.armed::count);

    assertThat(FixedSeeds.problems(census))
        .filteredOn(it -> it.contains("armed"))
        .containsExactly("the check quorum is never armed");
  }

  @Test
  void failIfAFigureIsNeverMeasured() {
    census.removals.add(new Result(End.LEFT, 200, true, true, true, List.of()));

    assertThat(FixedSeeds.problems(census))
        .contains("\"time until a node came back\" is never measured")
        .noneMatch(it -> it.contains("time until the termination"));
  }

  @Test
  void failIfAFigureIsAboveItsBound() {
    List<Dip> dips = List.of(new Dip(ServiceType.SEVERAL_REPLICAS, 10));
    census.removals.add(new Result(End.LEFT, 200, true, true, true, dips));

    assertThat(FixedSeeds.problems(census))
        .contains("\"in removals that met no event\" is above 0.0: 1 of 1 (100.0%)");
  }
}
