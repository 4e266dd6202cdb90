/** A client for the power functions of DMTF Redfish, the API of server BMCs. */
@NullMarked
package io.kserf.operator.healing.fence.redfish;

import org.jspecify.annotations.NullMarked;
