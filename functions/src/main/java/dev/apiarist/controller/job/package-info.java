/** Runs scheduled jobs: services with the label {@code apiarist.cron}. */
@NullMarked
package dev.apiarist.controller.job;

import org.jspecify.annotations.NullMarked;
