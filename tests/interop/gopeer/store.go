package main

import (
	"fmt"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// smallMessageSize is half of a gossip packet, as in Alertmanager.
const smallMessageSize = 700

type entry struct {
	version uint64
	value   string
}

func (e entry) encode(key string) string {
	return fmt.Sprintf("%s %d %s\n", key, e.version, e.value)
}

// store is the delegate of a node that replicates the data of the key_value example.
type store struct {
	*peer
	entriesLock sync.Mutex
	entries     map[string]entry
	// lastMessage is when the last user message arrived, in Unix nanoseconds.
	lastMessage atomic.Int64
}

func (s *store) NotifyMsg(bytes []byte) {
	s.lastMessage.Store(time.Now().UnixNano())
	s.merge(string(bytes), "gossip")
}

// emitProgress reports the seconds since the last user message, and the length of the member list
// with the dead nodes that have not been reaped. memberlist has no API for that length.
func (s *store) emitProgress() {
	emit("progress", fields{
		"idle":   time.Since(time.Unix(0, s.lastMessage.Load())).Seconds(),
		"listed": reflect.ValueOf(s.list).Elem().FieldByName("nodes").Len()})
}

func (s *store) MergeRemoteState(bytes []byte, _ bool) { s.merge(string(bytes), "state") }

func (s *store) LocalState(bool) (state []byte) {
	s.entriesLock.Lock()
	defer s.entriesLock.Unlock()
	for key, e := range s.entries {
		state = append(state, e.encode(key)...)
	}
	return state
}

// merge emits every line of text, and stores and spreads those that are newer.
func (s *store) merge(text, via string) {
	s.entriesLock.Lock()
	defer s.entriesLock.Unlock()
	for _, line := range strings.Split(text, "\n") {
		var key string
		var e entry
		if _, err := fmt.Sscan(line, &key, &e.version, &e.value); err != nil {
			continue
		}
		emit("entry", fields{"key": key, "value": e.value, "via": via})
		old := s.entries[key]
		if e.version > old.version || e.version == old.version && e.value > old.value {
			s.entries[key] = e
			s.spread(e.encode(key), via == "command")
		}
	}
}

// spread gossips a small message. It sends a large one to every peer, but only at its origin.
func (s *store) spread(message string, isOrigin bool) {
	if len(message) <= smallMessageSize {
		s.queue.QueueBroadcast(relayed(message))
		return
	}
	if !isOrigin {
		return
	}
	for _, node := range s.list.Members() {
		if node.Name != s.list.LocalNode().Name {
			// Push/pull repairs a failure.
			go s.list.SendReliable(node, []byte(message))
		}
	}
}
