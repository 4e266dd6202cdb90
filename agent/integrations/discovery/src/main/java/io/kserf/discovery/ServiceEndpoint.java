package io.kserf.discovery;

import java.util.Map;

/**
 * Where one member offers a service.
 *
 * @param member its name
 * @param host its IP address, IPv6 without brackets
 * @param port of the service
 * @param tags all tags of the member
 */
public record ServiceEndpoint(String member, String host, int port, Map<String, String> tags) {}
