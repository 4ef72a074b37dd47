/** Measures the load of services: queues, metrics and requests. */
@NullMarked
package dev.apiarist.controller.load;

import org.jspecify.annotations.NullMarked;
