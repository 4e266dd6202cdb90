/**
 * The second question of healing: what is a node's health? {@link
 * io.kserf.healing.diagnosis.NodeDiagnosis} says when a node is down, and {@link
 * io.kserf.healing.diagnosis.Recovery} says when it is back.
 */
@NullMarked
package io.kserf.healing.diagnosis;

import org.jspecify.annotations.NullMarked;
