package dev.apiarist.cli.stack;

import dev.apiarist.cli.report.Table;
import dev.apiarist.cli.stack.release.History;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cluster.Excerpt;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The output of {@code stack releases}. */
record ReleaseList(History history) {
  /** Returns the header and a row for each release. Scripts parse them. */
  String table() {
    return Table.of(
            List.of("RELEASE", "TIME", "AUTHOR", "STATE", "IMAGES"),
            history.releases().stream().map(this::row).toList())
        .stripTrailing();
  }

  /** Returns why releases have failed, and whether the last command is incomplete. */
  List<String> notes() {
    Stream<String> causes =
        history.releases().stream().flatMap(it -> it.describeFailure().stream());
    Optional<String> unfinished =
        history
            .unfinished()
            .flatMap(history::find)
            .map(
                it ->
                    "The last deployment or rollback is incomplete. A rollback leads to release %d."
                        .formatted(it.number()));
    return Stream.concat(causes, unfinished.stream()).toList();
  }

  private List<String> row(Release release) {
    Release.Origin origin = release.origin();
    boolean isCurrent =
        history.unfinished().isEmpty() && history.lastSuccess().equals(Optional.of(release));
    return Stream.of(
            Long.toString(release.number()),
            origin.time().truncatedTo(ChronoUnit.SECONDS).toString(),
            origin.author().isEmpty() ? "unknown" : origin.author(),
            isCurrent ? "current" : release.state().word(),
            release.services().values().stream()
                .map(it -> it.spec().image().brief())
                .distinct()
                .collect(Collectors.joining(", ")))
        .map(Excerpt::printable)
        .toList();
  }
}
