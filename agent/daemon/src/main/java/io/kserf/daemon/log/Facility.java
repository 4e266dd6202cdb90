package io.kserf.daemon.log;

/** What kind of program a line comes from, as syslog has it. Names and codes are RFC 3164's. */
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

  /** As libc adds it to a severity. */
  int bits() {
    return code << SEVERITY_BITS;
  }
}
