package io.kserf.cli.json;

import io.kserf.rpc.protocol.RpcMember;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Converts a member to the JSON that {@code serf members -format=json} prints. */
public final class MemberJson {
  private MemberJson() {}

  /** Returns a new map for {@link GoJson}, to which the caller may add fields. */
  public static Map<String, Object> of(RpcMember m) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", m.name());
    json.put("addr", m.address());
    json.put("port", m.port());
    json.put("tags", new TreeMap<>(m.tags()));
    json.put("status", m.status());
    if (!m.failureCause().isEmpty()) {
      json.put("failureCause", m.failureCause());
    }
    if (m.isUnreachable()) {
      json.put("unreachable", true);
    }
    json.put(
        "protocol",
        new TreeMap<>(
            Map.of("min", m.delegateMin(), "max", m.delegateMax(), "version", m.delegateCur())));
    return json;
  }
}
