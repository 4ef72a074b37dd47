/** {@code ./apiarist bench use}: how well Apiarist follows real use, beside models of others. */
@NullMarked
package dev.apiarist.benchmarks.use;

import org.jspecify.annotations.NullMarked;
