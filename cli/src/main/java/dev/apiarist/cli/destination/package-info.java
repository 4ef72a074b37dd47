/** Leads from a destination of a project to its cluster, its managers and its stack. */
@NullMarked
package dev.apiarist.cli.destination;

import org.jspecify.annotations.NullMarked;
