package io.kserf.rpc.protocol;

import io.kserf.swim.msgpack.MsgpackWriter;
import java.util.List;
import java.util.Map;

/**
 * Writes structs as Serf does. The caller must write every field, in ascending order of name. An
 * empty byte array or list is written as nil, but an empty map is not. Serf's own client and server
 * do the same in almost all cases, and readers accept both forms.
 */
final class MsgpackEncoder {
  private final MsgpackWriter out = MsgpackWriter.modern();

  byte[] bytes() {
    return out.toByteArray();
  }

  MsgpackEncoder struct(int fields) {
    out.mapHeader(fields);
    return this;
  }

  /**
   * Writes the name of a field whose value, a struct or a list, is written by the following calls.
   */
  MsgpackEncoder name(String name) {
    out.field(name);
    return this;
  }

  MsgpackEncoder list(int size) {
    out.arrayHeader(size);
    return this;
  }

  MsgpackEncoder field(String name, String value) {
    out.field(name).string(value);
    return this;
  }

  MsgpackEncoder field(String name, boolean value) {
    out.field(name).bool(value);
    return this;
  }

  MsgpackEncoder field(String name, long value) {
    out.field(name).signed(value);
    return this;
  }

  MsgpackEncoder field(String name, double value) {
    out.field(name).float64(value);
    return this;
  }

  MsgpackEncoder unsigned(String name, long value) {
    out.field(name).unsigned(value);
    return this;
  }

  MsgpackEncoder nil(String name) {
    out.field(name).nil();
    return this;
  }

  MsgpackEncoder field(String name, byte[] value) {
    out.field(name).bytes(value.length == 0 ? null : value);
    return this;
  }

  MsgpackEncoder strings(String name, List<String> values) {
    if (values.isEmpty()) {
      return nil(name);
    }
    name(name).list(values.size());
    values.forEach(out::string);
    return this;
  }

  MsgpackEncoder ports(String name, List<Integer> values) {
    name(name).list(values.size());
    values.forEach(out::unsigned);
    return this;
  }

  MsgpackEncoder doubles(String name, List<Double> values) {
    if (values.isEmpty()) {
      return nil(name);
    }
    name(name).list(values.size());
    values.forEach(out::float64);
    return this;
  }

  MsgpackEncoder stringMap(String name, Map<String, String> values) {
    name(name).struct(values.size());
    values.forEach(this::field);
    return this;
  }

  MsgpackEncoder countMap(String name, Map<String, Integer> values) {
    name(name).struct(values.size());
    values.forEach((key, value) -> field(key, (long) value));
    return this;
  }
}
