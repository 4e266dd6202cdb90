package io.kserf.daemon.config;

import io.kserf.daemon.flags.Help;
import java.util.List;

/** The help text of {@code kserf agent}. */
public final class AgentHelp {
  public static final Help HELP =
      new Help(
          "agent [options]",
          """
          Runs an agent, which is a cluster member that accepts commands over RPC. It supports the
          options and configuration files of serf agent, and adds some of its own.

          Signals: INT leaves the cluster and stops the agent. TERM stops it immediately, unless
          leave_on_terminate is set. HUP reloads the configuration. USR1 writes the metrics of the
          last minute to standard error.
          """,
          """
          -advertise=host:port      Address that other members use to reach this one
          -bind=0.0.0.0:7946        Address to listen on for gossip
          -broadcast-timeout=5s     How long to wait for a message to propagate
          -cidr-allowed=NETWORK     Accept gossip only from this network; may be repeated
          -config-dir=DIR           Directory of JSON files to read, sorted by name
          -config-file=FILE         JSON file to read; may be repeated
          -disable-compression      Send messages uncompressed
          -disable-rejoin-forever   Do not retry lost seeds and members indefinitely
          -discover=NAME            Find agents with the same NAME by multicast DNS
          -enable-scripts           Allow scripts in Kubernetes; always allowed elsewhere
          -encrypt=KEY              Gossip encryption key: 16, 24 or 32 bytes in base64
          -event-handler=SCRIPT     Script to run for events, [FILTER=]SCRIPT; may be repeated
          -failure-timeout=TIME     How long a member may be silent before it fails; 5s for lan
          -gossip-extra-bytes=262144
                                    Bytes per second of gossip beyond what Serf would send
          -handler=JSON             Event handler of any kind, such as
                                    {"on": "user:deploy", "exec": ["/opt/deploy", "-v"]} or
                                    {"on": "member-failed", "http": "https://host/hook"}; may be
                                    repeated
          -handler-timeout=0s       How long a handler may run; 0 is no limit, or 10s for HTTP
          -http-addr=host:port      Serve health at /q/health and metrics at /metrics
          -iface=NAME               Network interface to bind
          -join=ADDRESS             Member to join at startup; exit on failure; may be repeated
          -keyring-file=FILE        JSON list of keys; the first is the primary key
          -label=NAME               Cluster label; gossip with a different label is dropped
          -log-format=text          text or json; json by default inside Kubernetes
          -log-level=info           TRACE, DEBUG, INFO, WARN or ERR
          -mdns-disable-ipv4        Do not query over IPv4 for -discover
          -mdns-disable-ipv6        Do not query over IPv6 for -discover
          -mdns-iface=NAME          Network interface for -discover
          -node=NAME                Member name; defaults to the host name
          -packet-size=BYTES        Largest gossip packet, 1100 to 1400, for paths with a small MTU
          -profile=lan              Timing: lan, wan, local or fast
          -protocol=5               Serf's protocol version, 2 to 5
          -rejoin                   Rejoin from the snapshot even after leaving
          -replay                   Deliver user events from before the join
          -retry-interval=30s       Time between attempts of -retry-join
          -retry-join=ADDRESS       Member to join in the background; may be repeated
          -retry-max=0              Retries of -retry-join, 0 for no limit
          -role=NAME                Deprecated: same as -tag role=NAME
          -rpc-addr=127.0.0.1:7373  Address to serve RPC on, or none for no TCP port
          -rpc-socket=PATH          Unix socket to serve RPC on, for this user and root only
          -rpc-tls-cert=FILE        TLS certificate (PEM) for the RPC port
          -rpc-tls-client-ca=FILE   Require RPC client certificates signed by these CAs
          -rpc-tls-key=FILE         Private key for -rpc-tls-cert
          -serf-pacing              Send gossip only at Serf's fixed intervals
          -snapshot=FILE            State file that lets a restarted agent rejoin its cluster
          -spectate=HOST[:PORT]     Run event handlers for the cluster of this member, without joining
                                    it; may be repeated
          -strict-sources           Accept gossip only from the addresses of members
          -syslog                   Log to the machine's syslog as well
          -tag key=value            Tag of this member; may be repeated
          -tags-file=FILE           JSON file in which tags are kept
          """,
          List.of(
              "kserf agent -node web1 -bind 10.0.0.1 -tag role=web",
              "kserf agent -retry-join seed.example.org -keyring-file /etc/serf/keyring.json"
                  + " -snapshot /var/lib/serf/snapshot",
              "kserf agent -config-dir /etc/serf"),
          "0 after leaving the cluster, 1 if the agent could not start or stopped without leaving");

  /** The help text with a final newline. */
  public static final String TEXT = HELP.text() + "\n";

  private AgentHelp() {}
}
