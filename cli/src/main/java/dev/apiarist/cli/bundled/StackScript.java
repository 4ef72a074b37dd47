package dev.apiarist.cli.bundled;

import dev.apiarist.cli.access.ContextSetup;
import dev.apiarist.local.checkout.Checkout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The {@code deploy.sh} of a stack, which passes its files to Docker. */
record StackScript(Checkout checkout, BundledStack stack) {
  private static final Pattern DEFAULT = Pattern.compile("\\$\\{(\\w+):-([^}]*)}");

  /** Returns the default of each variable in the stack file. */
  Map<String, String> defaults() {
    Map<String, String> defaults = new TreeMap<>();
    DEFAULT
        .matcher(Checkout.read(file(stack.folder() + ".yml")))
        .results()
        .forEach(it -> defaults.put(it.group(1), it.group(2)));
    return defaults;
  }

  /**
   * Runs the script.
   *
   * @param environment the swarm for docker, and variables of the stack file
   * @return the exit status
   */
  int run(Map<String, String> environment, String... arguments) {
    List<String> command = new ArrayList<>(List.of("sh", file("deploy.sh").toString()));
    command.addAll(List.of(arguments));
    return ContextSetup.run(environment, command);
  }

  private Path file(String name) {
    return checkout.root().resolve("stacks", stack.folder(), name);
  }
}
