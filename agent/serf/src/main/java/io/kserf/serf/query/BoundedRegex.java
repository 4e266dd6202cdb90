package io.kserf.serf.query;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/**
 * Compiles regular expressions that arrive from the network. As in Serf, the syntax is RE2, so the
 * search time is linear in the input. RE2/J does not limit the size of the compiled program, so
 * this class does: a short expression such as {@code ((a{1000}){1000}){1000}} would exhaust the
 * heap.
 */
public final class BoundedRegex {
  /** The maximum estimated size of the compiled program, in steps. Go allows several million. */
  static final int MAX_SIZE = 10_000;

  /** The maximum depth of nested groups. Go allows 1000. */
  static final int MAX_DEPTH = 100;

  /** The estimated size of a class such as {@code \pL}, which has many ranges. */
  private static final int UNICODE_CLASS_SIZE = 200;

  private final String text;
  private final long[] sizes = new long[MAX_DEPTH + 1];
  private int depth;
  private int position;
  private long lastSize;

  private BoundedRegex(String text) {
    this.text = text;
  }

  /**
   * Estimates the size of the compiled program. A search takes at most this many steps per
   * character.
   *
   * @throws PatternSyntaxException with Go's message if the expression is too large or nests too
   *     deeply
   */
  static long size(String expression) {
    var measured = new BoundedRegex(expression);
    measured.measure();
    return measured.sizes[0];
  }

  /**
   * @throws PatternSyntaxException with Go's message if the expression is malformed, is too large
   *     or nests too deeply
   */
  public static Pattern compile(String expression) {
    new BoundedRegex(expression).measure();
    return Pattern.compile(expression);
  }

  /** Parses only what affects the size. The library detects malformed expressions. */
  private void measure() {
    while (position < text.length()) {
      char c = text.charAt(position++);
      switch (c) {
        case '(' -> enter();
        case ')' -> leave();
        case '[' -> add(characterClass());
        case '\\' -> add(escape());
        case '{' -> repeat();
        default -> add(1);
      }
    }
  }

  private void enter() {
    if (depth == MAX_DEPTH) {
      throw new PatternSyntaxException("expression nests too deeply", text);
    }
    sizes[++depth] = 0;
  }

  private void leave() {
    if (depth > 0) {
      depth--;
      add(sizes[depth + 1] + 2);
    }
  }

  private void add(long size) {
    lastSize = size;
    sizes[depth] += size;
    if (sizes[depth] > MAX_SIZE) {
      throw new PatternSyntaxException("expression too large", text);
    }
  }

  /** Returns the size of a character class. The opening bracket has already been read. */
  private long characterClass() {
    long size = 1;
    if (isNext('^')) {
      position++;
    }
    boolean first = true;
    while (position < text.length() && (first || text.charAt(position) != ']')) {
      first = false;
      char c = text.charAt(position++);
      if (c == '\\') {
        size += escape() - 1;
      } else if (c == '[' && isNext(':')) {
        skipPast(":]");
      }
    }
    position++;
    return size;
  }

  /** Returns the size of an escape sequence. The backslash has already been read. */
  private long escape() {
    if (position >= text.length()) {
      return 1;
    }
    char c = text.charAt(position++);
    switch (c) {
      case 'Q' -> {
        int from = position;
        skipPast("\\E");
        return position - from;
      }
      case 'p', 'P' -> {
        if (isNext('{')) {
          skipPast("}");
        }
        return UNICODE_CLASS_SIZE;
      }
      case 'x' -> {
        if (isNext('{')) {
          skipPast("}");
        }
        return 1;
      }
      default -> {
        return 1;
      }
    }
  }

  private boolean isNext(char c) {
    return position < text.length() && text.charAt(position) == c;
  }

  private void skipPast(String end) {
    int found = text.indexOf(end, position);
    position = found < 0 ? text.length() : found + end.length();
  }

  /**
   * Reads a repetition after its opening brace: {@code n}, {@code n,} or {@code n,m}, followed by a
   * closing brace. If anything else follows, the opening brace is a literal.
   */
  private void repeat() {
    int from = position;
    int min = number();
    int max = min;
    if (isNext(',')) {
      position++;
      max = isNext('}') ? min + 1 : number();
    }
    if (min < 0 || max < 0 || !isNext('}')) {
      position = from;
      add(1);
      return;
    }
    position++;
    long once = lastSize;
    add(once * Math.max(max - 1, 0));
    lastSize = once * Math.max(max, 1);
  }

  /**
   * Reads a number. Returns -1 if there is none, or if it has more than four digits, which the
   * library rejects.
   */
  private int number() {
    int from = position;
    while (position < text.length()
        && text.charAt(position) >= '0'
        && text.charAt(position) <= '9') {
      position++;
    }
    return position == from || position - from > 4
        ? -1
        : Integer.parseInt(text, from, position, 10);
  }
}
