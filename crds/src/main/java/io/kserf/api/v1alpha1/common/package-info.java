/** Types that several kinds share: references, selectors and conditions. */
@NullMarked
package io.kserf.api.v1alpha1.common;

import org.jspecify.annotations.NullMarked;
