package main

import (
	"fmt"
	"strings"
	"sync"
)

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
}

func (s *store) NotifyMsg(bytes []byte)                { s.merge(string(bytes), "gossip") }
func (s *store) MergeRemoteState(bytes []byte, _ bool) { s.merge(string(bytes), "state") }

func (s *store) LocalState(bool) (state []byte) {
	s.entriesLock.Lock()
	defer s.entriesLock.Unlock()
	for key, e := range s.entries {
		state = append(state, e.encode(key)...)
	}
	return state
}

// merge emits every line of text, and stores and broadcasts those that are newer.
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
			s.queue.QueueBroadcast(relayed(e.encode(key)))
		}
	}
}
