package io.kserf.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.UnsupportedAddressTypeException;
import org.junit.jupiter.api.Test;

class SocketErrorTest {
  private static void assertError(Throwable failure, SocketError error, String text) {
    assertThat(SocketError.of(failure)).isEqualTo(error);
    assertThat(SocketError.text(failure)).isEqualTo(text);
  }

  @Test
  void errorsHaveTheTextsThatGoPrints() {
    assertError(new PortUnreachableException(), SocketError.REFUSED, "connection refused");
    assertError(
        new SocketTimeoutException("Connect timed out"), SocketError.TIMED_OUT, "i/o timeout");
    assertError(
        new NoRouteToHostException("No route to host (Host unreachable)"),
        SocketError.NO_ROUTE_TO_HOST,
        "no route to host");
    assertError(new SocketException("Broken pipe"), SocketError.OTHER, "broken pipe");
  }

  @Test
  void theAddressThatNettyAddsIsLeftOut() {
    var annotated = new ConnectException("Connection refused: /10.0.0.1:7946");
    annotated.initCause(new ConnectException("Connection refused"));

    assertError(annotated, SocketError.REFUSED, "connection refused");
  }

  @Test
  void aTimeoutInTheKernelIsNotARefusal() {
    assertError(
        new ConnectException("Connection timed out"),
        SocketError.TIMED_OUT,
        "connection timed out");
  }

  @Test
  void aRefusalIsRecognizedInAnyLanguage() {
    assertThat(SocketError.of(new ConnectException("Verbindungsaufbau abgelehnt")))
        .isEqualTo(SocketError.REFUSED);
  }

  @Test
  void aHostWithoutIpv6CannotAssignSuchAnAddress() {
    String text = "cannot assign requested address";

    assertError(new UnsupportedAddressTypeException(), SocketError.ADDRESS_NOT_AVAILABLE, text);
    assertError(
        new SocketException("IPv6 protocol family unavailable"),
        SocketError.ADDRESS_NOT_AVAILABLE,
        text);
  }
}
