package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;

/** The ports that an agent opens on its node. */
@ValidationRule(
    value = "self.gossip != self.rpc && self.gossip != self.http && self.rpc != self.http",
    message =
        "ports.gossip, ports.rpc and ports.http must differ: the agent opens all three on the"
            + " node's address")
@ValidationRule(
    value = "!(self.resetConnections in [self.gossip, self.rpc, self.http])",
    message = "ports.resetConnections must differ from the agent's ports")
@ValidationRule(
    value = "!(self.reloader in [self.gossip, self.rpc, self.http, self.resetConnections])",
    message = "ports.reloader must differ from the other ports")
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record Ports(
    @JsonPropertyDescription(
            "The gossip port (UDP and TCP). Every node and every machine that joins from"
                + " outside must reach it. Default: 9747.")
        @Default("9747")
        @Min(1)
        @Max(65535)
        int gossip,
    @JsonPropertyDescription(
            "The RPC port (TCP). The operator and the kserf command line connect to it with a"
                + " token. Default: 7373.")
        @Default("7373")
        @Min(1)
        @Max(65535)
        int rpc,
    @JsonPropertyDescription(
            "The HTTP port for the agent's health checks (/q/health) and metrics (/metrics)."
                + " Default: 9746.")
        @Default("9746")
        @Min(1)
        @Max(65535)
        int http,
    @JsonPropertyDescription(
            "The TCP port on which the pods that reset connections listen for the operator. They run only while a SerfHealingPolicy enables traffic.resetConnections. Default: 9748.")
        @Default("9748")
        @Min(1024)
        @Max(65535)
        int resetConnections,
    @JsonPropertyDescription(
            "The TCP port on which the reloader listens for the operator, if it is enabled. Default: 9749.")
        @Default("9749")
        @Min(1024)
        @Max(65535)
        int reloader) {

  /** The default ports. Gossip avoids Serf's port 7946, because MetalLB and Docker Swarm use it. */
  public static final Ports DEFAULT = new Ports(9747, 7373, 9746, 9748, 9749);

  public Ports {
    gossip = gossip == 0 ? 9747 : gossip;
    rpc = rpc == 0 ? 7373 : rpc;
    http = http == 0 ? 9746 : http;
    resetConnections = resetConnections == 0 ? 9748 : resetConnections;
    reloader = reloader == 0 ? 9749 : reloader;
  }
}
