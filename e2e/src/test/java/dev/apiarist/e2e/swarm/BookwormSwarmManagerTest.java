package dev.apiarist.e2e.swarm;

import dev.apiarist.local.engine.NodeImage;
import org.junit.jupiter.api.Tag;

/**
 * Runs the tests with Docker 20.10, whose API is older than the version that the client requests.
 */
@Tag("comparison")
class BookwormSwarmManagerTest extends RealSwarmManagerContract {
  BookwormSwarmManagerTest() {
    super(NodeImage.BOOKWORM);
  }
}
