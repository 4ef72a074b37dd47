package dev.apiarist.cli;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.program.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Links the launcher into a folder on the {@code PATH}. */
@Command(
    name = "install",
    header = "Put the command `apiarist` on your PATH.",
    description =
        "Creates a link to this copy of Apiarist, so keep its folder. Run the command of a new version to switch to it.")
final class InstallCommand implements Callable<Integer> {
  private static final String NAME = "apiarist";

  @Parameters(
      arity = "0..1",
      paramLabel = "FOLDER",
      description = "The folder for the link (default: `~/.local/bin`).")
  private Path folder = Path.of(System.getenv().getOrDefault("HOME", "/"), ".local/bin");

  @Override
  public Integer call() {
    System.out.println(
        install(
            Checkout.here().root().resolve(NAME),
            folder.toAbsolutePath().normalize(),
            System.getenv().getOrDefault("PATH", "")));
    return 0;
  }

  /** Returns what to tell the user. */
  static String install(Path launcher, Path folder, String path) {
    Path link = folder.resolve(NAME);
    if (Files.exists(link) && !Files.isSymbolicLink(link)) {
      throw new CommandException(link + " exists, and is not a link: name another folder");
    }
    try {
      Files.createDirectories(folder);
      Files.deleteIfExists(link);
      Files.createSymbolicLink(link, launcher);
      String done = "%s now starts %s".formatted(link, launcher);
      return isFoundFirst(link, path)
          ? done
          : done
              + "\nYour PATH does not lead there yet. Run this line, and add it to your shell's profile:\n  export PATH=%s:\"$PATH\""
                  .formatted(ShellWord.quote(folder.toString()));
    } catch (IOException failed) {
      throw new CommandException(
          "cannot create " + link + ": name a folder that you may write to", failed);
    }
  }

  private static boolean isFoundFirst(Path link, String path) throws IOException {
    Optional<Path> found =
        Stream.of(path.split(":", -1))
            .map(it -> Path.of(it, NAME))
            .filter(it -> it.isAbsolute() && Files.isRegularFile(it))
            .findFirst();
    return found.isPresent() && Files.isSameFile(found.get(), link);
  }
}
