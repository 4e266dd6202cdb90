package main

import (
	"bufio"
	"fmt"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"time"
)

// write serves the last line over HTTP, and counts on from it. A line is a number, a node and a time; a missing or repeated number shows data loss.
func write(directory, port string) error {
	file, err := os.OpenFile(filepath.Join(directory, "lines"), os.O_RDWR|os.O_APPEND|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	count, expected := 0, 1
	for lines := bufio.NewScanner(file); lines.Scan(); expected++ {
		if _, err := fmt.Sscan(lines.Text(), &count); err != nil || count != expected {
			return fmt.Errorf("line %d is damaged: %s", expected, lines.Text())
		}
	}
	var last atomic.Value
	last.Store("")
	go http.ListenAndServe(":"+port, http.HandlerFunc(func(answer http.ResponseWriter, _ *http.Request) {
		if last.Load() == "" {
			answer.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprintln(answer, last.Load())
	}))
	ended := make(chan os.Signal, 1)
	signal.Notify(ended, syscall.SIGINT, syscall.SIGTERM)
	for tick := time.NewTicker(100 * time.Millisecond); ; {
		count++
		line := fmt.Sprint(count, " ", os.Getenv("NODE_NAME"), " ", time.Now().UTC().Format(time.RFC3339Nano))
		if _, err := fmt.Fprintln(file, line); err != nil {
			return err
		}
		if err := file.Sync(); err != nil {
			return err
		}
		last.Store(strings.TrimSpace(line))
		select {
		case <-ended:
			return nil
		case <-tick.C:
		}
	}
}
