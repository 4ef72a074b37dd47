package dev.apiarist.cli.init;

import dev.apiarist.cli.preflight.MonthlyCost;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.program.ShellWord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What {@code init} prints at its end.
 *
 * @param localEnvironment the file with the variables of the local cloud
 */
record NextSteps(Project project, Path folder, Path localEnvironment) {
  /** Each instance type in the template has so many. */
  static final int CPUS = 2;

  String text() {
    return "Wrote the project %s:\n%s\n%s\n%s%s"
        .formatted(
            project.get(Question.NAME),
            String.join("\n", project.paths()).indent(2),
            cost(),
            notes(),
            commands());
  }

  private String cost() {
    ClusterConfig cluster = project.cluster();
    MonthlyCost cost = MonthlyCost.estimate(cluster);
    int least =
        cluster.managers().count() + cluster.groups().stream().mapToInt(GroupConfig::min).sum();
    int most =
        cluster.managers().count() + cluster.groups().stream().mapToInt(GroupConfig::max).sum();
    return """
        On AWS, the cluster costs about $%d a month, and $%d with all its nodes, plus traffic, logs and volumes.
        These are the prices of us-east-1. `deploy` shows those of your region before it creates anything.
        It uses %d vCPUs, and needs a quota of %d to grow and to replace nodes. A new account has 5.
        """
        .formatted(
            Math.round(cost.minimum()),
            Math.round(cost.maximum()),
            CPUS * least,
            CPUS * (most + 1));
  }

  private List<String> aboutOwnImage() {
    List<String> notes = new ArrayList<>();
    notes.add(
        "Your image needs sh, and bash or wget. It must listen on 0.0.0.0:%s."
            .formatted(project.get(Question.PORT)));
    if (project.has(Question.POSTGRES)) {
      notes.add("It gets DATABASE_URL. In stack.yml, write your own command for `migrate`.");
    }
    if (project.has(Question.WORKER)) {
      notes.add("It gets QUEUE_URL. In stack.yml, write your own command for `worker`.");
    }
    if (Files.notExists(folder.resolve(".dockerignore"))) {
      notes.add("Add a .dockerignore with .git and .env, or `COPY .` puts them into your images.");
    }
    return notes;
  }

  private boolean isInSubfolderOfRepository() {
    return Files.notExists(folder.resolve(".git"))
        && Stream.iterate(folder.toAbsolutePath().normalize(), Objects::nonNull, Path::getParent)
            .anyMatch(it -> Files.exists(it.resolve(".git")));
  }

  private String notes() {
    List<String> notes = new ArrayList<>(project.hasOwnImage() ? aboutOwnImage() : List.of());
    if (isInSubfolderOfRepository()) {
      notes.add(
          "Move the workflow to .github at the top of your repository, and correct its path to release.sh.");
    }
    if (project.hasOwnCertificate()) {
      notes.add("Point your domain to the address that setup.sh prints for the router.");
    }
    if (!project.has(Question.DOMAIN)) {
      notes.add("Without a domain, the site has no HTTPS. apiarist.yaml says how to add one.");
    }
    if (!project.has(Question.MAIL)) {
      notes.add("Without a mail address, no alarm reaches you. You can add one in apiarist.yaml.");
    }
    notes.add("The workflow needs two variables on GitHub: see docs/ci.md.");
    return String.join("\n", notes) + "\n\n";
  }

  private String commands() {
    boolean isHere = folder.toAbsolutePath().normalize().equals(Path.of("").toAbsolutePath());
    return """
        Try it on this machine, with Docker and the AWS CLI:
        %1$s  apiarist up
          . %2$s
          sh deploy/setup.sh local
          sh deploy/release.sh local

        Or deploy it to AWS, from another shell:
        %1$s  export AWS_REGION=%3$s
          apiarist bootstrap
          apiarist deploy
          sh deploy/setup.sh aws
          sh deploy/release.sh aws
          apiarist doctor --production --aws %4$s
        """
        .formatted(
            isHere ? "" : "  cd " + ShellWord.quote(folder.toString()) + "\n",
            ShellWord.quote(localEnvironment.toString()),
            project.get(Question.REGION),
            project.get(Question.NAME));
  }
}
