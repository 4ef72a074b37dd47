package dev.apiarist.cli;

import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The help of the commands that need a clone. The launcher script runs them itself. */
final class DevelopmentCommands {
  private DevelopmentCommands() {}

  static CommandGroup group() {
    return CommandGroup.of(
        "Develop Apiarist, in a clone",
        command(
            "prepare",
            "Install the tools that the other commands need, and build.",
            "Installs Debian packages and a Docker engine, and builds the project."),
        command(
                "test [[--machines | --week] [CLASS...] | --only SUITE... | --all | [--lint] [arguments for Maven]]",
                "Run the tests.",
                "Runs the quick tests, which need neither Docker nor root. See CONTRIBUTING.md#tests.",
                "With arguments for Maven, it runs `mvn verify`, which includes the slower tests and needs"
                    + " Docker. With `-pl functions`, only one module is tested. With `-Plocalstack`, the"
                    + " tests run against an AWS emulator.",
                "With the names of test classes, or `CLASS#METHOD`, it compiles only what has changed,"
                    + " and runs these tests. `-DNAME=VALUE` may follow.")
            .addOption(
                flag("--all", "Run all of CI, with the comparisons, the demos and the trials."))
            .addOption(
                OptionSpec.builder("--only")
                    .paramLabel("SUITE")
                    .arity("1..*")
                    .type(String[].class)
                    .description(
                        "Run only these suites: `lint`, `quick`, `slow`, `simulation`, `integration` or `daily`.")
                    .build())
            .addOption(flag("--lint", "Also run shellcheck, Error Prone and the format check."))
            .addOption(flag("--machines", "Run only the tests with real machines in QEMU."))
            .addOption(
                flag(
                    "--week", "Run only a week of releases and failures with a real application.")),
        command(
                "simulate [--first-seed N] [--seeds N] [--hours N] [--shrink N] [--trace] [STORY...]",
                "Run the controller in simulated clusters with faults.",
                "Plays the STORY files, or else stories generated from seeds. The command exits"
                    + " with status 1 if a story breaks one of Apiarist's promises, or the seeds exceed a budget.",
                "See CONTRIBUTING.md#the-simulation.")
            .addOption(number("--first-seed", "The first seed (default: 1)."))
            .addOption(number("--seeds", "How many seeds to play (default: 100)."))
            .addOption(number("--hours", "The length of each story (default: up to two hours)."))
            .addOption(number("--shrink", "How many failing stories to shrink (default: 3)."))
            .addOption(flag("--trace", "Print everything that happens (default for one story).")),
        command(
                "bench [--runs N] [--short] [--checkout DIRECTORY]",
                "Measure the functions' cold starts, and run other benchmarks.",
                "It compares each cold start with that of a handler that does nothing, and exits"
                    + " with status 1 if a limit is exceeded.",
                "`bench warm` measures requests to a running webhook, first in memory and then"
                    + " over HTTP with fake AWS and Docker APIs. It takes two minutes.",
                "`bench plan` measures plans for up to 5,000 nodes in 512 MB. It takes seven"
                    + " minutes.",
                "`bench busy` checks that the CPU time of removals, reliefs, repairs and `status` grows linearly up to 5,000 nodes.",
                "`bench commands [--offline] ARCHIVE LAST` compares the commands and the webhook's routes in two release archives. With `--offline`, it needs no Docker.",
                "`bench router` compares the router's CPU time with plain HAProxy and Traefik. It needs `wrk` and `traefik`.",
                "`bench load` doubles the load of services in a local cloud, and measures the seconds to their new tasks. It needs Docker, and takes about ten minutes.",
                "`bench fleet` compares the daily cost of nodes in five simulated clusters. See"
                    + " docs/costs.md#what-sizes-any-saves.",
                "`bench use [--traces FOLDER]` compares scaling by real use with models of other autoscalers. See docs/benchmarks.md.")
            .addOption(number("--runs", "How many rounds to measure (default: 11)."))
            .addOption(flag("--short", "Run three rounds, and compare only calls and CPU time."))
            .addOption(
                OptionSpec.builder("--checkout")
                    .paramLabel("DIRECTORY")
                    .type(Path.class)
                    .description("Measure the functions of another clone.")
                    .build()),
        command(
            "package [DIRECTORY]",
            "Build a release for this machine's architecture.",
            "Writes the release into DIRECTORY (default: `dist`). The release includes this"
                + " machine's Java and Node.js. A second, portable archive has neither."
                + " The JDK must be Temurin, and Node.js a build from nodejs.org."));
  }

  private static CommandSpec command(String synopsis, String header, String... description) {
    return CommandGroup.describe(CommandSpec.create(), synopsis, header, description);
  }

  private static OptionSpec number(String name, String description) {
    return OptionSpec.builder(name)
        .paramLabel("N")
        .type(int.class)
        .description(description)
        .build();
  }

  private static OptionSpec flag(String name, String description) {
    return OptionSpec.builder(name).description(description).build();
  }
}
