// A dskit node for the interop tests, as used by Loki, Mimir, Tempo and Cortex. Runs dskit's
// memberlist client over its TCP transport and keeps an instance alive in the hash ring.
// Writes a "started" event to standard output and leaves when standard input is closed.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/go-kit/log"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/grafana/dskit/kv/codec"
	"github.com/grafana/dskit/kv/memberlist"
	"github.com/grafana/dskit/ring"
	"github.com/grafana/dskit/services"
)

// heartbeatPeriod is the default of dskit's lifecycler.
const heartbeatPeriod = 5 * time.Second

// staticResolver is a dskit DNS provider that returns the given addresses unchanged.
type staticResolver struct{ addresses []string }

func (a *staticResolver) Resolve(_ context.Context, addresses []string) error {
	a.addresses = addresses
	return nil
}
func (a *staticResolver) Addresses() []string { return a.addresses }

func fail(err error) {
	fmt.Fprintln(os.Stderr, err)
	os.Exit(1)
}

// sendHeartbeats renews the instance's timestamp in the ring, as dskit's lifecycler does.
func sendHeartbeats(ctx context.Context, client *memberlist.Client, key, name string) {
	for range time.Tick(heartbeatPeriod) {
		err := client.CAS(ctx, key, func(in interface{}) (interface{}, bool, error) {
			desc := ring.GetOrCreateRingDesc(in)
			instance, found := desc.Ingesters[name]
			if !found {
				return nil, false, nil
			}
			instance.Timestamp = time.Now().Unix()
			desc.Ingesters[name] = instance
			return desc, true, nil
		})
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
		}
	}
}

func main() {
	var config memberlist.KVConfig
	// Registers dskit's standard flags, such as -memberlist.bind-addr.
	config.RegisterFlags(flag.CommandLine)
	key := flag.String("ring", "collectors/ring", "key of the ring")
	state := flag.String("state", "ACTIVE", "ACTIVE, LEAVING, PENDING, JOINING or LEFT")
	zone := flag.String("zone", "", "availability zone")
	flag.Parse()
	config.Codecs = []codec.Codec{ring.GetCodec()}

	ctx := context.Background()
	store := memberlist.NewKV(config, log.NewLogfmtLogger(os.Stderr), &staticResolver{},
		prometheus.NewRegistry())
	if err := services.StartAndAwaitRunning(ctx, store); err != nil {
		fail(err)
	}
	client, err := memberlist.NewClient(store, ring.GetCodec())
	if err != nil {
		fail(err)
	}
	address := fmt.Sprintf("%s:%d", config.TCPTransport.BindAddrs[0], config.TCPTransport.BindPort)
	err = client.CAS(ctx, *key, func(in interface{}) (interface{}, bool, error) {
		desc := ring.GetOrCreateRingDesc(in)
		tokens := ring.NewRandomTokenGenerator().GenerateTokens(128, desc.GetTokens())
		desc.AddIngester(config.NodeName, address, *zone, tokens,
			ring.InstanceState(ring.InstanceState_value[*state]), time.Now(), false, time.Time{}, nil)
		return desc, true, nil
	})
	if err != nil {
		fail(err)
	}
	go sendHeartbeats(ctx, client, *key, config.NodeName)
	json.NewEncoder(os.Stdout).Encode(map[string]string{
		"event": "started", "node": config.NodeName, "address": address})
	io.Copy(io.Discard, os.Stdin)
	services.StopAndAwaitTerminated(ctx, store)
}
