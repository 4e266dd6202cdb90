/** Runs scripts, programs and webhooks for events, and delivers events to pods. */
@NullMarked
package io.kserf.daemon.handler;

import org.jspecify.annotations.NullMarked;
