// The node of store.py, in Go.
package main

import (
	secure "crypto/rand"
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"runtime"
	"sync"
	"time"
)

type body map[string]any

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

var (
	lock      sync.Mutex
	me        string
	store     = map[any]any{}
	forwarded = map[any]message{}
	forwardID float64
	output    = json.NewEncoder(os.Stdout)
)

// send requires the lock.
func send(dest string, content body) {
	if err := output.Encode(message{me, dest, content}); err != nil {
		panic(err)
	}
}

func reply(request message, content body) {
	content["in_reply_to"] = request.Body["msg_id"]
	send(request.Src, content)
}

func apply(request body) body {
	kind, key := request["type"], request["key"]
	value, exists := store[key]
	switch {
	case kind == "write":
		store[key] = request["value"]
	case !exists:
		return body{"type": "error", "code": 20}
	case kind == "read":
		return body{"type": "read_ok", "value": value}
	case value != request["from"]:
		return body{"type": "error", "code": 22}
	default:
		store[key] = request["to"]
	}
	return body{"type": fmt.Sprint(kind, "_ok")}
}

func handle(received message) {
	time.Sleep(time.Duration(1000+rand.Intn(3000)) * time.Microsecond)
	lock.Lock()
	defer lock.Unlock()
	if id, isReply := received.Body["in_reply_to"]; isReply {
		if request, waiting := forwarded[id]; waiting {
			delete(forwarded, id)
			reply(request, received.Body)
		}
	} else if me == "n0" {
		reply(received, apply(received.Body))
	} else {
		forwardID++
		forwarded[forwardID] = message{Src: received.Src, Body: body{"msg_id": received.Body["msg_id"]}}
		received.Body["msg_id"] = forwardID
		send("n0", received.Body)
	}
}

func tick() {
	closed := make(chan bool)
	close(closed)
	for {
		<-time.After(time.Duration(200+rand.Intn(100)) * time.Millisecond)
		order := ""
		for letter := range map[string]bool{"a": true, "b": true, "c": true, "d": true} {
			select {
			case <-closed:
				order += letter
			case <-closed:
				order += letter + "!"
			}
		}
		noise := make([]byte, 4)
		if _, err := secure.Read(noise); err != nil {
			panic(err)
		}
		fmt.Fprintf(os.Stderr, "tick %d %s %x %d %p\n", time.Now().UnixMilli(), order, noise, os.Getpid(), &noise)
		runtime.GC()
	}
}

func main() {
	input := json.NewDecoder(os.Stdin)
	for {
		var received message
		if input.Decode(&received) != nil {
			return
		}
		if received.Body["type"] != "init" {
			go handle(received)
			continue
		}
		lock.Lock()
		me = received.Body["node_id"].(string)
		reply(received, body{"type": "init_ok"})
		lock.Unlock()
		go tick()
	}
}
