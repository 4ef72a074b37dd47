/** The commands that deploy the stacks which come with Apiarist, and keep their settings. */
@NullMarked
package dev.apiarist.cli.bundled;

import org.jspecify.annotations.NullMarked;
