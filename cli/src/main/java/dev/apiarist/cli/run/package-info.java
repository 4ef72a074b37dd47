/** The command {@code run}: one program in a fresh task of a service. */
@NullMarked
package dev.apiarist.cli.run;

import org.jspecify.annotations.NullMarked;
