/** The commands under {@code secrets}: the values of a destination in Parameter Store. */
@NullMarked
package dev.apiarist.cli.secrets;

import org.jspecify.annotations.NullMarked;
