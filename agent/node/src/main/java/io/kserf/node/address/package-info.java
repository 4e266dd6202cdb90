/** Parses and resolves addresses, and selects the address to advertise. Internal to Kserf. */
@NullMarked
package io.kserf.node.address;

import org.jspecify.annotations.NullMarked;
