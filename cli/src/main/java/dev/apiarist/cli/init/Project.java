package dev.apiarist.cli.init;

import com.samskivert.mustache.Mustache;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.settings.PackagedText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The files for an application and a set of answers. */
record Project(Map<Question, String> answers, Application application) {
  private static final String CLUSTER = "apiarist.yaml";
  static final String ATTRIBUTES = "deploy/.gitattributes";

  /** A folder may have these files already, and then keeps its own. */
  static final List<String> OPTIONAL = List.of(DockerIgnore.PATH, ATTRIBUTES);

  /** What a task reserves in stack.yml. Only the web service of the size production has more. */
  private static final double TASK_CPUS = 0.25;

  private static final double PRODUCTION_WEB_CPUS = 0.5;
  private static final int LONGEST_ROLE = 30;

  /** Docker and GitHub use Mustache's own delimiters. */
  private static final Mustache.Compiler TEMPLATES =
      Mustache.compiler().withDelims("<% %>").escapeHTML(false).emptyStringIsFalse(true);

  String get(Question question) {
    return answers.getOrDefault(question, "");
  }

  boolean has(Question question) {
    return !get(question).isEmpty();
  }

  /** Whether the user wants no alarms. An open question is not declined. */
  boolean declinesMail() {
    return "".equals(answers.get(Question.MAIL));
  }

  boolean isForProduction() {
    return get(Question.SIZE).equals("production");
  }

  boolean hasOwnCertificate() {
    return get(Question.ZONE).startsWith("arn:");
  }

  boolean hasOwnImage() {
    return !has(Question.SAMPLE);
  }

  boolean hasDatabase() {
    return has(Question.POSTGRES) || has(Question.MARIADB);
  }

  /** Returns the names of the variables by which a Java application gets its database. */
  Optional<Application.Jdbc> jdbc() {
    return hasDatabase() ? application.jdbc() : Optional.empty();
  }

  boolean hasWordPressDatabase() {
    return application.isWordPress() && has(Question.MARIADB);
  }

  /**
   * Whether all that lasts is in the database and the uploads, and nothing in the image's volume.
   */
  boolean hasDisposableWordPress() {
    return application.isWordPress() && get(Question.UPLOADS).equals(WordPress.UPLOADS);
  }

  String clusterName() {
    return get(has(Question.CLUSTER) ? Question.CLUSTER : Question.NAME);
  }

  /** A small cluster has no group for the database, so that it starts with few vCPUs. */
  String databaseGroup() {
    return isForProduction() ? "data" : "web";
  }

  /** Returns what follows a stack's name in the name of its role. */
  String roleSuffix() {
    return fitsRole(get(Question.NAME) + "-worker") ? "-worker" : "-work";
  }

  String stagingStack() {
    String stack = get(Question.NAME) + "-staging";
    return fitsRole(stack + roleSuffix()) ? stack : "staging";
  }

  private static boolean fitsRole(String name) {
    return name.length() <= LONGEST_ROLE;
  }

  DockerIgnore dockerIgnore() {
    return new DockerIgnore(render(DockerIgnore.PATH));
  }

  ClusterConfig cluster() {
    return ConfigReader.parse(CLUSTER, render(CLUSTER));
  }

  /** Returns their texts by their paths. */
  Map<String, String> files() {
    Map<String, String> files = new LinkedHashMap<>();
    paths().forEach(it -> files.put(it, render(it)));
    return files;
  }

  List<String> paths() {
    List<String> paths = new ArrayList<>(deploymentFiles());
    paths.addAll(OPTIONAL);
    if (has(Question.SAMPLE)) {
      paths.addAll(List.of("Dockerfile", "hello.py"));
    }
    return paths;
  }

  /** Returns the files that describe the deployment. The image needs none of them. */
  List<String> deploymentFiles() {
    List<String> paths =
        new ArrayList<>(List.of("stack.yml", ".github/workflows/apiarist.yml", "deploy/start.sh"));
    if (!has(Question.CLUSTER)) {
      paths.addFirst(CLUSTER);
    }
    if (has(Question.POSTGRES)) {
      paths.add("deploy/init.sql");
    }
    return paths;
  }

  private String render(String path) {
    String name = Path.of(path).getFileName().toString().replaceFirst("^\\.", "") + ".mustache";
    return TEMPLATES.compile(PackagedText.of(Project.class, name)).execute(values());
  }

  /**
   * Shares the CPUs of the largest group {@code web} between the services, by their reservations in
   * stack.yml. The worker gets a quarter, and one CPU stays free for a release and its migration.
   */
  private Map<String, Integer> maximums() {
    int nodes = isForProduction() ? 6 : 3;
    double cpus = nodes * NextSteps.CPUS;
    double forWorker = has(Question.WORKER) ? cpus / 4 : 0;
    double forDatabase = hasDatabaseInWeb() ? TASK_CPUS : 0;
    double forWeb = cpus - forWorker - forDatabase - 1;
    return Map.of(
        "mostNodes", nodes,
        "mostWorkerTasks", (int) (forWorker / TASK_CPUS),
        "mostWebTasks", (int) (forWeb / (isForProduction() ? PRODUCTION_WEB_CPUS : TASK_CPUS)));
  }

  /** Returns the workers' type. The Free plan's others have too little memory for a database. */
  private String instanceType() {
    if (has(Question.NEW_ACCOUNT)) {
      return "m7i-flex.large";
    }
    return get(Question.ARCHITECTURE).equals("arm64") ? "t4g.medium" : "t3.medium";
  }

  private boolean hasDatabaseInWeb() {
    return hasDatabase() && !isForProduction();
  }

  private Map<String, Object> secrets() {
    Set<String> own = new LinkedHashSet<>();
    if (application.isWordPress()) {
      own.add(WordPress.FIRST_PASSWORD);
      own.addAll(WordPress.KEYS);
    }
    if (has(Question.SECRETS)) {
      own.addAll(List.of(get(Question.SECRETS).split(",", -1)));
    }
    List<String> ofApp = new ArrayList<>(own);
    List<String> generated = new ArrayList<>(own);
    if (hasDatabase()) {
      ofApp.addFirst("db_app");
      generated.addAll(0, List.of("db_owner", "db_app"));
    }
    return Map.of(
        "secrets", own,
        "appSecrets", String.join(", ", ofApp),
        "generated", String.join(", ", generated));
  }

  private Map<String, Object> framework() {
    Map<String, Object> values = new HashMap<>();
    values.put("java", application.jdbc().isPresent());
    values.put("jdbc", jdbc().map(Application.Jdbc::values).stream().toList());
    values.put("driver", application.hasMySqlDriver() ? "mysql" : "mariadb");
    // Otherwise MySQL's driver reads a column that MariaDB lacks, and Hibernate finds no dialect.
    values.put("driverOptions", application.hasMySqlDriver() ? "?useInformationSchema=false" : "");
    values.put("springBoot", application.framework() == Application.Framework.SPRING_BOOT);
    values.put("wordPress", application.isWordPress());
    values.put("firstPassword", WordPress.FIRST_PASSWORD);
    values.put("showFirstPassword", WordPress.SHOW_FIRST_PASSWORD);
    values.put("wordPressDatabase", hasWordPressDatabase());
    values.put("wordPressFiles", hasDisposableWordPress() ? WordPress.VOLUME : "");
    values.put("taskMemory", application.jdbc().isPresent() ? "384M" : "256M");
    values.put("taskMemoryLimit", application.jdbc().isPresent() ? "1G" : "512M");
    return values;
  }

  private String command(Question question, String byDefault) {
    return has(question) ? new ContainerCommand(get(question)).yaml() : byDefault;
  }

  private Map<String, Object> values() {
    boolean isArm = get(Question.ARCHITECTURE).equals("arm64");
    boolean migratesSample = has(Question.SAMPLE) && hasDatabase();
    Map<String, Object> values = new HashMap<>();
    Stream.of(Question.values()).forEach(it -> values.put(it.key(), get(it)));
    values.putAll(maximums());
    values.putAll(secrets());
    values.putAll(framework());
    values.put("cluster", clusterName());
    values.put("noMail", declinesMail());
    values.put("production", isForProduction());
    values.put("nodes", isForProduction() ? 2 : 1);
    values.put("arm", isArm);
    values.put("instanceType", instanceType());
    values.put("mostDollars", isForProduction() || has(Question.NEW_ACCOUNT) ? 250 : 120);
    values.put("certificateKey", hasOwnCertificate() ? "certificate" : "zone");
    values.put("hasDatabase", hasDatabase());
    values.put("hasVolumes", hasDatabase() || has(Question.UPLOADS));
    values.put("database", get(Question.NAME).replace('-', '_'));
    values.put("databaseGroup", databaseGroup());
    values.put("databaseInWeb", hasDatabaseInWeb());
    values.put("zoneVariable", databaseGroup().toUpperCase(Locale.ROOT) + "_ZONE");
    values.put("migrateCommand", command(Question.MIGRATE, migratesSample ? "[migrate]" : ""));
    values.put("workerCommand", command(Question.WORKER_COMMAND, "[work]"));
    values.put("roleSuffix", roleSuffix());
    values.put("stagingStack", stagingStack());
    values.put("deploymentFiles", deploymentFiles());
    return values;
  }
}
