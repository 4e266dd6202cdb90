/** The UDP and TCP sockets over which a member gossips. Internal to Kserf. */
@NullMarked
package io.kserf.node.transport;

import org.jspecify.annotations.NullMarked;
