package io.kserf.swim.msgpack;

/**
 * Iterates over the fields of one struct in any form: a map in any order (unknown keys are skipped,
 * missing ones are not returned), a positional array (extra elements are skipped), or nil. The
 * caller reads the value of each field from the {@link MsgpackReader} that it came from:
 *
 * <pre>{@code
 * for (var struct = in.struct(PING); struct.next(); ) {
 *   switch (struct.field()) {
 *     case "SeqNo" -> seqNo = in.uint32();
 *     case "Node" -> node = in.string();
 *     default -> in.skip();
 *   }
 * }
 * }</pre>
 *
 * After the loop, the whole struct has been read.
 */
public final class StructReader {
  private final MsgpackReader in;
  private final StructSchema schema;
  private final boolean positional;
  private final int count;
  private int read;
  private String field = "";

  StructReader(MsgpackReader in, StructSchema schema, boolean positional, int count) {
    this.in = in;
    this.schema = schema;
    this.positional = positional;
    this.count = count;
  }

  /** Moves to the next known field. Returns false at the end of the struct. */
  public boolean next() {
    while (read < count) {
      int index = read++;
      String known = positional ? schema.name(index) : in.fieldName(schema);
      if (known != null) {
        field = known;
        return true;
      }
      in.skip();
    }
    return false;
  }

  /** Returns the {@link StructSchema} field whose value the caller must read next. */
  public String field() {
    return field;
  }
}
