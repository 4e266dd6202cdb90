package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"time"
)

// receive is an application that knows nothing about Kserf. It prints one line, with the time, for each CloudEvent that is posted to it and for
// each change of a file. It answers every request with its host name, which is the name of its pod.
func receive(port, file string) error {
	name, err := os.Hostname()
	if err != nil {
		return err
	}
	go printChanges(file)
	return serve(port, func(answer http.ResponseWriter, request *http.Request) {
		if request.Method == http.MethodPost {
			printEvent(request)
		}
		fmt.Fprint(answer, name)
	})
}

func printEvent(request *http.Request) {
	var event struct {
		Type string
		Data struct {
			Payload string
			Members []struct{ Name string }
		}
	}
	if err := json.NewDecoder(request.Body).Decode(&event); err != nil {
		printWithTime("invalid", err.Error())
		return
	}
	for _, member := range event.Data.Members {
		printWithTime(event.Type, member.Name)
	}
	if len(event.Data.Members) == 0 {
		printWithTime(event.Type, event.Data.Payload)
	}
}

func printChanges(file string) {
	last := ""
	for range time.Tick(100 * time.Millisecond) {
		if content, err := os.ReadFile(file); err == nil && string(content) != last {
			last = string(content)
			printWithTime("file", last)
		}
	}
}

func printWithTime(kind, text string) {
	fmt.Println(time.Now().UTC().Format(time.RFC3339Nano), kind, text)
}
