// A gossip node based on HashiCorp memberlist.
// Usage: go run external_node.go [NAME] (Ctrl+C to leave).
// One-time setup: go mod init external_node && go get github.com/hashicorp/memberlist
package main

import (
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"os/signal"
	"time"

	"github.com/hashicorp/memberlist"
)

const seed, label = "127.0.0.1:17946", ""

type eventLogger struct{}

func (eventLogger) NotifyJoin(node *memberlist.Node)   { fmt.Println(node.Name, "joined") }
func (eventLogger) NotifyLeave(node *memberlist.Node)  { fmt.Println(node.Name, "left or failed") }
func (eventLogger) NotifyUpdate(node *memberlist.Node) {}

func main() {
	conn, err := net.Dial("udp", seed) // Finds the local address that routes to the seed. Sends nothing.
	if err != nil {
		log.Fatal(err)
	}
	config := memberlist.DefaultLANConfig()
	config.Name = fmt.Sprint(config.Name, "-", os.Getpid())
	if len(os.Args) > 1 {
		config.Name = os.Args[1]
	}
	config.BindAddr = conn.LocalAddr().(*net.UDPAddr).IP.String()
	config.BindPort = 0
	config.Label = label
	config.Events = eventLogger{}
	config.LogOutput = io.Discard
	list, err := memberlist.Create(config)
	if err != nil {
		log.Fatal(err)
	}
	go func() {
		for ; ; time.Sleep(time.Second) {
			if list.NumMembers() == 1 {
				list.Join([]string{seed})
			}
		}
	}()
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, os.Interrupt)
	<-stop
	list.Leave(time.Second)
}
