@NullMarked
package dev.apiarist.controller.disk;

import org.jspecify.annotations.NullMarked;
