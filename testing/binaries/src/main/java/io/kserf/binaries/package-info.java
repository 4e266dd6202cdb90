/**
 * Test support: third-party programs, free ports, deadlines, the repository's files, and skipping
 * tests whose prerequisites are missing.
 */
@NullMarked
package io.kserf.binaries;

import org.jspecify.annotations.NullMarked;
