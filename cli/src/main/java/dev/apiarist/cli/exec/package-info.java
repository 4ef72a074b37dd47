/** {@code exec}: a command in a running task, and the ways to the engine of its node. */
@NullMarked
package dev.apiarist.cli.exec;

import org.jspecify.annotations.NullMarked;
