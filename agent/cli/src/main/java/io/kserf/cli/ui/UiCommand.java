package io.kserf.cli.ui;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.kubectl.Kubectl;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.rpc.RpcOptions;
import java.util.List;

/** {@code kserf ui}: see {@link WebPage}. */
public final class UiCommand implements Command {
  private String listen = "127.0.0.1:0";
  private String serfCluster = "";

  @Override
  public String synopsis() {
    return "Shows the cluster on a web page";
  }

  @Override
  public Help help() {
    return new Help(
        "ui [options]",
        """
        Serves a web page that shows the members of the cluster, how far they are from each other, and
        events as they come. Opens it in the browser if there is a display. Nothing can be changed
        there. Ends when it is interrupted.
        """,
        """
        -listen=127.0.0.1:0       Address of the page; port 0 takes a free one. All users of this
                                  machine can read it. On other addresses than loopback it needs
                                  a password: the key of -rpc-auth, with any user name.
        -serfcluster=NAMESPACE/NAME
                                  Also shows what the operator knows of this SerfCluster, such
                                  as healing. Needs kubectl. 'kubectl kserf ui' does the same,
                                  and connects to the agents through the API server.
        """
            + AgentFlags.HELP,
        List.of("kserf ui", "kserf ui -listen=127.0.0.1:8080 -rpc-addr=10.0.0.1:7373"),
        "0 if it was interrupted, 1 if the agent could not be reached");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return agent
        .flags()
        .value("listen", value -> listen = value)
        .value("serfcluster", value -> serfCluster = value);
  }

  @Override
  public int run(List<String> words, CommandConsole console) {
    var agent = new AgentFlags(console.environment());
    flags(agent).parse(words);
    RpcOptions options = agent.options(WebPage.CALL_TIMEOUT);
    var page = new WebPage(listen, options.authKey(), console);
    if (serfCluster.isEmpty()) {
      return page.show(options);
    }
    String[] path = serfCluster.split("/", -1);
    if (path.length != 2) {
      throw new CommandException("-serfcluster '" + serfCluster + "' is not NAMESPACE/NAME");
    }
    return page.show(options, path[0], path[1]);
  }

  /** As {@link WebPage#show(Kubectl, String, String)}. */
  public int runOnKubernetes(
      List<String> words, Kubectl kubectl, String cluster, String node, CommandConsole console) {
    var agent = new AgentFlags(console.environment());
    flags(agent).parse(words);
    String token = agent.options(WebPage.CALL_TIMEOUT).authKey();
    return new WebPage(listen, token, console).show(kubectl, cluster, node);
  }
}
