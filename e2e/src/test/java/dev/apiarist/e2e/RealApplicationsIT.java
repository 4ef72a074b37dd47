package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.local.engine.ApplicationImages;
import dev.apiarist.program.Command;
import dev.apiarist.program.ShellWord;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs a release, and takes Rails, Miniflux and Next.js to one local cloud. Spring Boot and
 * WordPress then get one each. The folder {@code applications} has all that the test adds to them.
 * Each method also runs alone. {@code ./apiarist test --week RealApplicationsIT} runs this class.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealApplicationsIT {
  private static final Path ADDED =
      Path.of("src/test/resources/dev/apiarist/e2e/applications").toAbsolutePath();
  private static final String BLOG_PAGE =
      "The blog was visited at blog.example.com and blog.localhost.";
  private static final String BLOG_TASKS = "docker service ps --quiet blog_web blog_db | sort";

  private static final String NEW_RAILS =
      """
      rails new . --name blog --minimal --database postgresql --skip-asset-pipeline --skip-bundle \
        --skip-git --skip-test --skip-brakeman --skip-rubocop --skip-ci --quiet""";

  private static final String NEW_NEXT =
      "find /app -mindepth 1 -maxdepth 1 ! -name node_modules -exec cp -R {} . ';'";

  private static final String PACKAGE_JAR =
      "JAVA_HOME=%s \"$(command -v mvn || echo %s)\" --batch-mode --quiet package"
          .formatted(
              ShellWord.quote(System.getProperty("java.home")),
              ShellWord.quote(InstalledRelease.ROOT + "/mvnw"));

  @AutoClose private static InstalledRelease apiarist;
  private static @Nullable Blog released;

  /** The application in Rails, with a shell in its folder and one that reaches its swarm. */
  private record Blog(OperatorShell shell, OperatorShell cloud, URI site) {}

  @BeforeAll
  static void install(@TempDir Path home) {
    apiarist = new InstalledRelease(home);
  }

  /** Returns the blog. The first test that needs it starts the shared cloud with it. */
  private static Blog blog() throws IOException {
    if (released == null) {
      ApplicationImages.provide("rails");
      OperatorShell blog = apiarist.newProject("blog");
      generate(blog, "apiarist-rails", NEW_RAILS);
      init(
          blog,
          "--domain blog.example.com --zone Z1 --migrate './bin/rails db:migrate' --secrets SECRET_KEY_BASE");
      OperatorShell cloud = startOwnCloud(blog);
      released = new Blog(blog, cloud, release(blog, "local"));
    }
    return released;
  }

  @Test
  @Order(1)
  void railsServesAPageFromItsDatabase() throws IOException {
    Blog blog = blog();

    assertThat(blog.shell().succeed("curl -fsSi " + blog.site()))
        .contains(BLOG_PAGE)
        .as("the header of force_ssl")
        .containsIgnoringCase("strict-transport-security");
    assertThat(blog.cloud().succeed("apiarist exec blog_web -- id -u")).isEqualTo("1000");
  }

  /** Rails 8 needs three more, for its cache, its queue and its WebSockets. */
  @Test
  @Order(2)
  void railsCanCreateAFurtherDatabase() throws IOException {
    Blog blog = blog();

    blog.cloud()
        .succeed(
            "apiarist run blog_web -- ./bin/rails runner 'ApplicationRecord.connection.create_database(:blog_cache)'");

    assertThat(blog.cloud().succeed("apiarist exec blog_db -- psql -Atl"))
        .contains("blog_cache|blog|");
  }

  @Test
  @Order(3)
  void aReleaseWithoutAChangeRestartsNothing() throws IOException {
    Blog blog = blog();
    String tasks = blog.cloud().succeed(BLOG_TASKS);

    blog.shell().succeed("apiarist release local");

    assertThat(blog.cloud().succeed(BLOG_TASKS)).isNotEmpty().isEqualTo(tasks);
  }

  @Test
  @Order(4)
  void minifluxJoinsTheCluster() throws IOException {
    Blog blog = blog();
    ApplicationImages.provide("miniflux");
    OperatorShell feeds = apiarist.newProject("feeds");

    init(feeds, "--cluster blog --domain feeds.example.com --migrate 'miniflux -migrate'");
    URI site = release(feeds, "local");

    assertThat(feeds.succeed("curl -fsS " + site)).contains("<title>Sign In - Miniflux</title>");
    assertThat(blog.shell().succeed("curl -fsS " + blog.site())).isEqualTo(BLOG_PAGE);
  }

  @Test
  @Order(5)
  void nextJsJoinsTheCluster() throws IOException {
    Blog blog = blog();
    ApplicationImages.provideNext();
    OperatorShell store = apiarist.newProject("store");
    generate(store, "apiarist-next", NEW_NEXT);

    init(store, "--cluster blog --domain store.example.com --check /visits");
    URI site = release(store, "local");

    assertThat(store.succeed("curl -fsS " + site)).contains("Hello World!");
    assertThat(store.succeed("curl -fsS " + site.resolve("/visits")))
        .isEqualTo("This is visit 2 of the store.");
    assertThat(blog.shell().succeed("curl -fsS " + blog.site())).isEqualTo(BLOG_PAGE);
  }

  /** The last with the blog, because it breaks the blog's code. */
  @Test
  @Order(6)
  void aBrokenReleaseOfAStagingCopyCostsProductionNoRequest() throws IOException {
    Blog blog = blog();
    String destinations = "  destinations:\n";
    blog.shell()
        .edit(
            "stack.yml",
            destinations,
            destinations
                + "    staging: {region: local, stack: staging, domain: staging.example.com}\n");
    String visit = "curl -fsS " + release(blog.shell(), "staging");
    String page = "The blog was visited at staging.example.com and staging.localhost.";
    assertThat(blog.shell().succeed(visit)).isEqualTo(page);
    String tasks = blog.cloud().succeed(BLOG_TASKS);
    blog.shell().edit("app/controllers/visits_controller.rb", "Visit.create!", "Visit.misspelled");

    Command.Result broken;
    ConstantLoad load = new ConstantLoad(blog.site().getPort(), List.of(blog.site().getHost()));
    try (load) {
      broken = blog.shell().run("apiarist release --watch 5s staging 2>&1");
    }

    assertThat(broken.status()).isOne();
    assertThat(broken.output())
        .contains("staging.example.com/", "500", "NoMethodError", "no user has reached");
    assertThat(blog.shell().succeed(visit)).isEqualTo(page);
    assertThat(load.failures()).isEmpty();
    assertThat(load.answered()).isGreaterThan(100);
    assertThat(blog.shell().succeed("curl -fsS " + blog.site())).isEqualTo(BLOG_PAGE);
    assertThat(blog.cloud().succeed(BLOG_TASKS)).containsSubsequence(tasks.lines().toList());
  }

  @Test
  @Order(7)
  void springBootServesFromPostgresAndItsBrokenReleaseCostsNoRequest() throws IOException {
    ApplicationImages.provide("openjdk-25-jre-headless");
    OperatorShell orders = apiarist.newProject("orders");
    init(orders, "--domain orders.example.com --zone Z1");
    orders.succeed(PACKAGE_JAR);
    OperatorShell swarm = startOwnCloud(orders);

    URI site = release(orders, "local");

    String page = "Ordered by https: honey";
    assertThat(orders.succeed("curl -fsS " + site)).isEqualTo(page);
    assertThat(swarm.succeed("docker service inspect orders_web"))
        .contains("/actuator/health/readiness");

    String listTasks = "docker service ps --quiet --filter desired-state=running orders_web | sort";
    String tasks = swarm.succeed(listTasks);
    orders.edit("app/example/Orders.java", "SELECT item", "SELECT misspelled");
    orders.succeed(PACKAGE_JAR);

    Command.Result broken;
    ConstantLoad load = new ConstantLoad(site.getPort(), List.of(site.getHost()));
    try (load) {
      broken = orders.run("apiarist release --watch 5s local 2>&1");
    }

    assertThat(broken.status()).isOne();
    assertThat(broken.output()).contains("no user has reached", "answers 500", "misspelled");
    assertThat(load.failures()).isEmpty();
    assertThat(load.answered()).isGreaterThan(100);
    assertThat(swarm.succeed(listTasks)).hasLineCount(2).isEqualTo(tasks);
    assertThat(orders.succeed("curl -fsS " + site)).isEqualTo(page);
  }

  @Test
  @Order(8)
  void wordPressSharesItsUploadsAndLoginsBetweenReplicasAndReleases() throws IOException {
    ApplicationImages.provideWordPress();
    OperatorShell press = apiarist.newProject("press");
    init(press, "--domain press.example.com --zone Z1");
    startOwnCloud(press);
    apiarist.export("MARIADB_IMAGE", ApplicationImages.publishMariaDb(apiarist.registry()));

    URI site = release(press, "local");

    WordPressVisitor visitor = new WordPressVisitor(press, site.getAuthority(), site.getPort());
    String showPassword = "apiarist exec local web -- cat /run/secrets/first_password";
    assertThat(visitor.install("Taken", "a-visitors-choice"))
        .contains(showPassword.replace("local", "DESTINATION"));
    String password = press.succeed(showPassword);
    assertThat(visitor.install("Beekeeping", password)).contains("WordPress has been installed");
    visitor.logIn(password);
    String upload = visitor.upload("Bees make honey.");
    assertThat(visitor.get("/")).contains("<title>Beekeeping");
    assertThat(visitor.statusOf("/wp-admin/plugin-install.php")).isEqualTo("403");
    Set<String> tasks = visitor.askTasks(2, upload, "Bees make honey.");
    assertThat(visitor.askTasks(2, WordPressVisitor.NONCE, "")).isEqualTo(tasks);

    press.succeed("echo 'ENV RELEASE=2' >>Dockerfile");
    assertThat(press.succeed("apiarist release --watch 5s local")).doesNotContain("create-folders");

    assertThat(visitor.askTasks(2, upload, "Bees make honey.")).doesNotContainAnyElementsOf(tasks);
    assertThat(visitor.statusOf(WordPressVisitor.NONCE)).isEqualTo("200");
  }

  /** Replaces the local cloud with that of a project's own file, and returns a shell for it. */
  private static OperatorShell startOwnCloud(OperatorShell project) {
    apiarist.down();
    apiarist.up(project);
    return apiarist.withCloud(project);
  }

  private static void generate(OperatorShell project, String image, String command) {
    project.succeed(
        "docker run --rm --pull=never --network none --user $(id -u) --volume \"$PWD:/new\" --workdir /new %s %s"
            .formatted(image, command));
  }

  /** Adds the Dockerfile and the page, runs {@code init}, and ignores the files that it names. */
  private static void init(OperatorShell project, String answers) {
    Path added = ADDED.resolve(project.folder().getFileName());
    project.succeed("cp -R " + ShellWord.quote(added + "/.") + " .");
    project
        .succeed("apiarist init --region eu-central-1 --size small " + answers)
        .lines()
        .dropWhile(it -> !it.startsWith("Add these lines to .dockerignore"))
        .skip(1)
        .takeWhile(it -> it.startsWith(" "))
        .forEach(it -> project.succeed("echo " + ShellWord.quote(it.strip()) + " >>.dockerignore"));
  }

  /** Returns the site's address. The short watch saves a minute. */
  private static URI release(OperatorShell project, String destination) {
    return InstalledRelease.site(project.succeed("apiarist release --watch 5s " + destination));
  }
}
