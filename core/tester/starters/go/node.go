// The message loop and the timers of a Maelstrom node. You should not need to change this file.
//
// One goroutine runs every handler and timer, one at a time, so your code needs no locks. A handler must never
// sleep or wait: to do something later, set a timer.

package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"time"
)

// A lost request never gets its reply, so only this many callbacks are kept.
const maxOpenCalls = 10_000

// Body is the body of a message to send. Its values may be anything that encoding/json can write.
type Body map[string]any

// Message is a message that has arrived.
type Message struct {
	Src  string          `json:"src"`
	Body json.RawMessage `json:"body"`
}

// Decode reads the body into a struct whose fields have json tags.
func (m Message) Decode(into any) {
	must(json.Unmarshal(m.Body, into))
}

type header struct {
	Type      string `json:"type"`
	MsgID     int    `json:"msg_id"`
	InReplyTo *int   `json:"in_reply_to"`
}

// Timer is an action that will run later.
type Timer struct {
	timer     *time.Timer
	cancelled bool
}

// Cancel keeps the action from running. It does nothing if t is nil.
func (t *Timer) Cancel() {
	if t != nil {
		t.cancelled = true
		t.timer.Stop()
	}
}

// Node connects your code to the other servers and to the clients.
type Node struct {
	ID    string   // This server's name, such as "n0". It is set before start is called.
	Peers []string // The other servers.

	handlers  map[string]func(Message)
	calls     map[int]func(Message)
	tasks     chan func()
	lastMsgID int
}

func NewNode() *Node {
	return &Node{handlers: map[string]func(Message){}, calls: map[int]func(Message){}, tasks: make(chan func())}
}

// Log prints to standard error. Standard output is only for messages.
func Log(values ...any) {
	fmt.Fprintln(os.Stderr, values...)
}

// ReportState tells Paxoscope this server's state, for the lab. If you use it, call it after every change.
func ReportState(state Body) {
	Log("paxoscope-state", encode(state))
}

// On calls handler for each request of this type.
func (n *Node) On(messageType string, handler func(Message)) {
	n.handlers[messageType] = handler
}

// Send sends a message. It may be lost, delayed or duplicated.
func (n *Node) Send(dest string, body Body) {
	fmt.Println(encode(Body{"src": n.ID, "dest": dest, "body": body}))
}

// Reply answers a request.
func (n *Node) Reply(request Message, body Body) {
	var head header
	request.Decode(&head)
	n.Send(request.Src, body.with("in_reply_to", head.MsgID))
}

// Call sends a request. onReply is called at most once, and possibly much later.
func (n *Node) Call(dest string, body Body, onReply func(Message)) {
	n.lastMsgID++
	n.calls[n.lastMsgID] = onReply
	delete(n.calls, n.lastMsgID-maxOpenCalls)
	n.Send(dest, body.with("msg_id", n.lastMsgID))
}

// After calls action once, unless the timer is cancelled first.
func (n *Node) After(delay time.Duration, action func()) *Timer {
	t := &Timer{}
	t.timer = time.AfterFunc(delay, func() {
		n.tasks <- func() {
			if !t.cancelled {
				action()
			}
		}
	})
	return t
}

// Run answers init, calls start, and handles messages and timers until standard input ends.
func (n *Node) Run(start func()) {
	n.On("init", func(request Message) {
		var body struct {
			NodeID  string   `json:"node_id"`
			NodeIDs []string `json:"node_ids"`
		}
		request.Decode(&body)
		n.ID = body.NodeID
		for _, server := range body.NodeIDs {
			if server != n.ID {
				n.Peers = append(n.Peers, server)
			}
		}
		n.Reply(request, Body{"type": "init_ok"})
		start()
	})
	go n.readMessages()
	for task := <-n.tasks; task != nil; task = <-n.tasks {
		task()
	}
}

func (n *Node) readMessages() {
	input := json.NewDecoder(os.Stdin)
	for {
		var message Message
		err := input.Decode(&message)
		if errors.Is(err, io.EOF) {
			n.tasks <- nil
			return
		}
		must(err)
		n.tasks <- func() { n.dispatch(message) }
	}
}

func (n *Node) dispatch(message Message) {
	var head header
	message.Decode(&head)
	if head.InReplyTo != nil {
		if onReply, open := n.calls[*head.InReplyTo]; open {
			delete(n.calls, *head.InReplyTo)
			onReply(message)
		}
	} else if handler, known := n.handlers[head.Type]; known {
		handler(message)
	} else {
		Log("no handler for", head.Type, "from", message.Src)
	}
}

// with returns a copy of the body that has one more field.
func (b Body) with(name string, value any) Body {
	extended := Body{}
	for key, old := range b {
		extended[key] = old
	}
	extended[name] = value
	return extended
}

func encode(body Body) string {
	text, err := json.Marshal(body)
	must(err)
	return string(text)
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
