/**
 * For tests only: the third-party programs that they run, ports for them, the files of the
 * repository, and how tests are skipped if a program is missing.
 */
@NullMarked
package io.kserf.binaries;

import org.jspecify.annotations.NullMarked;
