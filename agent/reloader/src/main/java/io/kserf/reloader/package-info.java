/**
 * {@code kserf reloader}: reports when the kubelet has written a pod's volumes, and tells the pod
 * to reload. The operator decides which pod is told when. docs/guides/reload-configuration.md
 * explains the feature.
 */
@NullMarked
package io.kserf.reloader;

import org.jspecify.annotations.NullMarked;
