package io.kserf.reloader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.binaries.Patience;
import io.kserf.rpc.protocol.ReloadRpc;
import io.kserf.rpc.protocol.ReloadRpc.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The processes and signals are real. Only the control groups are made up, because creating them
 * needs root.
 */
@EnabledOnOs(OS.LINUX)
class ContainerProcessesTest {
  private static final Target TARGET =
      new Target("12-34", List.of(), List.of(new ReloadRpc.Container("web", "abc", 1)));
  private static final String GROUP = "/kubepods/besteffort/pod12-34/abc";
  private static final int TRAPPED = 42;

  private final List<Process> started = new ArrayList<>();
  private ContainerProcesses processes;
  @TempDir Path proc;

  @BeforeEach
  void open() {
    processes = new ContainerProcesses(proc);
  }

  @AfterEach
  void stop() {
    started.forEach(Process::destroyForcibly);
  }

  private Process start(String group) throws IOException {
    return start(group, "trap 'exit %d' USR1; echo; read line".formatted(TRAPPED));
  }

  private Process start(String group, String script) throws IOException {
    var process = new ProcessBuilder("sh", "-c", script).start();
    started.add(process);
    assertThat(process.inputReader().readLine()).isEmpty();
    list(process.pid(), group);
    return process;
  }

  private void list(long pid, String group) throws IOException {
    var directory = Files.createDirectory(proc.resolve(Long.toString(pid)));
    for (var name : List.of("stat", "task")) {
      Files.createSymbolicLink(directory.resolve(name), Path.of("/proc/" + pid, name));
    }
    Files.writeString(directory.resolve("cgroup"), "0::" + group + "\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        GROUP,
        "/../../pod12-34/abc",
        "/kubepods.slice/kubepods-pod12_34.slice/cri-containerd-abc.scope",
        "/kubepods.slice/kubepods-burstable-pod12_34.slice/crio-abc.scope/container",
        "/system.slice/containerd.service/kubepods-pod12_34.slice:cri-containerd:abc"
      })
  void theContainersProcessGetsTheSignal(String group) throws IOException {
    var server = start(group);
    var found = processes.find(TARGET, "sh");

    processes.signal(TARGET, found, "SIGUSR1");

    assertThat(server.onExit()).succeedsWithin(Patience.DEADLINE);
    assertThat(server.exitValue()).isEqualTo(TRAPPED);
    assertThat(processes.isAlive(found)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/kubepods/pod56-78/abc",
        "/kubepods/pod12-34/abcd",
        "/kubepods-pod12_34.slice/crio-conmon-abc.scope"
      })
  void aProcessOutsideTheContainerIsNotFound(String group) throws IOException {
    start(group);

    assertThatThrownBy(() -> processes.find(TARGET, "")).hasMessageContaining("no process");
  }

  @Test
  void theMasterIsChosenAndNotItsWorker() throws IOException {
    var master = start(GROUP, "sh -c 'echo; read line'; exit");
    list(master.children().findAny().orElseThrow().pid(), GROUP);

    assertThat(processes.find(TARGET, "sh").pid()).isEqualTo(master.pid());
    assertThatThrownBy(() -> processes.find(TARGET, "nginx")).hasMessageContaining("no process");
  }

  @Test
  void aProcessIdThatNowBelongsToAnotherPodGetsNoSignal() throws IOException {
    start(GROUP);
    var found = processes.find(TARGET, "");
    Files.writeString(proc.resolve(found.pid() + "/cgroup"), "0::/kubepods/pod56-78/def");

    assertThatThrownBy(() -> processes.signal(TARGET, found, "SIGUSR1"))
        .hasMessageContaining("has exited");
  }

  @Test
  void aProcessThatDoesNotHandleTheSignalIsSpared() throws IOException {
    start(GROUP, "echo; read line");

    assertThatThrownBy(() -> processes.signal(TARGET, processes.find(TARGET, ""), "SIGUSR2"))
        .hasMessageContaining("does not handle SIGUSR2");
  }
}
