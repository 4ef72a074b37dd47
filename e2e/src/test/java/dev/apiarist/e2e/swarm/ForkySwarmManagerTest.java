package dev.apiarist.e2e.swarm;

import dev.apiarist.local.engine.NodeImage;
import org.junit.jupiter.api.Tag;

/**
 * Runs the tests with Docker 28.5, whose API is newer than the version that the client requests.
 */
@Tag("daily")
class ForkySwarmManagerTest extends RealSwarmManagerContract {
  ForkySwarmManagerTest() {
    super(NodeImage.FORKY);
  }
}
