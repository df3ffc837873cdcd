// hello NAME IP PORT [SEED ...]: the memberlist equivalent of hello.cpp.
// Runs until SIGINT or SIGTERM.
package main

import (
	"fmt"
	"log"
	"os"
	"os/signal"
	"strconv"
	"syscall"
	"time"

	"github.com/hashicorp/memberlist"
)

type hello struct {
	name string
	list *memberlist.Memberlist
	// Handlers run on memberlist's goroutines, some with its lock held, so calls back into
	// memberlist must be made from another goroutine.
	joined chan *memberlist.Node
}

func (h *hello) NotifyJoin(node *memberlist.Node) {
	fmt.Println(node.Name, "joined")
	if node.Name != h.name {
		h.joined <- node
	}
}
func (h *hello) NotifyLeave(node *memberlist.Node)          { fmt.Println(node.Name, "left or failed") }
func (h *hello) NotifyUpdate(node *memberlist.Node)         {}
func (h *hello) NotifyMsg(bytes []byte)                     { fmt.Println("received:", string(bytes)) }
func (h *hello) NodeMeta(limit int) []byte                  { return nil }
func (h *hello) GetBroadcasts(overhead, limit int) [][]byte { return nil }
func (h *hello) LocalState(join bool) []byte                { return nil }
func (h *hello) MergeRemoteState(buf []byte, join bool)     {}

func main() {
	if len(os.Args) < 4 {
		log.Fatal("usage: hello NAME IP PORT [SEED ...]")
	}
	h := &hello{name: os.Args[1], joined: make(chan *memberlist.Node, 1000)}
	config := memberlist.DefaultLANConfig()
	config.Name = h.name
	config.BindAddr = os.Args[2]
	config.BindPort, _ = strconv.Atoi(os.Args[3])
	config.AdvertisePort = config.BindPort
	config.Events = h
	config.Delegate = h
	list, err := memberlist.Create(config)
	if err != nil {
		log.Fatal(err)
	}
	h.list = list
	go func() {
		for node := range h.joined {
			if err := list.SendReliable(node, []byte("hello from "+h.name)); err != nil {
				log.Print(err)
			}
		}
	}()
	// Retry, because the seeds may not be running yet.
	for seeds := os.Args[4:]; len(seeds) > 0; time.Sleep(time.Second) {
		if _, err := list.Join(seeds); err == nil {
			break
		}
	}
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGINT, syscall.SIGTERM)
	<-stop
	list.Leave(5 * time.Second)
	list.Shutdown()
}
