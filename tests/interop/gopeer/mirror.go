package main

import "sync/atomic"

// mirror is the delegate of a node whose application state is its last user message.
type mirror struct {
	*peer
	last atomic.Value
}

func (m *mirror) NotifyMsg(bytes []byte) {
	m.last.Store(string(bytes))
	m.peer.NotifyMsg(bytes)
}

func (m *mirror) LocalState(bool) []byte {
	last, _ := m.last.Load().(string)
	return []byte(last)
}
