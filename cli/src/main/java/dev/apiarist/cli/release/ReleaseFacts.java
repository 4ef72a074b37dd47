package dev.apiarist.cli.release;

import dev.apiarist.cli.bundled.ClusterTemplate;
import dev.apiarist.cli.destination.ResolvedDestination;
import dev.apiarist.cli.destination.StackVariables;
import dev.apiarist.cli.release.needs.ClusterGaps;
import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.cli.release.site.Site;
import dev.apiarist.cli.release.site.StackRoutes;
import dev.apiarist.cli.release.site.StackSite;
import dev.apiarist.cli.stack.DeployFlags;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.files.StackOutline;
import dev.apiarist.cli.stack.files.Variables;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.group.Group;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a release knows before it builds or creates anything. */
record ReleaseFacts(
    ProjectFiles project,
    ResolvedDestination target,
    StackSite site,
    Swarm swarm,
    StackVariables variables,
    StackOutline outline,
    ClusterGaps gaps) {
  /**
   * @param site empty if the cluster has no load balancer for the destination
   */
  static ReleaseFacts read(
      ProjectFiles project,
      ResolvedDestination target,
      Optional<Site> site,
      Swarm swarm,
      DeployFlags flags) {
    StackVariables variables =
        StackVariables.read(project, Variables.read(flags.envFiles()), target);
    StackOutline outline = variables.outline(target.destination());
    StackRoutes routes =
        new StackRoutes(
            target.stack(), outline.services(), swarm.allServices(), flags.prunes(), swarm.now());
    ClusterGaps gaps =
        new ClusterGaps(
            groupNames(variables.groups(), swarm), ClusterTemplate.text(target.cluster()));
    StackSite stackSite =
        new StackSite(site, routes, target.destination().domains(), project.settings().check());
    return new ReleaseFacts(project, target, stackSite, swarm, variables, outline, gaps);
  }

  /** The nodes of an adopted swarm can have a group's label without being in a group. */
  private static Set<String> groupNames(List<Group> groups, Swarm swarm) {
    Set<String> names = new HashSet<>(groups.stream().map(Group::pool).toList());
    swarm.nodes().forEach(it -> names.add(it.nodeLabels().getOrDefault(LabelKeys.GROUP, "")));
    return names;
  }
}
