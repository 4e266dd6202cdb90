/**
 * {@code kserf packet decode}: prints captured gossip as JSON, with fields in wire order and byte
 * arrays as {@code {"hex": …}}.
 */
@NullMarked
package io.kserf.cli.packet;

import org.jspecify.annotations.NullMarked;
