/** The data that services keep on the disks of nodes. */
@NullMarked
package dev.apiarist.data;

import org.jspecify.annotations.NullMarked;
