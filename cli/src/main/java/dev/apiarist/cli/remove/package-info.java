/** The command {@code remove}: takes a destination out of its cluster. */
@NullMarked
package dev.apiarist.cli.remove;

import org.jspecify.annotations.NullMarked;
