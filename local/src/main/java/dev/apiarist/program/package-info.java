/** Runs other programs and waits for them. Both the CLI and the local cloud use this package. */
@NullMarked
package dev.apiarist.program;

import org.jspecify.annotations.NullMarked;
