package main

import (
	"bytes"
	"strconv"
	"strings"
	"sync"
)

const burstSenders = 64

// burstReceiver handles the messages of a burst, each of which starts with its index.
type burstReceiver struct{ *peer }

func (burstReceiver) NotifyMsg(message []byte) {
	index, _, _ := bytes.Cut(message, []byte(" "))
	emit("message", fields{"index": string(index), "size": len(message)})
}

// burst sends one reliable message per entry of a comma-separated list of sizes.
func (p *peer) burst(name, sizes string) error {
	var pending sync.WaitGroup
	defer pending.Wait()
	slots := make(chan struct{}, burstSenders)
	for index, text := range strings.Split(sizes, ",") {
		size, err := strconv.Atoi(text)
		if err != nil {
			return err
		}
		slots <- struct{}{}
		pending.Add(1)
		go func(index int) {
			defer pending.Done()
			message := bytes.Repeat([]byte(" "), size)
			copy(message, strconv.Itoa(index))
			emit("sent", fields{"index": index, "ok": p.send(true, name, message) == nil})
			<-slots
		}(index)
	}
	return nil
}
