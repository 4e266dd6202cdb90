/** A service whose servers fail, and calls that count what that costs. */
package io.kserf.discovery.testing;
