package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys the stack of examples/shop to its cluster. */
@Tag("integration")
@Tag("daily")
@Order(2)
class ExampleShopTest {
  @Test
  void passesTheChecklist(@TempDir Path home, @TempDir Path folder) throws IOException {
    try (SmallCloud cloud = SmallCloud.start(home, ProductionFiles.cluster(1))) {
      ProductionShop shop = new ProductionShop(cloud, folder);
      shop.open().close();
      shop.watched().awaitPasses();

      assertThat(shop.plan("new-column"))
          .contains("shop_web will restart", "shop_db is unchanged", "nothing has changed");

      Command.Result withOneManager = shop.shell().run("./apiarist doctor --production");

      assertThat(withOneManager.status()).isOne();
      assertThat(withOneManager.output())
          .contains("managers: {count: 3}", "3 services: 1 point failed");
      assertThat(shop.shell().succeed("./apiarist doctor --production --accept managers"))
          .doesNotContain("unknown");
      assertThat(List.of("web", "worker", "db"))
          .allSatisfy(it -> assertThat(shop.watched().problems("shop_" + it)).isEmpty());
    }
  }
}
