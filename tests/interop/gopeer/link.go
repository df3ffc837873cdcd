package main

import (
	"errors"
	"log"
	"math/rand"
	"net"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

// link is a transport that can be cut in both directions, for a partition without privileges.
type link struct {
	memberlist.Transport
	isCut atomic.Bool
	// lossPercent is the share of the packets that are dropped in each direction.
	lossPercent atomic.Int32
	packets     chan *memberlist.Packet
	streams     chan net.Conn
}

func newLink(bind string, port int) *link {
	transport, err := memberlist.NewNetTransport(&memberlist.NetTransportConfig{
		BindAddrs: []string{bind}, BindPort: port, Logger: log.Default()})
	if err != nil {
		fail(err)
	}
	l := &link{Transport: transport, packets: make(chan *memberlist.Packet),
		streams: make(chan net.Conn)}
	go l.forward()
	return l
}

func (l *link) dropsPacket() bool {
	return l.isCut.Load() || rand.Int31n(100) < l.lossPercent.Load()
}

func (l *link) forward() {
	for {
		select {
		case packet := <-l.Transport.PacketCh():
			if !l.dropsPacket() {
				l.packets <- packet
			}
		case stream := <-l.Transport.StreamCh():
			if l.isCut.Load() {
				stream.Close()
			} else {
				l.streams <- stream
			}
		}
	}
}

func (l *link) PacketCh() <-chan *memberlist.Packet { return l.packets }
func (l *link) StreamCh() <-chan net.Conn           { return l.streams }

func (l *link) WriteTo(bytes []byte, address string) (time.Time, error) {
	if l.dropsPacket() {
		return time.Now(), nil
	}
	return l.Transport.WriteTo(bytes, address)
}

func (l *link) DialTimeout(address string, timeout time.Duration) (net.Conn, error) {
	if l.isCut.Load() {
		return nil, errors.New("the link is cut")
	}
	return l.Transport.DialTimeout(address, timeout)
}
