package main

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"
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

// flood sends new JSON messages over UDP to each extra node, at a rate per second.
func (p *peer) flood(rateText, secondsText string) error {
	var rate, seconds int
	if _, err := fmt.Sscan(rateText+" "+secondsText, &rate, &seconds); err != nil {
		return err
	}
	start := time.Now()
	ticker := time.NewTicker(2 * time.Millisecond)
	defer ticker.Stop()
	for index := 0; index < rate*seconds; index++ {
		for time.Since(start) < time.Duration(index)*time.Second/time.Duration(rate) {
			<-ticker.C
		}
		message := fmt.Sprintf(`{"op":"set","key":"session/%d","ttl":3600,"owner":"eu-1"}`, index)
		for _, list := range p.extra {
			if err := p.list.SendBestEffort(list.LocalNode(), []byte(message)); err != nil {
				return err
			}
		}
	}
	return nil
}
