package io.kserf.operator.healing.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.binaries.Patience;
import io.kserf.healing.actions.fence.PowerResult;
import io.kserf.operator.cluster.certificates.OperatorTestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test is a behaviour that has been reported of real BMCs, or a mistake in a Secret. */
class RedfishExecutorTest {
  private static final String UUID = "01020304-0506-0708-090a-0b0c0d0e0f10";

  private final RedfishExecutor executor =
      new RedfishExecutor(Patience.DEADLINE, Patience.DEADLINE);
  private StubBmc bmc;
  private Map<String, String> secret;
  private PowerResult result;

  @BeforeEach
  void start() throws IOException {
    use("localhost");
  }

  private void use(String certificateName) throws IOException {
    Optional.ofNullable(bmc).ifPresent(StubBmc::close);
    bmc = new StubBmc(certificateName);
    bmc.uuids.put("1", UUID);
    secret = bmc.secret();
  }

  @AfterEach
  void stop() {
    bmc.close();
  }

  /** Returns the kind of the outcome and its text. */
  private String run(PowerAction action, String uuid, boolean mayAct) {
    var node =
        new NodeBuilder()
            .withNewMetadata()
            .withUid("n1")
            .endMetadata()
            .withNewStatus()
            .withNewNodeInfo()
            .withSystemUUID(uuid)
            .endNodeInfo()
            .endStatus()
            .build();
    var stored = new SecretBuilder().withNewMetadata().withName("bmc-n1").endMetadata();
    secret.forEach(
        (key, value) ->
            stored.addToData(
                key, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8))));
    result =
        executor.execute(
            new Fence.Redfish(new Fence.NodeSecretRef("bmc")),
            action,
            node,
            stored.build(),
            () -> mayAct);
    var text = result.kind() + ": " + result.message();
    assertThat(text).doesNotContain(StubBmc.PASSWORD, "Basic", "wrong-horse");
    return text;
  }

  /** Returns the state after the request, or the result of a request that was not sent. */
  private String turnOff() {
    var text = run(PowerAction.TURN_OFF, UUID, true);
    return result.isSent() ? read() : text;
  }

  private String read() {
    return run(PowerAction.READ, UUID, true);
  }

  @Test
  void aMachineIsTurnedOffAndOnAgain() {
    assertThat(turnOff()).startsWith("OFF");
    run(PowerAction.TURN_ON, UUID, true);
    assertThat(read()).startsWith("ON");
    assertThat(bmc.resets).containsExactly("1 ForceOff", "1 On");
  }

  @Test
  void aMachineThatIsAlreadyOffGetsNoRequest() {
    bmc.power.put("1", "Off");
    assertThat(turnOff()).startsWith("OFF");
    assertThat(bmc.resets).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 409, 500})
  void theStateIsReadAfterAnyError(int status) {
    bmc.resetStatuses.add(status);
    assertThat(turnOff()).startsWith("OFF");
  }

  /** Such a BMC refuses requests for a while after a change, lags behind, or is broken. */
  @ParameterizedTest
  @ValueSource(ints = {204, 409})
  void aMachineThatStaysOnIsNoSuccessAndGetsTheRequestAgain(int status) {
    bmc.obeys = false;
    bmc.resetStatuses.add(status);
    assertThat(turnOff()).startsWith("ON");

    bmc.obeys = true;
    assertThat(turnOff()).startsWith("OFF");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{'PowerState': 'PoweringOff'}", "{'PowerState': null}", "{}", "", "<html>"})
  void onlyOffIsOff(String body) {
    bmc.bodiesAfterReset.addAll(List.of("{'UUID': '%s'}".formatted(UUID), body));
    assertThat(turnOff()).startsWith("SILENT");
    assertThat(turnOff()).startsWith("OFF");
  }

  @ParameterizedTest
  @ValueSource(strings = {UUID, "04030201-0605-0807-090A-0B0C0D0E0F10"})
  void oneOfSeveralSystemsIsChosenByItsUuidInEitherByteOrder(String reported) {
    bmc.uuids.putAll(Map.of("1", "1" + UUID.substring(1), "2", reported, "3", ""));
    assertThat(turnOff()).startsWith("OFF");
    assertThat(bmc.resets).containsExactly("2 ForceOff");
  }

  @Test
  void aSystemIsNeverGuessed() {
    var zeros = "00000000-0000-0000-0000-000000000000";
    for (var uuids :
        List.of(List.of("1" + UUID.substring(1), UUID), List.of("", ""), List.of(zeros, zeros))) {
      bmc.uuids.put("1", uuids.getFirst());
      bmc.power.put("1", "Off");
      assertThat(run(PowerAction.TURN_OFF, uuids.getLast(), true))
          .startsWith("REFUSED: 0 of the 1 systems")
          .endsWith("set its key system to one of: 1");
    }
    bmc.uuids.putAll(Map.of("1", UUID, "2", UUID));
    assertThat(turnOff()).startsWith("REFUSED: 2 of the 2 systems");
    assertThat(bmc.resets).isEmpty();
  }

  @Test
  void aSystemWithoutAUuidCanBeNamed() {
    bmc.uuids.putAll(Map.of("1", "", "11", ""));
    secret.put("system", "1\n");
    assertThat(turnOff()).startsWith("OFF");
    assertThat(bmc.resets).containsExactly("1 ForceOff");
  }

  @Test
  void aNamedSystemWithAnotherUuidIsRefusedUnlessTheSecretHasThatUuid() {
    var other = "1" + UUID.substring(1);
    bmc.uuids.put("1", other);
    secret.put("system", "1");
    assertThat(turnOff()).startsWith("REFUSED").contains(other, UUID);
    assertThat(bmc.resets).isEmpty();

    secret.put("uuid", other);
    assertThat(turnOff()).startsWith("OFF");
  }

  @Test
  void anEmptyResponseDuringTheSearchIsRetried() {
    bmc.bodiesAfterReset.add("");

    assertThat(turnOff()).startsWith("SILENT");
    assertThat(turnOff()).startsWith("OFF");
  }

  @Test
  void anAttemptSendsAWrongPasswordOnlyOnce() {
    secret.put("password", "wrong-horse");
    assertThat(turnOff()).startsWith("REFUSED").contains("refuses the user of Secret bmc-n1");
    assertThat(bmc.requests).as("the service root needs no password").hasValue(2);
  }

  @Test
  void aCertificateForAnotherNameIsAcceptedOnlyIfItIsPinned() throws IOException {
    use("idrac-7X2K9");
    assertThat(turnOff()).startsWith("REFUSED").contains("not trusted: pin it as tls.crt");
    secret.put("tls.crt", new OperatorTestAuthority().certificate());
    assertThat(turnOff()).startsWith("REFUSED").contains("not trusted");
    assertThat(bmc.requests).hasValue(0);

    secret.put("tls.crt", bmc.certificate());
    assertThat(turnOff()).startsWith("OFF");
  }

  @Test
  void aBmcWithOldTlsIsReportedWithTheAlternative() throws IOException {
    try (var old = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(
          new FutureTask<>(
              () -> {
                while (true) {
                  try (var client = old.accept()) {
                    // The alert protocol_version, with which a server that has only TLS 1.1
                    // responds.
                    client.getOutputStream().write(new byte[] {21, 3, 2, 0, 2, 2, 70});
                    client.getInputStream().readAllBytes();
                  }
                }
              }));
      secret.put("url", "https://localhost:" + old.getLocalPort());
      assertThat(turnOff()).startsWith("SILENT").contains("TLS 1.1", "agent method");
    }
  }

  @Test
  void aSilentBmcIsNoProof() {
    bmc.close();
    assertThat(turnOff()).startsWith("SILENT").contains("no proof");
  }

  @Test
  void credentialsAreNotSentToAnotherServer() {
    bmc.resetServer = "https://localhost:1";
    assertThat(turnOff()).startsWith("REFUSED").contains("another server");
  }

  @ParameterizedTest
  @CsvSource({
    "url,http://bmc,https://HOST",
    "url,https://admin:wrong-horse@bmc,https://HOST",
    "password,'',has no key password",
    "ca.crt,x,not a PEM certificate"
  })
  void aMistakeInTheSecretIsNamed(String key, String value, String message) {
    secret.put(key, value);
    assertThat(turnOff()).startsWith("REFUSED").contains("Secret bmc-n1", message);
  }

  @Test
  void noRequestIsSentOnOutdatedEvidence() {
    assertThat(run(PowerAction.TURN_OFF, UUID, false)).startsWith("WITHHELD");
    assertThat(bmc.resets).isEmpty();
  }

  @Test
  void aNewPasswordKeepsTheSecretVerifiedAndAnotherSystemDoesNot() {
    read();
    var verified = result.secret();
    secret.put("password", StubBmc.PASSWORD + "\n");
    read();
    assertThat(result.secret()).isEqualTo(verified);

    secret.put("system", "1");
    assertThat(read()).startsWith("ON");
    assertThat(result.secret()).isNotEqualTo(verified);
    assertThat(bmc.resets).isEmpty();
  }
}
