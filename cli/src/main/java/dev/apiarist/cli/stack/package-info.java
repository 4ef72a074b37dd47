/** {@code stack deploy} and {@code stack rollback}: releases of an application, on any swarm. */
@NullMarked
package dev.apiarist.cli.stack;

import org.jspecify.annotations.NullMarked;
