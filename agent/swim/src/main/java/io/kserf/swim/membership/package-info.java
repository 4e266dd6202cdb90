/**
 * The rules that change the state of a member: alive, suspect and dead messages, refutation, joins
 * and push/pull.
 */
@NullMarked
package io.kserf.swim.membership;

import org.jspecify.annotations.NullMarked;
