// Helper does for the test cluster what a shell cannot. It is also the only file in the image of the tests' pods.
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"strconv"
	"syscall"
	"time"
)

const usage = `usage: helper listen NUMBER ADDRESS COMMAND...   listens, and runs COMMAND with the socket as its file NUMBER
       helper forward NUMBER ADDRESS      joins each connection that file NUMBER accepts to ADDRESS
       helper balance NUMBER LINK=ADDRESS...  joins each to the first API server that is ready and whose link is up
       helper device NUMBER NAME COMMAND...   makes a network device, and runs COMMAND with its packets as file NUMBER
       helper line NUMBER NAME DELAY LOSS     joins that device to a new one here; a share LOSS of the packets is lost
       helper image FILE NAME:TAG PROGRAM ARGUMENT...   writes an image (docker archive) of that program alone
       helper pause                       waits for a signal: what holds a pod's namespaces
       helper hello PORT                  says over HTTP on which node it runs
       helper receive PORT FILE           prints the events that are posted to it, and each change of a file
       helper bmc PORT CERTIFICATE CLUSTER NODE UUID   is the Redfish BMC of a node; writes its certificate to a file
       helper call http|http-checksum|kept-http|dns|postgres|postgres-without-timeouts TARGET FILE   sends ten requests per second, and appends their results to a file
       helper write DIRECTORY PORT        adds ten numbered lines per second to a file; ends if one is missing
       helper wait DURATION               ends after that time`

func main() {
	log.SetFlags(0)
	log.SetPrefix("helper: ")
	arguments := os.Args[1:]
	var failure error
	switch {
	case len(arguments) >= 4 && arguments[0] == "listen":
		failure = listen(number(arguments[1]), arguments[2], arguments[3:])
	case len(arguments) == 3 && arguments[0] == "forward":
		failure = forward(number(arguments[1]), arguments[2])
	case len(arguments) >= 3 && arguments[0] == "balance":
		failure = balance(number(arguments[1]), arguments[2:])
	case len(arguments) >= 4 && arguments[0] == "device":
		failure = makeDevice(number(arguments[1]), arguments[2], arguments[3:])
	case len(arguments) == 5 && arguments[0] == "line":
		failure = line(number(arguments[1]), arguments[2], arguments[3], arguments[4])
	case len(arguments) >= 4 && arguments[0] == "image":
		failure = writeImage(arguments[1], arguments[2], arguments[3], arguments[4:])
	case len(arguments) == 1 && arguments[0] == "pause":
		pause()
	case len(arguments) == 2 && arguments[0] == "hello":
		failure = hello(arguments[1])
	case len(arguments) == 3 && arguments[0] == "receive":
		failure = receive(arguments[1], arguments[2])
	case len(arguments) == 4 && arguments[0] == "call":
		failure = call(arguments[1], arguments[2], arguments[3])
	case len(arguments) == 6 && arguments[0] == "bmc":
		failure = bmc(arguments[1], arguments[2], arguments[3], arguments[4], arguments[5])
	case len(arguments) == 3 && arguments[0] == "write":
		failure = write(arguments[1], arguments[2])
	case len(arguments) == 2 && arguments[0] == "wait":
		failure = wait(arguments[1])
	default:
		log.Fatal(usage)
	}
	if failure != nil {
		log.Fatal(failure)
	}
}

func number(text string) int {
	value, err := strconv.Atoi(text)
	if err != nil {
		log.Fatal(usage)
	}
	return value
}

func wait(text string) error {
	duration, err := time.ParseDuration(text)
	time.Sleep(duration)
	return err
}

// A socket stays in the network namespace where it was opened, wherever its holder goes. So a process inside the cluster's
// network can serve a port of the machine.
func listen(file int, address string, command []string) error {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	socket, err := listener.(*net.TCPListener).File()
	if err != nil {
		return err
	}
	return runWith(int(socket.Fd()), file, command)
}

// runWith executes the command, with the file open as this descriptor.
func runWith(open, file int, command []string) error {
	program, err := exec.LookPath(command[0])
	if err != nil {
		return err
	}
	if open != file {
		if err := syscall.Dup3(open, file, 0); err != nil {
			return err
		}
	} else if _, _, errno := syscall.Syscall(syscall.SYS_FCNTL, uintptr(open), syscall.F_SETFD, 0); errno != 0 {
		return errno
	}
	return syscall.Exec(program, command, os.Environ())
}

func forward(file int, address string) error {
	return accept(file, func(client *net.TCPConn) { join(context.Background(), client, address) })
}

// accept handles and then closes each connection to the listening socket that is open as this file.
func accept(file int, handle func(*net.TCPConn)) error {
	listener, err := net.FileListener(os.NewFile(uintptr(file), "listener"))
	if err != nil {
		return fmt.Errorf("file %d is no listening socket: %w", file, err)
	}
	for {
		client, err := listener.Accept()
		if err != nil {
			return err
		}
		go func() {
			defer client.Close()
			handle(client.(*net.TCPConn))
		}()
	}
}

// join copies in both directions until the server closes the connection or the context ends. It reports whether it could connect.
func join(usable context.Context, client *net.TCPConn, address string) bool {
	server, err := new(net.Dialer).DialContext(usable, "tcp", address)
	if err != nil {
		return false
	}
	defer server.Close()
	defer context.AfterFunc(usable, func() { server.Close() })()
	go func() {
		io.Copy(server, client)
		server.(*net.TCPConn).CloseWrite()
	}()
	io.Copy(client, server)
	client.CloseWrite()
	return true
}

func pause() {
	ended := make(chan os.Signal, 1)
	signal.Notify(ended, syscall.SIGINT, syscall.SIGTERM)
	<-ended
}

func exitOnSignal() {
	pause()
	os.Exit(0)
}

func hello(port string) error {
	return serve(port, func(answer http.ResponseWriter, _ *http.Request) {
		fmt.Fprintln(answer, os.Getenv("NODE_NAME"))
	})
}

// serve answers HTTP requests until a signal stops the program.
func serve(port string, handler http.HandlerFunc) error {
	go exitOnSignal()
	return http.ListenAndServe(":"+port, handler)
}
