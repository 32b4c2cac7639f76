//go:build paxoscope_exact
// +build paxoscope_exact

package adapter

// This file drives the edited runtime, in which a seed determines the whole run.

import (
	"reflect"
	"runtime"
	"strconv"
	"time"
	"unsafe"
)

type owner = runtime.PaxoscopeOwner

// lock needs no mutex, since goroutines switch only when they wait. It keeps the runtime from mistaking the adapter's
// work for a busy loop.
type lock struct{}

func (lock) Lock()   { runtime.PaxoscopeAtomic++ }
func (lock) Unlock() { runtime.PaxoscopeAtomic-- }

// Most runs end before they have produced this much garbage.
const garbageBytes = 128 << 20

var (
	epoch     = time.Now()
	clock     int64
	collectAt = uint64(garbageBytes)
)

func installHooks() {
	runtime.PaxoscopeSeed(header.seed)
	runtime.PaxoscopeRunning = &header.runningServer
	runtime.PaxoscopePrint = reportPrint
	runtime.PaxoscopeExit = func(code int) { abort(abortExit, "os.Exit("+strconv.Itoa(code)+")") }
}

func newOwner(server int, seed uint64) *owner {
	o := &owner{Server: uint64(server)}
	o.Seed(seed)
	return o
}

func currentOwner() *owner { return runtime.PaxoscopeCurrent() }

func become(o *owner) { runtime.PaxoscopeBecome(o) }

func eachGoroutine(visit func(id uint64, o *owner)) { runtime.PaxoscopeEachGoroutine(visit) }

func goroutineID() uint64 { return runtime.PaxoscopeGoroutineID() }

// watchReceives makes the runtime pass a copy of each value that the owner receives from the channel to report.
func watchReceives(o *owner, channel reflect.Value, report func(reflect.Value)) {
	o.Watched = channel.UnsafePointer()
	o.Received = func(value unsafe.Pointer) { report(reflect.NewAt(channel.Type().Elem(), value).Elem()) }
}

// stop has nothing to do, because the runtime never wakes the goroutines of a dead owner.
func stop(*server) {}

// noteActivity has nothing to do, because the runtime sets Ran and advance returns after every instant.
func noteActivity(*owner) {}

func now() int64 { return clock }

func canPause() bool { return runtime.PaxoscopeCanSleep() }

// pause lets time pass in a busy loop.
func pause() {
	if runtime.PaxoscopeHoldsLock() {
		pauseWithLock()
	} else {
		runtime.PaxoscopePause()
	}
}

// pauseWithLock tells the parent, by its name in a stack dump, that the loop holds a lock.
func pauseWithLock() { runtime.PaxoscopePause() }

// settle returns when every other goroutine is waiting.
func settle() { runtime.PaxoscopeWaitUntilIdle() }

// advance lets time pass until the next timer or the deadline, and settles.
func advance() {
	if runtime.PaxoscopeHeapBytes() > collectAt {
		runtime.PaxoscopeCollect()
		collectAt = runtime.PaxoscopeHeapBytes() + garbageBytes
	}
	runtime.PaxoscopeAdvance(timeToDeadline().Nanoseconds())
	clock = time.Since(epoch).Microseconds()
	header.now = clock
	settle()
}
