/** Recovers a swarm from its last manager, when an operator orders it. */
@NullMarked
package dev.apiarist.controller.recovery;

import org.jspecify.annotations.NullMarked;
