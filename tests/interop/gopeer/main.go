// A memberlist node for the interop tests. Reads commands from standard input and writes events to
// standard output as JSON lines. Built twice: with the distribution's memberlist 0.2.2 in GOPATH
// mode, and with the release in go.mod and the build tag "modern".
package main

import (
	"bufio"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"
	"unsafe"

	"github.com/hashicorp/memberlist"
)

const leaveTimeout = 5 * time.Second

var (
	out     = json.NewEncoder(os.Stdout)
	outLock sync.Mutex
)

type fields map[string]interface{}

func emit(event string, extra fields) {
	outLock.Lock()
	defer outLock.Unlock()
	line := fields{"event": event, "at": time.Now().UTC().Format(time.RFC3339Nano)}
	for k, v := range extra {
		line[k] = v
	}
	out.Encode(line)
}

// nodeRecord mirrors the leading fields of memberlist's private nodeState. The library exposes a
// *Node that is the first field of that struct and never copies the state into the Node. The cast
// is the only way to distinguish "left" from "dead" in a leave event of 0.2.2.
type nodeRecord struct {
	memberlist.Node
	Incarnation uint32
	State       memberlist.NodeStateType
}

func describe(n *memberlist.Node) fields {
	record := (*nodeRecord)(unsafe.Pointer(n))
	state := [...]string{"alive", "suspect", "dead", "left"}[record.State]
	return fields{"node": n.Name, "address": n.Address(), "meta": string(n.Meta),
		"state": state, "incarnation": record.Incarnation}
}

type peer struct {
	lock  sync.Mutex
	meta  []byte
	state int
	list  *memberlist.Memberlist
	ring  *memberlist.Keyring
	extra []*memberlist.Memberlist
	relay bool
	seen  sync.Map
	queue memberlist.TransmitLimitedQueue
	store *store
	link  *link
}

// relayed is a received user message in the broadcast queue.
type relayed string

func (r relayed) Invalidates(memberlist.Broadcast) bool { return false }
func (r relayed) Message() []byte                       { return []byte(r) }
func (r relayed) Finished()                             {}

func (p *peer) NodeMeta(limit int) []byte {
	p.lock.Lock()
	defer p.lock.Unlock()
	return p.meta
}

func (p *peer) NotifyMsg(bytes []byte) {
	emit("message", fields{"size": len(bytes), "hex": hex.EncodeToString(bytes)})
	// Imitates an application whose handler deadlocks.
	if string(bytes) == "block-handler" {
		select {}
	}
	if !p.relay {
		return
	}
	if _, isCopy := p.seen.LoadOrStore(string(bytes), true); !isCopy {
		p.queue.QueueBroadcast(relayed(bytes))
	}
}

func (p *peer) GetBroadcasts(overhead, limit int) [][]byte {
	return p.queue.GetBroadcasts(overhead, limit)
}

func (p *peer) LocalState(join bool) []byte     { return pattern(p.state) }
func (p *peer) NotifyJoin(n *memberlist.Node)   { emit("join", describe(n)) }
func (p *peer) NotifyLeave(n *memberlist.Node)  { emit("leave", describe(n)) }
func (p *peer) NotifyUpdate(n *memberlist.Node) { emit("update", describe(n)) }

func (p *peer) MergeRemoteState(bytes []byte, join bool) {
	emit("state", fields{"size": len(bytes), "join": join})
}

func (p *peer) NotifyConflict(existing, other *memberlist.Node) {
	emit("conflict", fields{"node": existing.Name, "address": existing.Address(),
		"other": other.Address()})
}

func (p *peer) find(name string) (*memberlist.Node, error) {
	for _, n := range p.list.Members() {
		if n.Name == name {
			return n, nil
		}
	}
	return nil, fmt.Errorf("no member named %s", name)
}

func (p *peer) send(reliable bool, name string, bytes []byte) error {
	node, err := p.find(name)
	if err != nil {
		return err
	}
	if reliable {
		return p.list.SendReliable(node, bytes)
	}
	return p.list.SendBestEffort(node, bytes)
}

// pattern returns a deterministic payload of the given size. It must match harness.pattern.
func pattern(size int) []byte {
	bytes := make([]byte, size)
	for i := range bytes {
		bytes[i] = byte('a' + (i*7+i/251)%26)
	}
	return bytes
}

func (p *peer) sendSized(reliable bool, name, size string) error {
	n, err := strconv.Atoi(size)
	if err != nil {
		return err
	}
	return p.send(reliable, name, pattern(n))
}

func (p *peer) sendHex(reliable bool, name, text string) error {
	bytes, err := hex.DecodeString(text)
	if err != nil {
		return err
	}
	return p.send(reliable, name, bytes)
}

func (p *peer) broadcast(text string) error {
	bytes, err := hex.DecodeString(text)
	if err != nil {
		return err
	}
	p.seen.Store(string(bytes), true)
	p.queue.QueueBroadcast(relayed(bytes))
	emit("queued", fields{"hex": text})
	return nil
}

func (p *peer) withKey(text string, use func([]byte) error) error {
	if p.ring == nil {
		return fmt.Errorf("started without a key")
	}
	key, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return err
	}
	return use(key)
}

func (p *peer) members() {
	for _, n := range p.list.Members() {
		emit("member", describe(n))
	}
}

func (p *peer) updateMeta(meta string) error {
	p.lock.Lock()
	p.meta = []byte(meta)
	p.lock.Unlock()
	return p.list.UpdateNode(leaveTimeout)
}

func (p *peer) run(args []string) error {
	argCounts := map[string]int{"members": 1, "join": 2, "send-reliable": 3, "send-best": 3,
		"sized-reliable": 3, "sized-best": 3, "update": 2, "leave": 1, "addkey": 2, "usekey": 2,
		"removekey": 2, "health": 1, "set": 4, "partition": 1, "heal": 1, "burst": 3,
		"broadcast": 2, "flood": 3, "loss": 2, "progress": 1}
	if count, known := argCounts[args[0]]; !known || len(args) != count {
		return fmt.Errorf("invalid command: %s", strings.Join(args, " "))
	}
	switch args[0] {
	case "members":
		p.members()
	case "join":
		_, err := p.list.Join([]string{args[1]})
		return err
	case "send-reliable", "send-best":
		return p.sendHex(args[0] == "send-reliable", args[1], args[2])
	case "sized-reliable", "sized-best":
		return p.sendSized(args[0] == "sized-reliable", args[1], args[2])
	case "burst":
		return p.burst(args[1], args[2])
	case "broadcast":
		return p.broadcast(args[1])
	case "flood":
		return p.flood(args[1], args[2])
	case "update":
		return p.updateMeta(args[1])
	case "leave":
		return p.list.Leave(leaveTimeout)
	case "addkey":
		return p.withKey(args[1], p.ring.AddKey)
	case "usekey":
		return p.withKey(args[1], p.ring.UseKey)
	case "removekey":
		return p.withKey(args[1], p.ring.RemoveKey)
	case "set":
		p.store.merge(strings.Join(args[1:], " "), "command")
	case "partition", "heal":
		p.link.isCut.Store(args[0] == "partition")
	case "progress":
		p.store.emitProgress()
	case "loss":
		percent, err := strconv.Atoi(args[1])
		p.link.lossPercent.Store(int32(percent))
		return err
	case "health":
		emit("health", fields{"score": p.list.GetHealthScore()})
	}
	return nil
}

func timingConfig(name string) *memberlist.Config {
	switch name {
	case "local":
		return memberlist.DefaultLocalConfig()
	case "wan":
		return memberlist.DefaultWANConfig()
	}
	return memberlist.DefaultLANConfig()
}

func basicConfig(timing, name, bind string, port int) *memberlist.Config {
	config := timingConfig(timing)
	config.Name, config.BindAddr, config.BindPort = name, bind, port
	config.AdvertiseAddr, config.AdvertisePort = bind, port
	return config
}

// addExtra enlarges the cluster with in-process nodes that join the main node and emit no events.
func (p *peer) addExtra(count int, timing, name, bind string, port int) error {
	for i := 1; i <= count; i++ {
		config := basicConfig(timing, fmt.Sprintf("%s-%d", name, i), bind, port+i)
		config.LogOutput = io.Discard
		list, err := memberlist.Create(config)
		if err != nil {
			return err
		}
		p.extra = append(p.extra, list)
		if _, err := list.Join([]string{p.list.LocalNode().Address()}); err != nil {
			return err
		}
	}
	return nil
}

func fail(err error) {
	fmt.Fprintln(os.Stderr, err)
	os.Exit(1)
}

func main() {
	name := flag.String("name", "go", "node name")
	bind := flag.String("bind", "127.0.0.1", "address to bind")
	port := flag.Int("port", 7946, "UDP and TCP port")
	join := flag.String("join", "", "host:port of a node to join")
	key := flag.String("key", "", "base64 gossip key")
	meta := flag.String("meta", "", "metadata text")
	timing := flag.String("timing", "local", "lan, wan or local")
	label := flag.String("label", "", "cluster label")
	skipLabel := flag.Bool("skip-label-check", false, "accept packets without a label header")
	state := flag.Int("state", 0, "bytes of application state in each push/pull")
	extra := flag.Int("extra", 0, "number of extra in-process nodes on the following ports")
	relay := flag.Bool("relay", false, "broadcast each new user message again")
	retransmits := flag.Int("retransmits", 20, "number of copies of each broadcast")
	compresses := flag.Bool("compress", true, "compress the packets of the main node")
	isStore := flag.Bool("store", false, "run a key-value store; enables set, progress, loss, partition and heal")
	isMirror := flag.Bool("mirror", false, "return the last user message as the application state")
	isBurst := flag.Bool("burst", false, "print only the index and size of each message")
	isTraced := flag.Bool("trace", false, "print only the name of each callback")
	format := flag.String("format", "", "print a random record in this format, or check the argument against it")
	seed := flag.Int64("seed", 0, "seed of that record")
	host := flag.String("payload-host", "", "check this payload_host with nested records, from -seed on")
	count := flag.Int64("count", 1, "number of those records")
	flag.Parse()
	if *host != "" {
		checkNotation(*host, *seed, *count)
		return
	}
	if *format != "" {
		checkRecord(*format, *seed, flag.Arg(0))
		return
	}

	p := &peer{meta: []byte(*meta), state: *state, relay: *relay}
	// Twenty transmissions reach every node of a small cluster.
	p.queue.RetransmitMult = *retransmits
	p.queue.NumNodes = func() int { return 1 }
	config := basicConfig(*timing, *name, *bind, *port)
	if err := setLabel(config, *label, *skipLabel); err != nil {
		fail(err)
	}
	config.EnableCompression = *compresses
	config.Delegate, config.Events, config.Conflict = p, p, p
	if *isTraced {
		t := tracer{p}
		config.Delegate, config.Events, config.Conflict, config.Ping = t, t, t, t
	}
	if *isBurst {
		config.Delegate = burstReceiver{p}
	}
	if *isMirror {
		config.Delegate = &mirror{peer: p}
	}
	if *isStore {
		p.store, p.link = &store{peer: p, entries: map[string]entry{}}, newLink(*bind, *port)
		config.Delegate, config.Transport = p.store, p.link
	}
	if *key != "" {
		raw, err := base64.StdEncoding.DecodeString(*key)
		if err != nil {
			fail(err)
		}
		if p.ring, err = memberlist.NewKeyring([][]byte{raw}, raw); err != nil {
			fail(err)
		}
		config.Keyring = p.ring
	}
	list, err := memberlist.Create(config)
	if err != nil {
		fail(err)
	}
	p.list = list
	if err := p.addExtra(*extra, *timing, *name, *bind, *port); err != nil {
		fail(err)
	}
	emit("started", fields{"node": *name, "address": list.LocalNode().Address()})
	if *join != "" {
		p.report("join "+*join, p.run([]string{"join", *join}))
	}
	p.serve()
}

func (p *peer) report(command string, err error) {
	if len(command) > 60 {
		command = command[:60]
	}
	if err != nil {
		emit("error", fields{"command": command, "reason": err.Error()})
		return
	}
	emit("done", fields{"command": command})
}

func (p *peer) serve() {
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(make([]byte, 1<<16), 8<<20)
	for lines.Scan() {
		args := strings.Fields(lines.Text())
		if len(args) == 0 {
			continue
		}
		if args[0] == "quit" {
			break
		}
		p.report(lines.Text(), p.run(args))
	}
	p.list.Shutdown()
}
