/**
 * {@code kserf ui}: serves a read-only web page that shows a cluster. Followers write to a {@link
 * io.kserf.cli.ui.ClusterFeed}, and {@code UiServer} streams it to browsers.
 */
@NullMarked
package io.kserf.cli.ui;

import org.jspecify.annotations.NullMarked;
