/**
 * Runs the real controller, enroll handler and request handler for hours of simulated time, and
 * checks Apiarist's promises meanwhile.
 *
 * <ul>
 *   <li>A {@code Story} is a cluster and its history. It is saved as text, or comes from a seed.
 *   <li>The {@code World} plays it. The rules of Swarm and AWS are those of {@code
 *       dev.apiarist.fake}; this package adds time and faults.
 *   <li>Each {@code Invariant} is a promise or has a budget, and each {@code Excuse} is a
 *       documented exception.
 *   <li>The {@code Census} counts what has happened, without any excuse.
 * </ul>
 *
 * <p>Times of type {@code long} are seconds since the start of the world.
 */
@NullMarked
package dev.apiarist.simulation;

import org.jspecify.annotations.NullMarked;
