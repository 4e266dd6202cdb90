/** Names, conditions and other facts about Kubernetes objects. */
@NullMarked
package io.kserf.operator.common.resources;

import org.jspecify.annotations.NullMarked;
