package dev.apiarist.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UseIntervalTest {
  @Test
  void reachesThePhasesAndKeepsTheControllerRunning() {
    LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
    cluster.measuresUsage = true;
    cluster.policy("{\"useInterval\": \"6s\"}");
    cluster.restartController();

    cluster.pass();

    assertThat(cluster.inProgress).containsKey("use");
  }
}
