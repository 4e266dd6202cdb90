package io.kserf.node.loop;

import io.netty.util.internal.PlatformDependent;

/**
 * Prevents the warnings that the JVM prints when Netty 4.1 uses {@code sun.misc.Unsafe}. A member
 * does not need it: UDP packets bypass Netty's buffers, and TCP traffic is light.
 */
final class UnsafeWarning {
  private static final String NO_UNSAFE = "io.netty.noUnsafe";

  /** Belongs to netty-codec, which every protocol on Netty needs but this library does not. */
  private static final String CODEC = "io/netty/handler/codec/ByteToMessageDecoder.class";

  /** GraalVM sets this property in native executables. */
  private static final String NATIVE_IMAGE = "org.graalvm.nativeimage.imagecode";

  private UnsafeWarning() {}

  /**
   * Initializes Netty without {@code Unsafe}. The setting applies to all users of Netty in the JVM,
   * so this does nothing if the application uses Netty itself or has chosen a setting.
   *
   * <p>A native executable prints no such warnings, and its Netty must keep the setting of the
   * build: parts of Netty are initialized then, and its buffers fail if the other parts disagree.
   */
  static synchronized void avoid() {
    if (System.getProperty(NATIVE_IMAGE) == null
        && System.getProperty(NO_UNSAFE) == null
        && System.getProperty("sun.misc.unsafe.memory.access") == null
        && PlatformDependent.class.getClassLoader().getResource(CODEC) == null) {
      System.setProperty(NO_UNSAFE, "true");
      var _ = PlatformDependent.hasUnsafe(); // Netty reads the property once, here.
      System.clearProperty(NO_UNSAFE);
    }
  }
}
