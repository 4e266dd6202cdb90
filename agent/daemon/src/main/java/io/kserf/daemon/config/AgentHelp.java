package io.kserf.daemon.config;

import io.kserf.daemon.flags.Help;
import java.util.List;

/** The help of {@code kserf agent}. */
public final class AgentHelp {
  public static final Help HELP =
      new Help(
          "agent [options]",
          """
          Runs an agent until it is stopped: a member of a cluster, which takes commands by RPC. It
          takes the options and configuration files of serf agent, and some more.

          Signals: INT leaves the cluster and stops, TERM stops at once (unless leave_on_terminate is
          set), HUP reads the configuration again, USR1 writes the metrics of the last minute to
          standard error.
          """,
          """
          -advertise=host:port      Address that other members reach this one at
          -bind=0.0.0.0:7946        Address to listen on for gossip
          -broadcast-timeout=5s     How long to wait until a message has spread
          -cidr-allowed=NETWORK     Listen to this network only; may be repeated
          -config-dir=DIR           Directory of JSON files to read, sorted by name
          -config-file=FILE         JSON file to read; may be repeated
          -disable-compression      Send messages uncompressed
          -disable-rejoin-forever   Do not look for lost seeds and members for ever
          -discover=NAME            Find agents with this flag on the network by multicast DNS
          -enable-scripts           Run scripts inside Kubernetes, too; elsewhere they always are
          -encrypt=KEY              Key for gossip, base64 of 16, 24 or 32 bytes
          -event-handler=SCRIPT     Script to run for events, [FILTER=]SCRIPT; may be repeated
          -failure-timeout=TIME     How long a member may be silent before it fails; 5s for lan
          -gossip-extra-bytes=262144
                                    Bytes a second for gossip that Serf would not send
          -handler=JSON             Event handler of any kind, such as
                                    {"on": "user:deploy", "exec": ["/opt/deploy", "-v"]} or
                                    {"on": "member-failed", "http": "https://host/hook"}; may be
                                    repeated
          -handler-timeout=0s       How long a handler may run; 0 for 10s over HTTP, else no limit
          -http-addr=host:port      Serve health at /q/health and metrics at /metrics
          -iface=NAME               Network interface to bind
          -join=ADDRESS             Member to join at start, or fail; may be repeated
          -keyring-file=FILE        JSON list of keys, the first is primary
          -label=NAME               Label of the cluster: members drop gossip with another one
          -log-format=text          text or json; json by default inside Kubernetes
          -log-level=info           TRACE, DEBUG, INFO, WARN or ERR
          -mdns-disable-ipv4        Do not ask by IPv4 for -discover
          -mdns-disable-ipv6        Do not ask by IPv6 for -discover
          -mdns-iface=NAME          Network interface for -discover
          -node=NAME                Name in the cluster, by default the host's
          -packet-size=BYTES        Largest gossip packet, 1100 to 1400, for paths with a small MTU
          -profile=lan              Timing: lan, wan, local or fast
          -protocol=5               Serf's protocol version, 2 to 5
          -rejoin                   Find the cluster again by the snapshot after a leave, too
          -replay                   Deliver user events from before the join
          -retry-interval=30s       Time between attempts of -retry-join
          -retry-join=ADDRESS       Member to join in the background; may be repeated
          -retry-max=0              Retries of -retry-join, 0 for no limit
          -role=NAME                Deprecated: same as -tag role=NAME
          -rpc-addr=127.0.0.1:7373  Address to serve RPC on, or none for no TCP port
          -rpc-socket=PATH          Unix socket to serve RPC on, for this user and root only
          -rpc-tls-cert=FILE        Certificate (PEM) with which the RPC port speaks TLS
          -rpc-tls-client-ca=FILE   Demand certificates that lead to these from RPC clients
          -rpc-tls-key=FILE         Key to -rpc-tls-cert
          -serf-pacing              Gossip at Serf's ticks only, and a packet at each
          -snapshot=FILE            File by which a restarted agent finds its cluster again
          -spectate=HOST[:PORT]     Run event handlers for the cluster of this member, without joining
                                    it; may be repeated
          -strict-sources           Take gossip only from addresses of members
          -syslog                   Log to the machine's syslog as well
          -tag key=value            Tag of this member; may be repeated
          -tags-file=FILE           JSON file in which tags are kept
          """,
          List.of(
              "kserf agent -node web1 -bind 10.0.0.1 -tag role=web",
              "kserf agent -retry-join seed.example.org -keyring-file /etc/serf/keyring.json"
                  + " -snapshot /var/lib/serf/snapshot",
              "kserf agent -config-dir /etc/serf"),
          "0 if it has left the cluster, 1 if it could not start or had to stop without that");

  /** As it is printed. */
  public static final String TEXT = HELP.text() + "\n";

  private AgentHelp() {}
}
