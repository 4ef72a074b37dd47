package dev.apiarist.cli.init;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the files of a folder show about its application.
 *
 * @param healthPage the framework's own, if the application is sure to have it. It needs no
 *     database
 * @param hasMySqlDriver whether it reaches MariaDB with MySQL's JDBC driver. Each driver accepts
 *     only addresses with its own name
 * @param needsMariaDb whether it shows MariaDB or MySQL, and no PostgreSQL
 */
record Application(
    Framework framework,
    Optional<String> healthPage,
    boolean hasMySqlDriver,
    boolean needsMariaDb) {
  static final Application SAMPLE =
      new Application(Framework.OTHER, Optional.of("/up"), false, false);

  private static final List<String> JAVA_BUILDS =
      List.of("pom.xml", "build.gradle", "build.gradle.kts", "gradle/libs.versions.toml");

  private static final List<String> JAVA_SETTINGS =
      List.of(
          "src/main/resources/application.properties",
          "src/main/resources/application.yml",
          "src/main/resources/application.yaml");

  /** The settings that move the health page to another path or port. */
  private static final String MOVED_PAGE =
      "(context|base|root|readiness|liveness)-path|mvc\\W+servlet\\W+path"
          + "|management\\.server\\.port|\\n\\h+server:\\s+port|quarkus\\W+management";

  private static final List<String> OTHER_DEPENDENCIES =
      List.of(
          "Gemfile",
          "package.json",
          "composer.json",
          "requirements.txt",
          "pyproject.toml",
          "go.mod");

  /** Those that need lines of their own in a project's files. */
  enum Framework {
    SPRING_BOOT,
    QUARKUS,
    OTHER_JAVA,
    WORDPRESS,
    OTHER
  }

  /** The names of three variables. The address has no password, because frameworks log it. */
  record Jdbc(String url, String login, String password) {
    static Jdbc named(String prefix, String url) {
      return new Jdbc(prefix + url, prefix + "USERNAME", prefix + "PASSWORD");
    }

    Map<String, String> values() {
      return Map.of("url", url, "login", login, "password", password);
    }
  }

  static Application in(ProjectFolder folder) {
    String java = folder.readCode(JAVA_BUILDS);
    Framework framework = frameworkOf(folder.dockerfile().baseImage(), java);
    String images = ComposeFile.in(folder).map(ComposeFile::images).orElse("");
    String all = String.join("\n", java, folder.readCode(OTHER_DEPENDENCIES), images);
    boolean needsMariaDb =
        framework == Framework.WORDPRESS
            || (has(all, "(?i)mysql|mariadb") && !has(all, "(?i)postg|psycopg|\\bpgx?\\b"));
    boolean hasMySqlDriver = has(java, "mysql-connector|jdbc-mysql");
    return new Application(
        framework, healthPageOf(framework, folder), hasMySqlDriver, needsMariaDb);
  }

  private static Framework frameworkOf(String baseImage, String javaBuild) {
    if (baseImage.matches(WordPress.IMAGE)) {
      return Framework.WORDPRESS;
    }
    if (javaBuild.contains("io.quarkus")) {
      return Framework.QUARKUS;
    }
    if (javaBuild.contains("org.springframework.boot")) {
      return Framework.SPRING_BOOT;
    }
    boolean isJava = !javaBuild.isBlank() || has(baseImage, "jdk|jre|temurin|corretto");
    return isJava ? Framework.OTHER_JAVA : Framework.OTHER;
  }

  private static Optional<String> healthPageOf(Framework framework, ProjectFolder folder) {
    return switch (framework) {
      case WORDPRESS -> Optional.of(WordPress.HEALTH_PAGE);
      case SPRING_BOOT -> javaPage(folder, "starter-actuator", "/actuator/health/readiness");
      // Quarkus's page for readiness needs the database.
      case QUARKUS -> javaPage(folder, "quarkus-smallrye-health", "/q/health/live");
      case OTHER_JAVA, OTHER -> pageOfRails(folder).or(() -> pageOfLaravel(folder));
    };
  }

  private static Optional<String> javaPage(ProjectFolder folder, String library, String page) {
    if (folder.readCode(JAVA_BUILDS).contains(library)
        && !has(folder.readCode(JAVA_SETTINGS), MOVED_PAGE)) {
      return Optional.of(page);
    }
    return Optional.empty();
  }

  private static Optional<String> pageOfRails(ProjectFolder folder) {
    return folder.first("config/routes.rb", "get\\W+?[\"']([\\w/-]+)[\"'].*rails/health#show");
  }

  private static Optional<String> pageOfLaravel(ProjectFolder folder) {
    return folder.first("bootstrap/app.php", "health:\\s*[\"']([\\w/-]+)[\"']");
  }

  private static boolean has(String text, String pattern) {
    return Pattern.compile(pattern).matcher(text).find();
  }

  boolean isWordPress() {
    return framework == Framework.WORDPRESS;
  }

  /** Returns the variables that the framework reads by itself; empty if this is no Java. */
  Optional<Jdbc> jdbc() {
    return switch (framework) {
      case SPRING_BOOT -> Optional.of(Jdbc.named("SPRING_DATASOURCE_", "URL"));
      case QUARKUS -> Optional.of(Jdbc.named("QUARKUS_DATASOURCE_", "JDBC_URL"));
      case OTHER_JAVA -> Optional.of(Jdbc.named("JDBC_DATABASE_", "URL"));
      case WORDPRESS, OTHER -> Optional.empty();
    };
  }
}
