/** The files that a member writes: its snapshot and its keyring. Internal to Kserf. */
@NullMarked
package io.kserf.node.storage;

import org.jspecify.annotations.NullMarked;
