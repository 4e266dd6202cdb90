/**
 * Code that all reconcilers use to read and write Kubernetes objects: names and labels, status
 * patches, Events and Secrets.
 */
@NullMarked
package io.kserf.operator.kubernetes;

import org.jspecify.annotations.NullMarked;
