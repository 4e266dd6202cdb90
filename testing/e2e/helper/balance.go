package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"time"
)

// An apiServer is usable from its first successful readiness check until its node's link goes down. Later checks would also fail on
// healthy nodes, whenever etcd elects a leader.
type apiServer struct {
	link, address string
	usable        atomic.Pointer[context.Context]
}

// balance joins each connection to the first usable API server, and closes the connection when that server's link goes down. So the
// tests observe a failure without waiting for a dead server themselves. Each server is LINK=ADDRESS.
func balance(file int, arguments []string) error {
	var servers []*apiServer
	for _, argument := range arguments {
		link, address, found := strings.Cut(argument, "=")
		if !found {
			return fmt.Errorf("%s is not LINK=ADDRESS", argument)
		}
		server := &apiServer{link: link, address: address}
		servers = append(servers, server)
		go server.monitor()
	}
	return accept(file, func(client *net.TCPConn) {
		for _, server := range servers {
			if usable := server.usable.Load(); usable != nil && join(*usable, client, server.address) {
				return
			}
		}
	})
}

func (server *apiServer) monitor() {
	for {
		for !server.hasLink() || !server.isReady() {
			time.Sleep(300 * time.Millisecond)
		}
		usable, cancel := context.WithCancel(context.Background())
		server.usable.Store(&usable)
		for server.hasLink() {
			time.Sleep(100 * time.Millisecond)
		}
		server.usable.Store(nil)
		cancel()
	}
}

func (server *apiServer) hasLink() bool {
	link, err := net.InterfaceByName(server.link)
	return err == nil && link.Flags&net.FlagUp != 0
}

func (server *apiServer) isReady() bool {
	// The check sends no credentials, and clients verify the certificate themselves.
	transport := &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}
	client := http.Client{Timeout: 2 * time.Second, Transport: transport}
	answer, err := client.Get("https://" + server.address + "/readyz")
	if err != nil {
		return false
	}
	answer.Body.Close()
	return answer.StatusCode == http.StatusOK
}
