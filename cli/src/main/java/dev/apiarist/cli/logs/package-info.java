/** The command {@code logs}: a service's output, from CloudWatch Logs or from Docker. */
@NullMarked
package dev.apiarist.cli.logs;

import org.jspecify.annotations.NullMarked;
