/**
 * A web page that shows a cluster. {@link io.kserf.cli.ui.UiServer} serves it, from a {@link
 * io.kserf.cli.ui.ClusterFeed}.
 */
@NullMarked
package io.kserf.cli.ui;

import org.jspecify.annotations.NullMarked;
