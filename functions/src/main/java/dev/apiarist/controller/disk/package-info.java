/** The disks that have outlived their nodes: who waits for them, and when they are deleted. */
@NullMarked
package dev.apiarist.controller.disk;

import org.jspecify.annotations.NullMarked;
