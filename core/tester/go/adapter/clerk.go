package adapter

import (
	"reflect"
	"strconv"
	"strings"
)

// clerk is one client of the key/value lab. It never crashes.
type clerk struct {
	id        int
	owner     *owner
	value     reflect.Value // What MakeClerk has returned, from the first operation on.
	operation int           // The number of its latest operation.
}

type operation struct {
	number, action, version int
	key, value              string
}

// The methods of a Clerk, in the order of ClerkAction.
var clerkMethods = []string{"Get", "Put", "Append"}

var (
	clerks     = map[int]*clerk{}
	clerkCalls []*clerkCall
)

// clerkCall is an RPC from a Clerk to a server.
type clerkCall struct {
	*call
	number int
}

func clerkWithID(id int) *clerk {
	if clerks[id] == nil {
		clerks[id] = &clerk{id: id, owner: newOwner(0, (&server{id: id}).seed(3))}
	}
	return clerks[id]
}

// make calls MakeClerk(ends) or MakeClerk(clnt, names).
func (k *clerk) make() {
	function := reflect.ValueOf(solution.MakeClerk)
	signature := function.Type()
	var arguments []reflect.Value
	switch {
	case signature.NumIn() == 1 && signature.In(0) == reflect.TypeOf(solution.StartKVServer).In(0):
		// The course shuffles this list, so a Clerk cannot count on a position being a server's ID.
		ends := reflect.MakeSlice(signature.In(0), 0, len(servers)-1)
		for i := 1; i < len(servers); i++ {
			end := &End{clerk: k, to: (i+k.id)%(len(servers)-1) + 1}
			ends = reflect.Append(ends, reflect.ValueOf(solution.NewEnd(end)))
		}
		arguments = []reflect.Value{ends}
	case signature.NumIn() == 2 && pointee(signature.In(0)).Name() == "Clnt" && signature.In(1) == reflect.TypeOf([]string{}):
		var names []string
		for i := 1; i < len(servers); i++ {
			names = append(names, serverNamePrefix+strconv.Itoa(i-1))
		}
		client := reflect.New(pointee(signature.In(0)))
		client.Elem().FieldByName("Paxoscope").Set(reflect.ValueOf(k.callByName))
		arguments = []reflect.Value{client, reflect.ValueOf(names)}
	default:
		giveUp("MakeClerk must have the parameters (servers) or (clnt, servers), but it is " + signature.String())
	}
	k.value = reflect.ValueOf(function.Call(arguments)[0].Interface())
}

const serverNamePrefix = "server-0-"

func (k *clerk) callByName(name, method string, args, reply interface{}) bool {
	position, err := strconv.Atoi(strings.TrimPrefix(name, serverNamePrefix))
	if err != nil || position < 0 || position >= len(servers)-1 {
		abort(abortPanic, "there is no server named "+strconv.Quote(name))
	}
	return (&End{clerk: k, to: position + 1}).Call(method, args, reply)
}

// arguments returns what the operation's method takes, after checking its signature.
func (o operation) arguments(method reflect.Value) []reflect.Value {
	values := []interface{}{o.key, o.value, o.version}
	name := clerkMethods[o.action]
	if !method.IsValid() || method.Type().NumIn() > len(values) || name == "Get" && method.Type().NumOut() == 0 {
		giveUp("the Clerk must have the lab's method " + name)
	}
	var arguments []reflect.Value
	for i := 0; i < method.Type().NumIn(); i++ {
		value, wanted := reflect.ValueOf(values[i]), method.Type().In(i)
		if value.Kind() != wanted.Kind() && !(isInteger(value.Type()) && isInteger(wanted)) {
			giveUp("the Clerk's method " + name + " must have the lab's parameters, but it is " + method.Type().String())
		}
		arguments = append(arguments, value.Convert(wanted))
	}
	return arguments
}

func (k *clerk) invoke(o operation) {
	k.operation = o.number
	go func() {
		become(k.owner)
		if !k.value.IsValid() {
			k.make()
		}
		method := k.value.MethodByName(clerkMethods[o.action])
		results := method.Call(o.arguments(method))
		// Get returns a value, or a value, a version and an error. Put returns nothing, or an error.
		var value, failure string
		var version int64
		for i, result := range results {
			if number, ok := integerOf(result); ok {
				version = number
			} else if result.Kind() == reflect.String && i == 0 && clerkMethods[o.action] == "Get" {
				value = result.String()
			} else if result.Kind() == reflect.String {
				failure = result.String()
			}
		}
		beginRecord(recordReturned, 0)
		putInt(int64(o.number))
		putString(value)
		putInt(version)
		putString(failure)
		endRecord()
		wakeParent(k.owner)
	}()
}

func (k *clerk) send(c *call) {
	var arguments commandText
	arguments.add(c.args, 0)
	beginRecord(recordCallSent, c.end.to)
	putInt(int64(k.operation))
	putBytes(arguments.bytes)
	clerkCalls = append(clerkCalls, &clerkCall{call: c, number: len(clerkCalls)})
	endRecord()
	wakeParent(k.owner)
}

func (c *clerkCall) serve() {
	s := servers[c.end.to]
	setGoroutineJob(firstHandlerJob + c.number)
	if !c.runHandler(s) {
		return
	}
	beginRecord(recordCallAnswered, s.id)
	putInt(int64(c.number))
	describe(c.reply, new(int))
	endRecord()
	wakeParent(s.owner)
}

// returnToClerk lets the Clerk's Call return. The parent ends each call once.
func (c *clerkCall) returnToClerk(delivered bool) { c.result <- delivered }

// wakeParent ends the current request at this instant, so that the parent can react.
func wakeParent(o *owner) {
	sentSinceRequest = true
	noteActivity(o)
}
