package dev.apiarist.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.infra.config.YamlSettings;
import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code init} makes of a folder's files, without a terminal. */
class ApplicationsTest {
  private static final String SPRING = "org.springframework.boot:spring-boot-starter-actuator";

  private final Path home;
  private final Path folder;
  private final Map<Question, String> flags = new EnumMap<>(Question.class);

  ApplicationsTest(@TempDir Path home) {
    this.home = home;
    folder = home.resolve("my-shop");
    write("Dockerfile", "FROM debian");
  }

  @Nested
  class Databases {
    @Test
    void mariaDbGetsItsPasswordsAsFilesAndKeepsItsDataOnABlockVolume() {
      flags.put(Question.SIZE, "production");
      flags.put(Question.MARIADB, "yes");

      Map<String, ?> db = Json.objectAt(stack(), "services", "db");

      assertThat(Json.texts(Json.objectAt(db, "environment")))
          .containsEntry("MARIADB_USER", "my_shop")
          .containsEntry("MARIADB_DATABASE", "my_shop")
          .containsEntry("MARIADB_PASSWORD_FILE", "/run/secrets/db_app")
          .containsEntry("MARIADB_ROOT_PASSWORD_FILE", "/run/secrets/db_owner")
          .containsEntry("MARIADB_ROOT_HOST", "localhost");
      assertThat(Json.textsAt(db, "volumes")).containsExactly("data:/var/lib/mysql");
      assertThat(Json.textsAt(db, "healthcheck", "test")).contains("healthcheck.sh", "--connect");
      assertThat(Json.textAt(stack(), "", "volumes", "data", "driver")).startsWith("ebs-");
      assertThat(Json.textsAt(stack(), "x-app", "secrets")).containsExactly("db_app");
      assertThat(variables()).contains("DATABASE_URL=mysql://login:secret@db:3306/my_shop");
      assertThat(project().files().toString()).doesNotContain("postgres", "init.sql");
      assertThat(project().cluster().groups()).anyMatch(it -> it.name().value().equals("data"));
    }

    @ParameterizedTest
    @CsvSource({
      "Gemfile, gem 'mysql2', MARIADB",
      "Gemfile, # gem 'mysql2', POSTGRES",
      "Gemfile, gem 'mysql2'|gem 'pg', POSTGRES",
      "compose.yaml, 'services: {db: {image: mariadb}}', MARIADB"
    })
    void followsTheApplication(String file, String text, Question database) {
      write(file, text);

      assertThat(List.of(Question.POSTGRES, Question.MARIADB))
          .filteredOn(project()::has)
          .containsExactly(database);
    }

    @Test
    void noPostgresMeansNoDatabase() {
      write("Dockerfile", "FROM wordpress");
      flags.put(Question.POSTGRES, "no");

      assertThat(Json.objectAt(stack(), "services")).containsOnlyKeys("web");
    }
  }

  @Nested
  class Java {
    @ParameterizedTest
    @CsvSource({
      "org.springframework.boot, SPRING_DATASOURCE_, URL=jdbc:postgresql://db:5432/my_shop",
      "org.springframework.boot|mysql-connector-j, SPRING_DATASOURCE_, URL=jdbc:mysql://db:3306/my_shop?useInformationSchema=false",
      "io.quarkus|quarkus-jdbc-mariadb, QUARKUS_DATASOURCE_, JDBC_URL=jdbc:mariadb://db:3306/my_shop",
      "io.javalin, JDBC_DATABASE_, URL=jdbc:postgresql://db:5432/my_shop"
    })
    void getsAJdbcAddressWithoutThePassword(String build, String prefix, String address) {
      write("pom.xml", build);

      assertThat(variables())
          .contains(prefix + address, prefix + "USERNAME=login", prefix + "PASSWORD=secret");
      assertThat(printed()).contains("It gets " + prefix);
    }

    @Test
    void springBootGetsItsPortItsProbesAndTimeToStart() {
      write("build.gradle.kts", SPRING);
      flags.put(Question.PORT, "9000");

      assertThat(Json.texts(Json.objectAt(stack(), "x-app", "environment")))
          .containsEntry("SERVER_PORT", "9000")
          .containsEntry("MANAGEMENT_ENDPOINT_HEALTH_PROBES_ENABLED", "true");
      assertThat(Json.at(stack(), "services", "web", "healthcheck", "start_period"))
          .isEqualTo("5m");
      assertThat(Json.textsAt(stack(), "services", "web", "depends_on")).containsExactly("db");
    }

    @Test
    void springBootBelievesTheRouterThatARequestCameByHttps() {
      write("pom.xml", SPRING);

      String variable = "SERVER_TOMCAT_REMOTEIP_INTERNALPROXIES";
      String trusted = Json.textAt(stack(), "", "x-app", "environment", variable);

      assertThat("198.18.0.11").matches(trusted);
      assertThat("100.64.0.3").matches(trusted);
      assertThat(List.of("203.0.113.7", "100.63.0.1", "100.7.1.1", "100.10.1.1", "100.128.0.1"))
          .noneMatch(it -> it.matches(trusted));
    }

    @Test
    void otherApplicationsGetNothingOfIt() {
      assertThat(project().files().toString()).doesNotContain("jdbc", "SERVER_PORT", "JVM");
    }
  }

  @Nested
  class TheHealthPage {
    @ParameterizedTest
    @CsvSource({
      "pom.xml, " + SPRING + ", /actuator/health/readiness",
      "pom.xml, org.springframework.boot <!-- " + SPRING + " -->, any",
      "pom.xml, io.quarkus:quarkus-smallrye-health, /q/health/live",
      "config/routes.rb, get \"alive\" => \"rails/health#show\", /alive",
      "config/routes.rb, # get \"up\" => \"rails/health#show\", any",
      "bootstrap/app.php, health: '/up', /up",
      "Dockerfile, FROM wordpress:7-apache AS base|FROM base, /wp-includes/version.php",
      "Dockerfile, FROM bitnami/wordpress, any",
      "package.json, {}, any"
    })
    void isTheFrameworksOwnOnlyIfTheFolderShowsIt(String file, String text, String page) {
      write(file, text);

      assertThat(Json.at(stack(), "x-apiarist", "health")).isEqualTo(page);
    }

    @ParameterizedTest
    @CsvSource({
      "application.properties, server.servlet.context-path=/api, any",
      "application.yml, management:|  server:|    port: 9090, any",
      "application.yml, management: {}|server:|  port: 9090, /actuator/health/readiness"
    })
    void isNotActuatorsIfTheSettingsMoveIt(String file, String text, String page) {
      write("pom.xml", SPRING);
      write("src/main/resources/" + file, text);

      assertThat(Json.at(stack(), "x-apiarist", "health")).isEqualTo(page);
    }

    @ParameterizedTest
    @CsvSource({"/api/items, an outage restarts all tasks", "none, Without a health page"})
    void getsANoteIfItIsARiskyChoice(String check, String note) {
      flags.put(Question.CHECK, check);
      flags.put(Question.HEALTH, check);

      assertThat(Json.at(stack(), "x-apiarist", "health")).isEqualTo(check);
      assertThat(printed()).contains(note);
    }
  }

  @Nested
  class Uploads {
    @Test
    void areInAFolderOfTheStackOnTheFileSystem() {
      flags.putAll(Map.of(Question.UPLOADS, "/app/media", Question.POSTGRES, "no"));

      assertThat(project().cluster().efs()).isTrue();
      assertThat(Json.textsAt(stack(), "x-app", "volumes"))
          .containsExactly("uploads:/app/media:nocopy");
      assertThat(Json.texts(Json.objectAt(stack(), "volumes", "uploads", "driver_opts")))
          .containsEntry("type", "nfs")
          .containsEntry("device", "${FILE_SYSTEM_ROOT:?}/${STACK}/uploads")
          .containsEntry("o", "${FILE_SYSTEM_OPTIONS:?}");
    }

    @Test
    void needAnAnswer() {
      assertThat(project().cluster().efs()).isFalse();
      assertThat(Json.objectAt(stack(), "volumes")).containsOnlyKeys("data");
    }
  }

  @Nested
  class OfficialWordPress {
    OfficialWordPress() {
      write("Dockerfile", "FROM wordpress:7");
    }

    @Test
    void getsMariaDbAndTheSameKeysInEachTask() {
      assertThat(variables())
          .contains(
              "WORDPRESS_DB_HOST=db",
              "WORDPRESS_DB_NAME=my_shop",
              "WORDPRESS_DB_USER=login",
              "WORDPRESS_DB_PASSWORD=secret");
      assertThat(Json.textsAt(stack(), "x-app", "secrets"))
          .hasSize(10)
          .contains("WORDPRESS_AUTH_KEY", "WORDPRESS_NONCE_SALT", "first_password")
          .isSubsetOf(Json.textsAt(stack(), "x-apiarist", "generated"))
          .isSubsetOf(Json.objectAt(stack(), "secrets").keySet());
    }

    /** RealApplicationsIT shows that WordPress obeys. */
    @Test
    void guardsItsInstallerBeforeTheUsersOwnSettings() {
      assertThat(String.join("\n", variables()))
          .containsSubsequence(
              "WORDPRESS_CONFIG_EXTRA=", "/first_password'), $_POST['admin_password']", "own();");
      assertThat(printed()).contains("exec DESTINATION web -- cat /run/secrets/first_password");
    }

    @Test
    void keepsTheGuardBesideSettingsFromFiles() {
      Path file = home.resolve("extra.php");
      Checkout.writePrivately(file, "fromFile();");
      Checkout.writePrivately(home.resolve("secrets/WORDPRESS_CONFIG_EXTRA"), "fromSecret();");

      assertThat(start(Map.of("WORDPRESS_CONFIG_EXTRA_FILE", file.toString())).required("start.sh"))
          .containsSubsequence("$_POST['admin_password']", "fromSecret();", "fromFile();")
          .doesNotContain("WORDPRESS_CONFIG_EXTRA_FILE");
    }

    @Test
    void refusesAConfigurationThatLeavesOutTheGuard() {
      Path own = home.resolve("wordpress/wp-config.php");
      String line = "eval(getenv('WORDPRESS_CONFIG_EXTRA'));";
      Checkout.writePrivately(own, "<?php");
      assertThatThrownBy(() -> variables()).hasMessageContaining(line);

      Checkout.writePrivately(own, "<?php " + line);
      assertThat(variables()).contains("WORDPRESS_DB_HOST=db");
    }

    @Test
    void keepsItsUploadsAndInstallsNothingThatItWouldLose() {
      assertThat(Json.texts(Json.objectAt(stack(), "services", "web", "deploy", "labels")))
          .containsEntry("apiarist.port", "80")
          .containsEntry("apiarist.disposable", "/var/www/html");
      assertThat(Json.textsAt(stack(), "x-app", "volumes"))
          .containsExactly("uploads:/var/www/html/wp-content/uploads:nocopy");
      assertThat(Json.at(stack(), "x-app", "environment", "WORDPRESS_CONFIG_EXTRA"))
          .isEqualTo("define('DISALLOW_FILE_MODS', true);");
    }

    /** The release then refuses the image's volume, and the user decides. */
    @ParameterizedTest
    @CsvSource({"none", "/srv/files"})
    void hasNoDisposableVolumeWhileTheUploadsAreInIt(String uploads) {
      flags.put(Question.UPLOADS, uploads);

      assertThat(project().files().get("stack.yml")).doesNotContain("disposable");
    }
  }

  @Nested
  class BesideAComposeFile {
    @Test
    void namesTheServicesThatTheStackLacks() {
      write(
          "docker-compose.yml",
          "services: {app: {build: .}, dev: {build: ., command: watch, ports: [80]}, jobs: {build: ., command: work}, pg: {image: 'postgres:17'}, redis: {image: redis}}");

      assertThat(printed())
          .contains("not docker-compose.yml", "needs: jobs, redis\n", "without-init.md");
    }

    @Test
    void givesAdviceEvenIfItCannotReadTheFile() {
      write("compose.yaml", "services: [");

      assertThat(printed()).contains("not compose.yaml").doesNotContain("these services");
    }

    @Test
    void namesTheFileIfThereIsNoDockerfile() {
      assertThat(folder.resolve("Dockerfile").toFile().delete()).isTrue();
      write("compose.yaml", "services: {}");

      assertThatThrownBy(ApplicationsTest.this::project)
          .hasMessageContaining("To deploy compose.yaml itself");
    }
  }

  /** A bar in the text ends a line. */
  private void write(String file, String text) {
    Checkout.writePrivately(folder.resolve(file), text.replace('|', '\n'));
  }

  private Project project() {
    Defaults defaults = new Defaults(new ProjectFolder(folder), Map.of("HOME", home.toString()));
    return defaults.project(new Interview(flags, defaults, Optional.empty()).run());
  }

  private String file(String path) {
    return Objects.requireNonNull(project().files().get(path));
  }

  private Object stack() {
    return YamlSettings.tree("stack.yml", file("stack.yml"));
  }

  private String printed() {
    return new NextSteps(project(), folder, List.of(), List.of()).text();
  }

  /** Returns the variables that start.sh gives to the application. */
  private List<String> variables() {
    return start(Map.of("WORDPRESS_CONFIG_EXTRA", "own();")).required("start.sh").lines().toList();
  }

  private Command.Result start(Map<String, String> variables) {
    Path secrets = home.resolve("secrets");
    Checkout.writePrivately(secrets.resolve("db_app"), "secret");
    String script =
        file("deploy/start.sh")
            .replace("/run/secrets", secrets.toString())
            .replace("/usr/src", home.toString());
    return Command.run(
        Wait.QUICK.limit(),
        variables,
        List.of("sh", "-c", "DATABASE_LOGIN=login\n" + script, "start.sh", "env"));
  }
}
