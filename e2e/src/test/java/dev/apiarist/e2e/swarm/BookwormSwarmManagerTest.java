package dev.apiarist.e2e.swarm;

import dev.apiarist.local.engine.NodeImage;

/**
 * Runs the tests with Docker 20.10, whose API is older than the version that the client requests.
 */
class BookwormSwarmManagerTest extends RealSwarmManagerContract {
  BookwormSwarmManagerTest() {
    super(NodeImage.BOOKWORM);
  }
}
