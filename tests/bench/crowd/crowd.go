// crowd NETWORK COUNT [RECORDS] imitates COUNT converged memberlist nodes at 127.NETWORK.x.y:7946,
// with 250 nodes in each /24. The nodes respond to pings, indirect pings and push/pulls from one
// shared member list, and do not gossip. Their application state is a JSON array of RECORDS records,
// which all change with the first user message. For each input line, the program prints the number
// of push/pulls and UDP packets since the previous line.
package main

import (
	"bufio"
	"bytes"
	"compress/lzw"
	"crypto/md5"
	"fmt"
	"hash/crc32"
	"io"
	"net"
	"os"
	"strconv"
	"sync/atomic"

	"github.com/hashicorp/go-msgpack/v2/codec"
)

const (
	pingMsg         = 0
	indirectPingMsg = 1
	ackMsg          = 2
	pushPullMsg     = 6
	compoundMsg     = 7
	userMsg         = 8
	compressMsg     = 9
	nackMsg         = 11
	checksumMsg     = 12

	port           = 7946
	nodesPerSubnet = 250
	lzwLitWidth    = 8
)

type node struct {
	Name            string
	Addr, Meta, Vsn []byte
	Port            uint16
	Incarnation     uint32
	State           int
}

var (
	handle         codec.MsgpackHandle
	nodes          = map[string]node{}
	before, after  []byte
	hasMessage     atomic.Bool
	polls, packets atomic.Int64
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func encode(kind byte, values ...any) []byte {
	out := bytes.NewBuffer([]byte{kind})
	for _, value := range values {
		codec.NewEncoder(out, &handle).MustEncode(value)
	}
	return out.Bytes()
}

func encodeState(records, offset int) []byte {
	if records == 0 {
		return nil
	}
	var state []byte
	for i := range records {
		state = fmt.Appendf(state, `,{"room":"payment-service-%d","temp":%d}`, i, i%100+offset)
	}
	return fmt.Appendf(nil, "[%s]", state[1:])
}

// encodePushPull returns a compressed push/pull. The nodes are in random order, as in memberlist.
func encodePushPull(state []byte) []byte {
	values := []any{map[string]any{"Nodes": len(nodes), "UserStateLen": len(state), "Join": false}}
	for _, n := range nodes {
		values = append(values, n)
	}
	var packed bytes.Buffer
	writer := lzw.NewWriter(&packed, lzw.LSB, lzwLitWidth)
	must(writer.Write(append(encode(pushPullMsg, values...), state...)))
	writer.Close()
	return encode(compressMsg, map[string]any{"Algo": 0, "Buf": packed.Bytes()})
}

// respond returns the response to one message, or nil.
func (n node) respond(source io.Reader) []byte {
	in := bufio.NewReader(source)
	kind, _ := in.ReadByte()
	if kind == checksumMsg {
		in.Discard(crc32.Size)
		return n.respond(in)
	}
	if kind == compoundMsg {
		// memberlist appends its gossip to a ping, so only the first part needs a response.
		count, _ := in.ReadByte()
		in.Discard(2 * int(count))
		return n.respond(in)
	}
	if kind == userMsg {
		hasMessage.Store(true)
		return nil
	}
	var request struct {
		SeqNo uint32
		Node  string
		Buf   []byte
	}
	if codec.NewDecoder(in, &handle).Decode(&request) != nil {
		return nil
	}
	response := map[string]any{"SeqNo": request.SeqNo}
	switch kind {
	case compressMsg:
		return n.respond(lzw.NewReader(bytes.NewReader(request.Buf), lzw.LSB, lzwLitWidth))
	case pushPullMsg:
		polls.Add(1)
		if hasMessage.Load() {
			return after
		}
		return before
	case pingMsg:
		if request.Node == "" || request.Node == n.Name {
			return encode(ackMsg, response)
		}
	case indirectPingMsg:
		if _, exists := nodes[request.Node]; exists || request.Node == "" {
			return encode(ackMsg, response)
		}
		return encode(nackMsg, response)
	}
	return nil
}

func (n node) serveTCP(listener net.Listener) {
	for {
		conn := must(listener.Accept())
		go func() {
			conn.Write(n.respond(conn))
			// Unread bytes of a user message would reset the connection.
			conn.(*net.TCPConn).CloseWrite()
			io.Copy(io.Discard, conn)
			conn.Close()
		}()
	}
}

func (n node) serveUDP(conn net.PacketConn) {
	packet := make([]byte, 2048)
	for {
		size, from, err := conn.ReadFrom(packet)
		if err != nil {
			panic(err)
		}
		packets.Add(1)
		if response := n.respond(bytes.NewReader(packet[:size])); response != nil {
			conn.WriteTo(response, from)
		}
	}
}

func main() {
	network, count := must(strconv.Atoi(os.Args[1])), must(strconv.Atoi(os.Args[2]))
	for i := range count {
		name := fmt.Sprintf("node-%05d", i)
		nodes[name] = node{
			Name: name,
			Addr: []byte{127, byte(network), byte(i / nodesPerSubnet), byte(i%nodesPerSubnet + 1)},
			Meta: fmt.Appendf(nil, `{"id":"%x","zone":"z%d","build":"1.20.1:920cc7c6","role":"storage"}`,
				md5.Sum([]byte(name)), i%3),
			Vsn:         []byte{1, 5, 2, 0, 0, 0},
			Port:        port,
			Incarnation: 1,
		}
	}
	records := 0
	if len(os.Args) > 3 {
		records = must(strconv.Atoi(os.Args[3]))
	}
	before, after = encodePushPull(encodeState(records, 0)), encodePushPull(encodeState(records, 1))
	for _, n := range nodes {
		go n.serveTCP(must(net.ListenTCP("tcp", &net.TCPAddr{IP: n.Addr, Port: port})))
		go n.serveUDP(must(net.ListenUDP("udp", &net.UDPAddr{IP: n.Addr, Port: port})))
	}
	fmt.Println("ready")
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		fmt.Println(polls.Swap(0), packets.Swap(0))
	}
}
