/** A service whose servers fail, and clients that measure the impact. */
package io.kserf.discovery.testing;
