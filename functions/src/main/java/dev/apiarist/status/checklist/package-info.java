/** The checklist of {@code doctor --production}. */
@NullMarked
package dev.apiarist.status.checklist;

import org.jspecify.annotations.NullMarked;
