// A client of NATS JetStream with default connection settings. It is not part of testing/e2e/helper, so that only the benchmark needs NATS.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

const usage = `usage: nats-client write SERVER FILE   makes the server the stream's leader, and writes to the stream ten times per second
       nats-client read SERVER         prints the IDs of all stored writes`

const (
	streamName   = "writes"
	writeTimeout = 10 * time.Second
)

func main() {
	var err error
	switch {
	case len(os.Args) == 4 && os.Args[1] == "write":
		err = write(connect(os.Args[2]), os.Args[3])
	case len(os.Args) == 3 && os.Args[1] == "read":
		err = read(connect(os.Args[2]))
	default:
		err = errors.New(usage)
	}
	if err != nil {
		log.Fatal(err)
	}
}

// The client learns the addresses of the other servers from the first one.
func connect(server string) jetstream.JetStream {
	connection, err := nats.Connect(server)
	if err != nil {
		log.Fatal(err)
	}
	client, err := jetstream.New(connection)
	if err != nil {
		log.Fatal(err)
	}
	return client
}

// write appends its results to the file in the format of `helper call`. The ID of a write is its start time.
func write(client jetstream.JetStream, file string) error {
	results, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		return err
	}
	for err := placeLeader(client); err != nil; err = placeLeader(client) {
		log.Print(err)
		time.Sleep(time.Second)
	}
	for range time.Tick(100 * time.Millisecond) {
		start := time.Now().UnixMilli()
		fmt.Fprintln(results, start)
		go func() {
			outcome := "ok 0"
			if err := publish(client, start); err != nil {
				outcome = fmt.Sprintf("failed: %q", err)
			}
			fmt.Fprintln(results, start, time.Now().UnixMilli(), outcome)
		}()
	}
	return nil
}

// publish enforces the timeout itself, so that a write also counts as failed while it waits for the connection.
func publish(client jetstream.JetStream, id int64) error {
	ctx, cancel := context.WithTimeout(context.Background(), writeTimeout)
	defer cancel()
	result := make(chan error, 1)
	go func() {
		_, err := client.Publish(ctx, streamName, fmt.Append(nil, id))
		result <- err
	}()
	select {
	case err := <-result:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// placeLeader creates the stream, and returns an error until the connected server leads it.
func placeLeader(client jetstream.JetStream) error {
	stream, err := client.CreateStream(context.Background(), jetstream.StreamConfig{Name: streamName, Replicas: 3})
	if err != nil {
		return err
	}
	leader, wanted := stream.CachedInfo().Cluster.Leader, client.Conn().ConnectedServerName()
	if leader == wanted {
		return nil
	}
	placement := fmt.Appendf(nil, `{"placement": {"preferred": %q}}`, wanted)
	_, err = client.Conn().Request("$JS.API.STREAM.LEADER.STEPDOWN."+streamName, placement, writeTimeout)
	return errors.Join(fmt.Errorf("the leader is %q, not %q", leader, wanted), err)
}

func read(client jetstream.JetStream) error {
	stream, err := client.Stream(context.Background(), streamName)
	if err != nil {
		return err
	}
	for sequence := uint64(1); sequence <= stream.CachedInfo().State.LastSeq; sequence++ {
		message, err := stream.GetMsg(context.Background(), sequence)
		if err == nil {
			fmt.Println(string(message.Data))
		} else if !errors.Is(err, jetstream.ErrMsgNotFound) {
			return err
		}
	}
	return nil
}
