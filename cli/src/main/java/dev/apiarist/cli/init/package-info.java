/** Writes the files of a new project, from the templates among this package's resources. */
@NullMarked
package dev.apiarist.cli.init;

import org.jspecify.annotations.NullMarked;
