package io.kserf.graalvm;

import com.oracle.svm.core.annotate.Alias;
import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.CipherSuiteFilter;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextOption;
import io.netty.handler.ssl.SslProvider;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;

/**
 * Lets Quarkus 3.33.2 build a native executable with Netty 4.1.141. Quarkus replaces the method
 * that creates a TLS client context, to leave out OpenSSL. Netty now calls a new overload instead,
 * and this class forwards it to the replaced method. Delete this class with Quarkus 3.33.5 or
 * newer.
 */
@TargetClass(SslContext.class)
final class SslContextSubstitution {
  private SslContextSubstitution() {}

  /** The parameter startTls is dropped, because Kserf and Vert.x never set it. */
  @Substitute
  static SslContext newClientContextInternal(
      SslProvider provider,
      Provider securityProvider,
      X509Certificate[] trusted,
      TrustManagerFactory trustManagers,
      X509Certificate[] chain,
      PrivateKey key,
      String keyPassword,
      KeyManagerFactory keyManagers,
      Iterable<String> ciphers,
      CipherSuiteFilter cipherFilter,
      ApplicationProtocolConfig applicationProtocols,
      String[] protocols,
      long sessionCacheSize,
      long sessionTimeout,
      boolean startTls,
      boolean enableOcsp,
      SecureRandom random,
      String keyStoreType,
      String endpointIdentification,
      Map.Entry<SslContextOption<?>, Object>[] options)
      throws SSLException {
    return newClientContextInternal(
        provider,
        securityProvider,
        trusted,
        trustManagers,
        chain,
        key,
        keyPassword,
        keyManagers,
        ciphers,
        cipherFilter,
        applicationProtocols,
        protocols,
        sessionCacheSize,
        sessionTimeout,
        enableOcsp,
        random,
        keyStoreType,
        endpointIdentification,
        options);
  }

  @Alias
  static native SslContext newClientContextInternal(
      SslProvider provider,
      Provider securityProvider,
      X509Certificate[] trusted,
      TrustManagerFactory trustManagers,
      X509Certificate[] chain,
      PrivateKey key,
      String keyPassword,
      KeyManagerFactory keyManagers,
      Iterable<String> ciphers,
      CipherSuiteFilter cipherFilter,
      ApplicationProtocolConfig applicationProtocols,
      String[] protocols,
      long sessionCacheSize,
      long sessionTimeout,
      boolean enableOcsp,
      SecureRandom random,
      String keyStoreType,
      String endpointIdentification,
      Map.Entry<SslContextOption<?>, Object>[] options)
      throws SSLException;
}
