// Package adapter runs all servers of a solution to the Raft lab in one process, on behalf of `paxoscope test`.
//
// It only executes and reports: the parent decides the fate of every message, and judges the run. The solution's
// labrpc package imports it, so it is initialized before the solution.
package adapter

import (
	"encoding/binary"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"syscall"
	"time"
)

// Encoder is labgob's encoder.
type Encoder interface{ Encode(interface{}) error }

// Decoder is labgob's decoder.
type Decoder interface{ Decode(interface{}) error }

// Solution holds the parts of the solution that the adapter calls. Their types vary, so they are used by reflection.
type Solution struct {
	Make          interface{}
	MakePersister interface{}
	NewEncoder    func(io.Writer) Encoder
	NewDecoder    func(io.Reader) Decoder
	// NewEnd returns a *labrpc.ClientEnd whose Call method calls end.Call.
	NewEnd func(end *End) interface{}
	// The solution's own tester asks CondInstallSnapshot before it restores a snapshot.
	AsksBeforeRestoring bool
	// The key/value lab has these two instead of Make and MakePersister.
	StartKVServer, MakeClerk interface{}
}

const (
	maxStackBytes = 64 << 20 // Ends an endless recursion with its own message, before the memory limit.
	maxFileBytes  = 256 << 20
	maxPrintBytes = 64 << 10 // Of a longer write, only the size is reported.
	maxDumpBytes  = 32 << 20
)

var (
	solution   Solution
	recordLock lock // Held from beginRecord to endRecord.
	tableLock  lock // Protects the tables of snapshots and handlers.
)

func init() {
	openChannel()
	// Log files of the solution go to a directory that the parent removes.
	if err := os.Chdir(os.Args[1]); err != nil {
		giveUp(err.Error())
	}
	os.Args = os.Args[:1]
	syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: maxFileBytes, Max: maxFileBytes})
	debug.SetMaxStack(maxStackBytes)
	installHooks()
	awaitRequest()
}

// Run serves the parent's requests, and never returns.
func Run(s Solution) {
	solution = s
	servers = make([]*server, header.servers+1)
	if isStore() {
		header.commandCount = 0 // No number in a message is a command of ours.
	}
	settle()
	for {
		sentSinceRequest = false
		applyInputs()
		observeServers()
		for !sentSinceRequest && now() < header.deadline {
			advance()
			observeServers()
		}
		recordLock.Lock()
		respond(responseDone)
		recordLock.Unlock()
	}
}

func applyInputs() {
	inputs := memory[inputOffset : inputOffset+int(header.inputSize)]
	next := func() int {
		number, size := binary.Varint(inputs)
		inputs = inputs[size:]
		return int(number)
	}
	nextText := func() string {
		size := next()
		text := string(inputs[:size])
		inputs = inputs[size:]
		return text
	}
	for len(inputs) > 0 {
		kind := next()
		subject := next()
		command := next()
		switch kind {
		case inputStart:
			startServer(subject)
		case inputCrash:
			servers[subject].crash()
		case inputDeliver:
			deliver(subject)
		case inputLose:
			lose(subject)
		case inputPropose:
			servers[subject].propose(command)
		case inputListGoroutines:
			reportGoroutines()
		case inputDelayService:
			servers[subject].serviceDelay = time.Duration(command) * time.Microsecond
		case inputInvoke:
			request := operation{number: command, action: next(), version: next(), key: nextText(), value: nextText()}
			clerkWithID(subject).invoke(request)
		case inputDeliverCall:
			go clerkCalls[subject].serve()
		case inputEndCall:
			clerkCalls[subject].returnToClerk(command != 0)
		}
		settle()
	}
}

// reportPrint reports output of the running goroutine. The parent divides it into lines.
func reportPrint(text []byte) {
	o := currentOwner()
	if o.Silent || o.Dead {
		return
	}
	beginRecord(recordPrint, int(o.Server))
	putInt(int64(len(text)))
	if len(text) > maxPrintBytes {
		text = text[:maxPrintBytes]
	}
	putBytes(text)
	endRecord()
}

func reportGoroutines() {
	dump := make([]byte, maxDumpBytes)
	dump = dump[:runtime.Stack(dump, true)]
	beginRecord(recordGoroutines, 0)
	putBytes(dump)
	eachGoroutine(func(id uint64, o *owner) {
		if !o.Dead {
			putInt(int64(id))
			putInt(int64(o.Server))
			putInt(int64(goroutineJobs[id]))
		}
	})
	putInt(0)
	endRecord()
}

// abort ends the run, and blames the running goroutine.
func abort(kind int, text string) {
	stack := debug.Stack()
	beginRecord(recordAborted, int(currentOwner().Server))
	putInt(int64(kind))
	putString(text)
	putBytes(stack)
	endRecord()
	syscall.Exit(1)
}

// giveUp reports that the solution cannot be tested at all.
func giveUp(reason string) {
	beginRecord(recordUnusable, 0)
	putString(reason)
	endRecord()
	syscall.Exit(1)
}

// timeToDeadline returns at most an hour, so that a distant deadline cannot overflow.
func timeToDeadline() time.Duration {
	if left := header.deadline - now(); left < time.Hour.Microseconds() {
		return time.Duration(left) * time.Microsecond
	}
	return time.Hour
}
