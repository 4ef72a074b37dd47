/** The names that Docker's DNS server has for services. */
@NullMarked
package dev.apiarist.cluster.dns;

import org.jspecify.annotations.NullMarked;
