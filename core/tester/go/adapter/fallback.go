//go:build !paxoscope_exact
// +build !paxoscope_exact

package adapter

// This file drives an unedited runtime with the faketime tag, whose clock jumps to the next timer whenever every
// goroutine is waiting. Goroutines may be preempted, and the same seed may give another run.

import (
	"log"
	"math/rand"
	"reflect"
	"runtime"
	"strings"
	"sync"
	"time"
	"unsafe"
)

// owner is one incarnation of a server. See PaxoscopeOwner in the edited runtime.
type owner struct {
	Server            uint64
	Dead, Ran, Silent bool
}

type lock = sync.Mutex

var (
	epoch    = time.Now()
	nobody   owner
	activity = make(chan struct{}, 1)
)

//go:linkname setProfilerLabels runtime/pprof.runtime_setProfLabel
func setProfilerLabels(labels unsafe.Pointer)

//go:linkname profilerLabels runtime/pprof.runtime_getProfLabel
func profilerLabels() unsafe.Pointer

// logWriter attributes the output of package log to its server. Other output reaches the parent through a pipe.
type logWriter struct{}

func (logWriter) Write(text []byte) (int, error) {
	reportPrint(text)
	var callers [4]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers[:])])
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if strings.HasPrefix(frame.Function, "log.Fatal") {
			abort(abortExit, "os.Exit(1)")
		}
	}
	return len(text), nil
}

func installHooks() {
	rand.Seed(int64(header.seed))
	log.SetOutput(logWriter{})
}

func newOwner(server int, seed uint64) *owner { return &owner{Server: uint64(server)} }

// currentOwner does not know the owner of a function that time.AfterFunc has started.
func currentOwner() *owner {
	if labels := profilerLabels(); labels != nil {
		return (*owner)(labels)
	}
	return &nobody
}

func become(o *owner) {
	setProfilerLabels(unsafe.Pointer(o))
	o.Ran = true
}

func eachGoroutine(func(id uint64, o *owner)) {}

func goroutineID() uint64 { return 0 }

// watchReceives does nothing, because a goroutine in between would add a place to the channel's buffer.
func watchReceives(*owner, reflect.Value, func(reflect.Value)) {}

// stop calls Kill, as the course's tester does. Whatever keeps running is cut off from the rest.
func stop(s *server) {
	parts := s.store.services
	if !isStore() {
		parts = []interface{}{s.raft}
	}
	for _, part := range parts {
		if killable, ok := part.(interface{ Kill() }); ok {
			go func() {
				become(s.owner)
				killable.Kill()
			}()
		}
	}
}

// noteActivity makes advance return, so that the owner's state is read.
func noteActivity(o *owner) {
	o.Ran = true
	select {
	case activity <- struct{}{}:
	default:
	}
}

// now hides the nanoseconds by which settle may have overrun the deadline.
func now() int64 {
	if elapsed := time.Since(epoch).Microseconds(); elapsed < header.deadline {
		return elapsed
	}
	return header.deadline
}

// canPause returns false while packages are being initialized, when the clock must not move.
func canPause() bool { return servers != nil }

// pause lets time pass in a busy loop.
func pause() { time.Sleep(4 * time.Millisecond) }

// settle returns when every other goroutine is waiting, which is the only way for the clock to move.
func settle() { time.Sleep(time.Nanosecond) }

// advance lets time pass until a server does something or the deadline comes, and settles.
func advance() {
	timer := time.NewTimer(timeToDeadline())
	select {
	case <-timer.C:
	case <-activity:
		timer.Stop()
	}
	settle()
}
