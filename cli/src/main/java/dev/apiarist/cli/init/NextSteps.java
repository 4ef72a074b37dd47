package dev.apiarist.cli.init;

import dev.apiarist.cli.preflight.MonthlyCost;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.infra.config.NetworkConfig.NatInstanceConfig;
import dev.apiarist.program.ShellWord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What {@code init} prints at its end.
 *
 * @param written the paths of the new files
 * @param notIgnored the lines that the folder's .dockerignore lacks
 */
record NextSteps(
    Project project, Path folder, Collection<String> written, List<String> notIgnored) {
  /** Each instance type in the template has so many. */
  static final int CPUS = 2;

  private static final String MORE_CPUS =
      """
      Until AWS raises that quota, the cluster cannot add or replace a node, so automatic upgrades are off.
      `apiarist preflight` prints the command that asks AWS for more. Then set autoUpgrade: on in apiarist.yaml.
      """;

  String text() {
    return "Wrote the project %s:\n%s\n%s\n%s%s"
        .formatted(
            project.get(Question.NAME),
            String.join("\n", written).indent(2),
            project.has(Question.CLUSTER) ? sharedCluster() : cost(),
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
    int nat = cluster.network().natInstance().isPresent() ? NatInstanceConfig.CPUS : 0;
    String text =
        """
        On AWS, the cluster costs about $%d a month, and $%d with all its nodes, plus traffic, logs and volumes.
        These are the prices of us-east-1. `deploy` shows those of your region before it creates anything.
        It starts with %d vCPUs, and a new account's quota is 5. Growth and upgrades need a quota of %d.
        """
            .formatted(
                Math.round(cost.minimum()),
                Math.round(cost.maximum()),
                nat + CPUS * least,
                nat + CPUS * (most + 1));
    return project.has(Question.NEW_ACCOUNT) ? text + MORE_CPUS : text;
  }

  private String sharedCluster() {
    String name = project.get(Question.NAME);
    List<String> needs = new ArrayList<>();
    needs.add(
        "a group web for %s images, with room for more tasks"
            .formatted(project.get(Question.ARCHITECTURE)));
    if (project.hasDatabase()) {
      needs.add("a group %s with `zone: 1`, for the database".formatted(project.databaseGroup()));
      needs.add("storage: {volumes: true}");
    }
    if (project.has(Question.UPLOADS)) {
      needs.add("storage: {efs: true}");
    }
    if (project.has(Question.WORKER)) {
      String staging = project.stagingStack();
      needs.add("services: {queues: [%s-jobs, %s-jobs]}".formatted(name, staging));
      needs.add(
          "roles: {%1$s%3$s: {groups: [web]}, %2$s%3$s: {groups: [web]}}"
              .formatted(name, staging, project.roleSuffix()));
    }
    if (project.has(Question.DOMAIN)) {
      needs.add("an `ingress` whose certificate covers " + project.get(Question.DOMAIN));
    }
    return "The project shares the cluster %s. Besides what it has, that cluster's apiarist.yaml needs:\n%s"
        .formatted(project.clusterName(), String.join("\n", needs).indent(2));
  }

  private List<String> aboutAddresses() {
    List<String> notes = new ArrayList<>();
    if (project.has(Question.CLUSTER)) {
      if (!project.has(Question.DOMAIN)) {
        notes.add(
            "Two sites on one cluster need different domains. Add `domain` to the destinations in stack.yml.");
      }
      return notes;
    }
    if (project.hasOwnCertificate()) {
      notes.add("Point your domain to the load balancer: `deploy` prints it as DefaultDNSTarget.");
    }
    if (!project.has(Question.DOMAIN)) {
      notes.add("Without a domain, the site has no HTTPS. apiarist.yaml says how to add one.");
    }
    if (project.declinesMail()) {
      notes.add("Without a mail address, no alarm reaches you. You can add one in apiarist.yaml.");
    } else if (!project.has(Question.MAIL)) {
      notes.add("Before you deploy to AWS, write the address for alarms into apiarist.yaml.");
    }
    return notes;
  }

  private List<String> aboutWorkflow() {
    List<String> notes = new ArrayList<>();
    if (!project.has(Question.GITHUB)) {
      notes.add(
          "Without a GitHub repository, the workflow cannot release. You can name one in stack.yml.");
    }
    if (isInSubfolderOfRepository()) {
      notes.add(
          "Move the workflow to .github at the top of your repository, and give its last step a working-directory.");
    }
    notes.add(
        "The workflow needs the variable APIARIST_URL on GitHub: see docs/releases.md#deploy-from-ci.");
    return notes;
  }

  private boolean isInSubfolderOfRepository() {
    return Files.notExists(folder.resolve(".git"))
        && Stream.iterate(folder.toAbsolutePath().normalize(), Objects::nonNull, Path::getParent)
            .anyMatch(it -> Files.exists(it.resolve(".git")));
  }

  private String notes() {
    List<String> notes = new ArrayList<>();
    if (project.hasOwnImage()) {
      notes.addAll(new ImageNotes(project, new ProjectFolder(folder)).lines());
    }
    ComposeFile.in(new ProjectFolder(folder)).ifPresent(it -> notes.addAll(it.advice(project)));
    if (project.has(Question.SAMPLE)) {
      notes.add("Dockerfile and hello.py are a sample. Replace them with your application.");
    }
    if (!written.contains(Project.ATTRIBUTES)) {
      notes.add("For a checkout on Windows, deploy/.gitattributes needs: * text=auto eol=lf");
    }
    if (!notIgnored.isEmpty()) {
      notes.add("Add these lines to .dockerignore, or `COPY .` puts the files into your image:");
      notIgnored.forEach(it -> notes.add("  " + it));
    }
    notes.addAll(aboutAddresses());
    notes.addAll(aboutWorkflow());
    return String.join("\n", notes) + "\n\n";
  }

  private String commands() {
    boolean isShared = project.has(Question.CLUSTER);
    String where = isShared ? "   # in the folder of the cluster " + project.clusterName() : "";
    List<String> onAws = new ArrayList<>();
    onAws.add("export AWS_REGION=" + project.get(Question.REGION));
    if (!isShared) {
      onAws.add("apiarist bootstrap");
    }
    onAws.add("apiarist deploy" + where);
    onAws.add("apiarist release production");
    if (project.has(Question.GITHUB)) {
      onAws.add("apiarist github production");
    }
    onAws.add("apiarist doctor --production --aws " + project.clusterName());
    return "Try it on this machine, with Docker:\n%s\nOr deploy it to AWS:\n%s"
        .formatted(block(List.of("apiarist up" + where, "apiarist release local")), block(onAws));
  }

  private String block(List<String> commands) {
    boolean isHere = folder.toAbsolutePath().normalize().equals(Path.of("").toAbsolutePath());
    String changeFolder = isHere ? "" : "cd " + ShellWord.quote(folder.toString()) + "\n";
    return (changeFolder + String.join("\n", commands)).indent(2);
  }
}
