package main

import (
	"runtime"
	"strings"
	"time"

	"github.com/hashicorp/memberlist"
)

// tracer logs the name of each delegate method through which memberlist notifies the program.
type tracer struct{ *peer }

func traceCaller() {
	pc, _, _, _ := runtime.Caller(1)
	name := runtime.FuncForPC(pc).Name()
	emit("callback", fields{"callback": name[strings.LastIndex(name, ".")+1:]})
}

func (tracer) NotifyJoin(*memberlist.Node)          { traceCaller() }
func (tracer) NotifyLeave(*memberlist.Node)         { traceCaller() }
func (tracer) NotifyUpdate(*memberlist.Node)        { traceCaller() }
func (tracer) NotifyConflict(_, _ *memberlist.Node) { traceCaller() }
func (tracer) NotifyMsg([]byte)                     { traceCaller() }
func (tracer) MergeRemoteState([]byte, bool)        { traceCaller() }
func (tracer) AckPayload() []byte                   { return nil }

func (tracer) NotifyPingComplete(*memberlist.Node, time.Duration, []byte) { traceCaller() }
