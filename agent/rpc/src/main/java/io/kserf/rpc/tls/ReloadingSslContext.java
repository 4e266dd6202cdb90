package io.kserf.rpc.tls;

import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** A context that delegates each new connection to the current context of a {@link TlsServer}. */
final class ReloadingSslContext extends SSLContext {
  ReloadingSslContext(TlsServer server) {
    super(new Spi(server), server.currentContext().getProvider(), "TLS");
  }

  private static final class Spi extends SSLContextSpi {
    private final TlsServer server;

    Spi(TlsServer server) {
      this.server = server;
    }

    @Override
    protected void engineInit(
        KeyManager @Nullable [] keys,
        TrustManager @Nullable [] trust,
        @Nullable SecureRandom random) {
      throw new IllegalStateException("this context has its certificates already");
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      return server.currentContext().createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      return server.currentContext().createSSLEngine(host, port);
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
      return server.restrict(server.currentContext().getDefaultSSLParameters());
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return server.currentContext().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      return server.currentContext().getServerSocketFactory();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      return server.currentContext().getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      return server.currentContext().getClientSessionContext();
    }
  }
}
