package main

import (
	"context"
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
)

const requestTimeout = 10 * time.Second

// A request is identified by the time at which it starts, in milliseconds. A write returns the timeline of the primary that has
// acknowledged it, which PostgreSQL increases with each promotion. The kind http-checksum returns a checksum of the answer, which
// distinguishes the pods that answer. Other requests return 0.
type request func(ctx context.Context, id int64) (timeline int, err error)

// call starts ten requests per second, whether or not earlier requests have ended. It appends the line "START" to the file when a
// request starts, and "START END ok TIMELINE" or "START END failed: WHY" when it ends. Times are milliseconds since 1970.
func call(kind, target, file string) error {
	send, err := newRequest(kind, target, filepath.Base(file))
	if err != nil {
		return err
	}
	results, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		return err
	}
	go exitOnSignal()
	for range time.Tick(100 * time.Millisecond) {
		start := time.Now().UnixMilli()
		fmt.Fprintln(results, start)
		go func() {
			ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
			defer cancel()
			timeline, err := send(ctx, start)
			outcome := fmt.Sprint("ok ", timeline)
			if err != nil {
				outcome = fmt.Sprintf("failed: %q", err)
			}
			fmt.Fprintln(results, start, time.Now().UnixMilli(), outcome)
		}()
	}
	return nil
}

func newRequest(kind, target, name string) (request, error) {
	switch kind {
	case "http":
		client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
		return func(ctx context.Context, _ int64) (int, error) {
			_, err := get(ctx, client, target)
			return 0, err
		}, nil
	case "http-checksum":
		client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
		return func(ctx context.Context, _ int64) (int, error) {
			answer, err := get(ctx, client, target)
			return int(int32(crc32.ChecksumIEEE([]byte(answer)))), err
		}, nil
	case "kept-http":
		pool := &keptConnections{address: target, byNode: map[string]*http.Client{}}
		go pool.fill()
		return pool.request, nil
	case "dns":
		return func(ctx context.Context, _ int64) (int, error) {
			// One resolver would merge concurrent look-ups of the same name.
			_, err := new(net.Resolver).LookupHost(ctx, target)
			return 0, err
		}, nil
	case "postgres":
		return newWriter(target, name, requestTimeout)
	case "postgres-without-timeouts":
		write, err := newWriter(target, name, 0)
		return func(_ context.Context, id int64) (int, error) { return write(context.Background(), id) }, err
	}
	return nil, fmt.Errorf("there are no requests of the kind %q", kind)
}

func newWriter(address, name string, connectTimeout time.Duration) (request, error) {
	// The name of a WAL file starts with the timeline, in eight hexadecimal digits.
	const insert = "insert into writes values ($1, $2) returning ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int"
	url := fmt.Sprintf("postgres://app@%s/app?sslmode=disable&connect_timeout=%.0f", address, connectTimeout.Seconds())
	pool, err := pgxpool.New(context.Background(), url)
	return func(ctx context.Context, id int64) (timeline int, err error) {
		err = pool.QueryRow(ctx, insert, name, id).Scan(&timeline)
		return timeline, err
	}, err
}

// get returns the answer of `helper hello`, which names the pod's node.
func get(ctx context.Context, client *http.Client, address string) (string, error) {
	question, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address, nil)
	if err != nil {
		return "", err
	}
	answer, err := client.Do(question)
	if err != nil {
		return "", err
	}
	defer answer.Body.Close()
	node, err := io.ReadAll(answer.Body)
	return string(node), err
}

// keptConnections keeps one connection through a Service to each node's pod, and uses them in turn. A pool of random connections
// would make the result depend on how many of them happen to lead to the failing node.
type keptConnections struct {
	address string
	lock    sync.Mutex
	byNode  map[string]*http.Client
	turn    int
}

// fill keeps opening connections, and keeps those that lead to a new node.
func (pool *keptConnections) fill() {
	for range time.Tick(200 * time.Millisecond) {
		go func() {
			ctx, cancel := context.WithTimeout(context.Background(), time.Second)
			defer cancel()
			dialer := &net.Dialer{Timeout: requestTimeout}
			client := &http.Client{Transport: &http.Transport{DialContext: dialer.DialContext, MaxConnsPerHost: 1, IdleConnTimeout: time.Minute}}
			node, err := get(ctx, client, pool.address)
			pool.lock.Lock()
			defer pool.lock.Unlock()
			if err == nil && pool.byNode[node] == nil {
				pool.byNode[node] = client
			} else {
				client.CloseIdleConnections()
			}
		}()
	}
}

func (pool *keptConnections) request(ctx context.Context, _ int64) (int, error) {
	pool.lock.Lock()
	nodes := slices.Sorted(maps.Keys(pool.byNode))
	if len(nodes) == 0 {
		pool.lock.Unlock()
		return 0, fmt.Errorf("there is no connection to %s", pool.address)
	}
	pool.turn++
	node := nodes[pool.turn%len(nodes)]
	client := pool.byNode[node]
	pool.lock.Unlock()

	answering, err := get(ctx, client, pool.address)
	pool.lock.Lock()
	defer pool.lock.Unlock()
	if answering != node && pool.byNode[node] == client {
		delete(pool.byNode, node)
	}
	return 0, err
}
