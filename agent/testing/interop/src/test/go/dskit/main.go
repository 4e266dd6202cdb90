// Runs a member of a cluster of Grafana's dskit until the process is killed. It puts an ACTIVE instance with its name into the
// ring "ring":
//
//	dskit NAME ADDRESS OTHER INSTANCE-ADDRESS
package main

import (
	"context"
	"log"
	"os"
	"time"

	kitlog "github.com/go-kit/log"
	"github.com/grafana/dskit/dns"
	"github.com/grafana/dskit/flagext"
	"github.com/grafana/dskit/kv/codec"
	"github.com/grafana/dskit/kv/memberlist"
	"github.com/grafana/dskit/ring"
	"github.com/grafana/dskit/services"
	"github.com/prometheus/client_golang/prometheus"
)

func main() {
	name, address, other, instance := os.Args[1], os.Args[2], os.Args[3], os.Args[4]
	var config memberlist.KVConfig
	flagext.DefaultValues(&config)
	config.NodeName, config.RandomizeNodeName = name, false
	config.AdvertiseAddr, config.TCPTransport.BindAddrs = address, []string{address}
	config.JoinMembers = []string{other}
	config.Codecs = []codec.Codec{ring.GetCodec()}
	logger, metrics := kitlog.NewLogfmtLogger(os.Stderr), prometheus.NewRegistry()
	resolver := dns.NewProvider(dns.GolangResolverType, 0, logger, metrics)
	ctx := context.Background()
	store := memberlist.NewKV(config, logger, resolver, metrics)
	check(services.StartAndAwaitRunning(ctx, store))
	check(store.CAS(ctx, "ring", ring.GetCodec(), func(in any) (any, bool, error) {
		instances, now := ring.GetOrCreateRingDesc(in), time.Now()
		instances.AddIngester(name, instance+":9095", "", nil, ring.ACTIVE, now, false, now, nil)
		return instances, true, nil
	}))
	select {}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
