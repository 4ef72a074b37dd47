package dev.apiarist.cli.stack.plan;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * The page that a release must pass. Each request returns why the page has failed, with the address
 * and the answer.
 *
 * @param service the one that gets the page, and whose log may explain a failure
 * @param request waits until the site reaches the stack
 * @param earlyRequest fails only if the application itself answers with an error
 * @param versionCheck empty if no task can be asked directly
 */
public record Page(
    String address,
    String service,
    Supplier<Optional<String>> request,
    Supplier<Optional<String>> earlyRequest,
    Optional<VersionCheck> versionCheck) {}
