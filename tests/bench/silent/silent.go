// silent NAME IP: a Go memberlist node that counts joins and logs nothing.
package main

import (
	"io"
	"os"
	"sync/atomic"

	"github.com/hashicorp/memberlist"
)

type counter struct{ joined atomic.Int64 }

func (c *counter) NotifyJoin(*memberlist.Node)   { c.joined.Add(1) }
func (c *counter) NotifyLeave(*memberlist.Node)  {}
func (c *counter) NotifyUpdate(*memberlist.Node) {}

func main() {
	config := memberlist.DefaultLANConfig()
	config.Name, config.BindAddr = os.Args[1], os.Args[2]
	config.Events = &counter{}
	config.LogOutput = io.Discard
	list, err := memberlist.Create(config)
	if err != nil {
		panic(err)
	}
	if len(os.Args) > 3 {
		if _, err := list.Join(os.Args[3:]); err != nil {
			panic(err)
		}
	}
	os.Stdout.WriteString("ready\n")
	select {}
}
