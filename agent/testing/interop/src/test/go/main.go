// Drives an agent through HashiCorp's own Go client, and prints the results as one JSON object:
// the report that ThirdPartyClientIT expects of a client in any language. Or, with the argument
// "memberlist", is a member of a cluster without Serf, for MemberlistIT.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/logutils"
	"github.com/hashicorp/memberlist"
	"github.com/hashicorp/serf/client"
)

const deadline = time.Minute

type report map[string]any

func main() {
	log.SetFlags(0)
	if len(os.Args) == 6 && os.Args[1] == "memberlist" {
		gossip(os.Args[2], os.Args[3], os.Args[4], os.Args[5] == "overloaded")
	}
	if len(os.Args) != 6 {
		log.Fatal("usage: client RPC-ADDRESS TOKEN GOSSIP-ADDRESS OLD-KEY NEW-KEY")
	}
	address, token, other, oldKey, newKey := os.Args[1], os.Args[2], os.Args[3], os.Args[4], os.Args[5]
	r := report{}
	r["wrong token"] = refusal(address)
	c := must(client.ClientFromConfig(&client.Config{Addr: address, AuthKey: token}))
	r["joined"] = must(c.Join([]string{other}, false))
	r["members"] = members(c)
	r["filtered"] = filtered(c)
	r["event"] = event(c)
	r["query"] = query(c)
	r["monitor"] = monitor(c)
	r["tags"] = tags(c)
	r["keys"] = keys(c, oldKey, newKey)
	r["stats"] = stats(c)
	r["coordinate"] = coordinate(c)
	r["forced out"] = forcedOut(c)
	check(c.Leave())
	r["left"] = true
	check(json.NewEncoder(os.Stdout).Encode(r))
}

// gossip runs a member until the process is killed. An overloaded one answers, but drops all news and probes no other.
func gossip(name, address, other string, overloaded bool) {
	config := memberlist.DefaultLANConfig()
	config.Name, config.BindAddr, config.AdvertiseAddr = name, address, address
	config.PushPullInterval = 0
	config.GossipToTheDeadTime = time.Hour // Failed members stay in the list for this long.
	if overloaded {
		config.HandoffQueueDepth, config.ProbeInterval = 0, 0
	}
	member := must(memberlist.Create(config))
	must(member.Join([]string{other}))
	// An overloaded member never hears that it is suspect after a late ack, so it refutes in advance.
	for overloaded {
		time.Sleep(time.Second)
		_ = member.UpdateNode(time.Second)
	}
	select {}
}

func refusal(address string) string {
	_, err := client.ClientFromConfig(&client.Config{Addr: address, AuthKey: "wrong"})
	return fmt.Sprint(err)
}

// members waits until the agent lists the killed member as failed.
func members(c *client.RPCClient) map[string]any {
	until("gone has failed", func() bool { return len(names(c.MembersFiltered(nil, "failed", "gone"))) == 1 })
	all := map[string]any{}
	for _, m := range must(c.Members()) {
		all[m.Name] = map[string]any{
			"address":  fmt.Sprintf("%s:%d", m.Addr, m.Port),
			"status":   m.Status,
			"tags":     m.Tags,
			"protocol": versions(m.ProtocolMin, m.ProtocolCur, m.ProtocolMax),
			"delegate": versions(m.DelegateMin, m.DelegateCur, m.DelegateMax),
		}
	}
	return all
}

// versions returns ints, as Go writes bytes to JSON as text.
func versions(lowest, current, highest uint8) []int {
	return []int{int(lowest), int(current), int(highest)}
}

func filtered(c *client.RPCClient) map[string]any {
	return map[string]any{
		"status": names(c.MembersFiltered(nil, "failed", "")),
		"name":   names(c.MembersFiltered(nil, "", "web[2-9]")),
		"tag":    names(c.MembersFiltered(map[string]string{"role": ".*web1"}, "", "")),
		"both":   names(c.MembersFiltered(map[string]string{"role": ".*"}, "alive", "web.*")),
		"none":   names(c.MembersFiltered(nil, "", "web")),
	}
}

func names(members []client.Member, err error) []string {
	check(err)
	found := []string{}
	for _, m := range members {
		found = append(found, m.Name)
	}
	slices.Sort(found)
	return found
}

func event(c *client.RPCClient) map[string]any {
	records := make(chan map[string]any, 16)
	handle := must(c.Stream("user:deploy", records))
	check(c.UserEvent("deploy", []byte("v2"), true))
	record := receive("the event", records)
	check(c.Stop(handle))
	return map[string]any{
		"Event":    record["Event"],
		"Name":     record["Name"],
		"Payload":  text(record["Payload"]),
		"Coalesce": record["Coalesce"],
	}
}

// query asks again, with twice the time, while an answer is missing: a busy machine may take longer.
func query(c *client.RPCClient) map[string]any {
	for timeout := 2 * time.Second; ; timeout *= 2 {
		result, complete := ask(c, timeout)
		if complete || timeout > deadline {
			return result
		}
	}
}

// ask asks all members; this client answers for its agent, and HashiCorp's agents acknowledge.
func ask(c *client.RPCClient, timeout time.Duration) (map[string]any, bool) {
	records := make(chan map[string]any, 16)
	handle := must(c.Stream("query:ask-client", records))
	acks, responses := make(chan string, 16), make(chan client.NodeResponse, 16)
	check(c.Query(&client.QueryParam{
		Name: "ask-client", Payload: []byte("how are you?"), RequestAck: true, Timeout: timeout,
		AckCh: acks, RespCh: responses,
	}))
	asked := receive("the query", records)
	if err := c.Respond(number(asked["ID"]), []byte("fine")); err != nil {
		log.Print("too late: ", err)
	}
	result := map[string]any{"asked": text(asked["Payload"])}
	acked := []string{}
	for from := range acks {
		acked = append(acked, from)
	}
	slices.Sort(acked)
	answers := map[string]string{}
	for response := range responses {
		answers[response.From] = string(response.Payload)
	}
	check(c.Stop(handle))
	result["acks"], result["responses"] = acked, answers
	return result, answers["web1"] != "" && slices.Contains(acked, "web1") && slices.Contains(acked, "web2")
}

// monitor does not stop the stream: this package panics if a line arrives meanwhile.
func monitor(c *client.RPCClient) bool {
	lines := make(chan string, 1024)
	must(c.Monitor(logutils.LogLevel("DEBUG"), lines))
	for !strings.Contains(receive("a line of the log", lines), "EventMemberJoin") {
	}
	return true
}

func tags(c *client.RPCClient) map[string]string {
	check(c.UpdateTags(map[string]string{"zone": "a"}, []string{"role"}))
	return must(c.MembersFiltered(nil, "", "web1"))[0].Tags
}

// keys gives its commands again if a busy member answers too late: they then change nothing more.
func keys(c *client.RPCClient, oldKey, newKey string) map[string]any {
	var result map[string]any
	until("both members have answered each command for keys", func() bool {
		complaints := map[string]string{}
		for _, change := range []func() (map[string]string, error){
			func() (map[string]string, error) { return c.InstallKey(newKey) },
			func() (map[string]string, error) { return c.UseKey(newKey) },
			func() (map[string]string, error) { return c.RemoveKey(oldKey) },
		} {
			messages, err := change()
			if err != nil {
				log.Print(err)
				return false
			}
			for node, message := range messages {
				complaints[node] = message
			}
		}
		holders, nodes, _, err := c.ListKeys()
		if err != nil {
			log.Print(err)
			return false
		}
		_, err = c.UseKey(oldKey)
		unknown := fmt.Sprint(err)
		result = map[string]any{"holders": holders, "nodes": nodes, "complaints": complaints, "unknown": unknown}
		return strings.HasPrefix(unknown, "2/")
	})
	return result
}

func stats(c *client.RPCClient) map[string]any {
	all := must(c.Stats())
	sections := []string{}
	for section := range all {
		sections = append(sections, section)
	}
	slices.Sort(sections)
	return map[string]any{"sections": sections, "name": all["agent"]["name"], "members": all["serf"]["members"]}
}

func coordinate(c *client.RPCClient) map[string]any {
	dimensions := 0
	until("a coordinate", func() bool {
		if found := must(c.GetCoordinate("web2")); found != nil {
			dimensions = len(found.Vec)
		}
		return dimensions > 0
	})
	return map[string]any{"dimensions": dimensions, "of an unknown member": must(c.GetCoordinate("stranger")) != nil}
}

func forcedOut(c *client.RPCClient) []string {
	check(c.ForceLeave("gone"))
	until("gone has left", func() bool { return len(names(c.MembersFiltered(nil, "left", "gone"))) == 1 })
	check(c.ForceLeavePrune("gone"))
	until("gone is forgotten", func() bool { return len(names(c.MembersFiltered(nil, "", "gone"))) == 0 })
	return []string{"left", "forgotten"}
}

// text converts a value that is bytes in the protocol; the client returns bytes or a string.
func text(value any) string {
	if bytes, ok := value.([]byte); ok {
		return string(bytes)
	}
	return fmt.Sprint(value)
}

func number(value any) uint64 {
	switch n := value.(type) {
	case uint64:
		return n
	case int64:
		return uint64(n)
	}
	log.Fatalf("%v (%T) is no number", value, value)
	return 0
}

func receive[T any](what string, from <-chan T) T {
	select {
	case value, open := <-from:
		if !open {
			log.Fatalf("the stream ended before %s", what)
		}
		return value
	case <-time.After(deadline):
		log.Fatalf("no %s within %s", what, deadline)
	}
	panic("unreachable")
}

func until(what string, holds func() bool) {
	end := time.Now().Add(deadline)
	for !holds() {
		if time.Now().After(end) {
			log.Fatalf("not so within %s: %s", deadline, what)
		}
		time.Sleep(50 * time.Millisecond)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Output(2, err.Error())
		panic(err)
	}
}
