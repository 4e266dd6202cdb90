/**
 * The RPC server that the containers of Kserf's privileged pod share. It is not part of the
 * client's API.
 */
@NullMarked
package io.kserf.privileged;

import org.jspecify.annotations.NullMarked;
