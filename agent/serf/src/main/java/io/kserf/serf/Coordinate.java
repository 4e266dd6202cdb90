package io.kserf.serf;

import java.util.List;

/**
 * The position of a member in the network (Vivaldi). The distance between two coordinates estimates
 * the round-trip time between their members. All values except {@code error} are in seconds.
 *
 * @param vec the position in an 8-dimensional space
 * @param error the uncertainty, which has no unit. It starts at 1.5 and approaches 0 as the
 *     coordinate settles
 * @param adjustment a correction of the distance, based on the errors of recent estimates
 * @param height the latency of the member's access link, which is added to every distance
 */
public record Coordinate(List<Double> vec, double error, double adjustment, double height) {}
