package io.kserf.daemon.log;

/** A syslog facility, with the name and code from RFC 3164. */
public enum Facility {
  KERN(0),
  USER(1),
  MAIL(2),
  DAEMON(3),
  AUTH(4),
  SYSLOG(5),
  LPR(6),
  NEWS(7),
  UUCP(8),
  CRON(9),
  AUTHPRIV(10),
  FTP(11),
  LOCAL0(16),
  LOCAL1(17),
  LOCAL2(18),
  LOCAL3(19),
  LOCAL4(20),
  LOCAL5(21),
  LOCAL6(22),
  LOCAL7(23);

  private static final int SEVERITY_BITS = 3;

  private final int code;

  Facility(int code) {
    this.code = code;
  }

  /** The facility's bits in a syslog priority. */
  int bits() {
    return code << SEVERITY_BITS;
  }
}
