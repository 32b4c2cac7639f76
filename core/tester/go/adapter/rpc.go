package adapter

import (
	"bytes"
	"reflect"
	"strings"
)

// End is the connection from one incarnation of a server to another server.
type End struct {
	from  *server
	clerk *clerk // Instead of from, for the end of a Clerk.
	to    int
}

// call is one RPC. Its request and its reply are two messages.
type call struct {
	end         *End
	method      string
	request     int           // The ID of its request.
	args, reply reflect.Value // Pointers to copies, which nobody else refers to.
	result      chan bool
	finished    bool
}

const maxMessagesPerInstant = 10000

var (
	calls             = []*call{nil} // By message ID.
	sentSinceRequest  bool
	lastSendTime      int64
	messagesAtInstant int
)

// Call sends a request, and waits until the parent has delivered the reply or lost either message.
func (e *End) Call(method string, args interface{}, reply interface{}) bool {
	if e.from != nil && e.from.owner.Dead {
		select {}
	}
	if args == nil {
		abort(abortPanic, "the arguments of "+method+" are nil")
	}
	c := &call{end: e, method: method, result: make(chan bool, 1)}
	c.args = newValueOf(reflect.TypeOf(args))
	transfer(args, c.args.Interface(), "the arguments of ", method)
	if e.clerk != nil {
		e.clerk.send(c)
	} else {
		c.send(e.from, e.to, c.args)
	}
	delivered := <-c.result
	if delivered {
		// As in the course, gob leaves a field of the caller's reply unchanged if the handler left it zero.
		transfer(c.reply.Interface(), reply, "the reply to ", method)
		c.reply = reflect.Value{}
	}
	return delivered
}

// send reports the call's request or, the second time, its reply.
func (c *call) send(from *server, to int, body reflect.Value) {
	snapshotIndex := 0
	if isStore() {
		snapshotIndex = from.store.snapshotIndexIn(body)
	}
	beginRecord(recordSent, from.id)
	putInt(int64(to))
	putInt(int64(c.request))
	putString(c.method)
	describe(body, &snapshotIndex)
	putInt(int64(snapshotIndex))
	if c.request == 0 {
		c.request = len(calls)
	}
	calls = append(calls, c)
	sentSinceRequest = true
	if now() != lastSendTime {
		lastSendTime, messagesAtInstant = now(), 0
	}
	messagesAtInstant++
	endRecord()
	if messagesAtInstant > maxMessagesPerInstant {
		abort(abortEndlessLoop, "it was stopped after 10,000 messages at one instant")
	}
	noteActivity(from.owner)
}

func deliver(message int) {
	if c := calls[message]; message == c.request {
		go c.handle(servers[c.end.to])
	} else {
		c.finish(true)
	}
}

func lose(message int) { calls[message].finish(false) }

func (c *call) finish(delivered bool) {
	if !c.finished && !c.end.from.owner.Dead {
		c.finished = true
		c.result <- delivered
		noteActivity(c.end.from.owner)
	}
}

func (c *call) handle(s *server) {
	if c.runHandler(s) {
		c.send(s, c.end.from.id, c.reply)
	}
}

// runHandler returns false if the server has crashed meanwhile.
func (c *call) runHandler(s *server) bool {
	become(s.owner)
	<-s.made
	handler := s.handler(c.method)
	args, argsType := c.args, handler.Type().In(0)
	c.args = reflect.Value{}
	if args.Type() != argsType && args.Type().Elem() != argsType {
		converted := newValueOf(argsType)
		transfer(args.Interface(), converted.Interface(), "the arguments of ", c.method)
		args = converted
	}
	if args.Type() != argsType {
		args = args.Elem()
	}
	reply := reflect.New(handler.Type().In(1).Elem())
	handler.Call([]reflect.Value{args, reply})
	if s.owner.Dead {
		return false
	}
	c.reply = newValueOf(reply.Type())
	transfer(reply.Interface(), c.reply.Interface(), "the reply to ", c.method)
	return true
}

// handler returns the method that a name such as "Raft.AppendEntries" stands for.
func (s *server) handler(name string) reflect.Value {
	tableLock.Lock()
	method, known := s.handlers[name]
	if !known {
		method = s.receiver(name).MethodByName(name[strings.LastIndex(name, ".")+1:])
		s.handlers[name] = method
	}
	tableLock.Unlock()
	if !method.IsValid() || method.Type().NumIn() != 2 || method.Type().In(1).Kind() != reflect.Ptr {
		abort(abortPanic, "labrpc: "+name+" is not an exported method with the parameters args and *reply")
	}
	return method
}

// newValueOf returns a pointer to a zero value of t, or of what t points to.
func newValueOf(t reflect.Type) reflect.Value {
	for t.Kind() == reflect.Ptr {
		t = t.Elem()
	}
	return reflect.New(t)
}

// All messages pass through one gob stream, because setting up a stream costs many times more than a message.
var stream struct {
	lock    lock
	buffer  bytes.Buffer
	encoder Encoder
	decoder Decoder
}

// transfer encodes `from` with the solution's labgob, and decodes it into `to`.
func transfer(from, to interface{}, part, method string) {
	stream.lock.Lock()
	defer stream.lock.Unlock()
	if stream.encoder == nil {
		stream.encoder, stream.decoder = solution.NewEncoder(&stream.buffer), solution.NewDecoder(&stream.buffer)
	}
	if err := stream.encoder.Encode(from); err != nil {
		abort(abortPanic, "labgob cannot encode "+part+method+": "+err.Error())
	}
	if err := stream.decoder.Decode(to); err != nil {
		abort(abortPanic, "labgob cannot decode "+part+method+": "+err.Error())
	}
}
