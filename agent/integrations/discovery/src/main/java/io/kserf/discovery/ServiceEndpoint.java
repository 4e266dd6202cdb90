package io.kserf.discovery;

import java.util.Map;

/**
 * The address at which one member offers a service.
 *
 * @param member the member's name
 * @param host the member's IP address, without brackets
 * @param port the port of the service
 * @param tags all tags of the member
 */
public record ServiceEndpoint(String member, String host, int port, Map<String, String> tags) {}
