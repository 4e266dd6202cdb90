package main

import (
	"fmt"
	"log"
	"net/http"
	"os"
	"os/signal"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// call sends twenty requests per second, each on a new connection. At the end it prints how many there were, and how many got no
// answer within the timeout.
func call(url, timeoutText string) error {
	timeout, err := time.ParseDuration(timeoutText)
	if err != nil {
		return err
	}
	ended := make(chan os.Signal, 1)
	signal.Notify(ended, syscall.SIGINT, syscall.SIGTERM)
	client := http.Client{Timeout: timeout, Transport: &http.Transport{DisableKeepAlives: true}}
	var sent, lost atomic.Int64
	var underWay sync.WaitGroup
	for tick := time.NewTicker(50 * time.Millisecond); ; {
		select {
		case <-ended:
			underWay.Wait()
			fmt.Println(sent.Load(), lost.Load())
			return nil
		case <-tick.C:
		}
		sent.Add(1)
		underWay.Go(func() {
			answer, err := client.Get(url)
			if err != nil {
				lost.Add(1)
				log.Println(time.Now().Format(time.StampMilli), err)
				return
			}
			answer.Body.Close()
		})
	}
}
