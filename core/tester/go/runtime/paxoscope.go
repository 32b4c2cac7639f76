// This file is added to package runtime of the user's toolchain. runtime_edits.cpp inserts the calls to it.
//
// The program runs on one P without preemption, so none of these variables needs a lock.

package runtime

import "unsafe"

// PaxoscopeOwner is one incarnation of a server. A goroutine refers to its owner through its profiler labels,
// which the goroutines that it creates inherit.
type PaxoscopeOwner struct {
	Server uint64 // From 1; 0 for the adapter itself and for package initialization.
	Dead   bool   // Its goroutines are never woken again.
	Ran    bool   // Set whenever one of its goroutines runs.
	Silent bool   // Its prints are dropped.

	// Received gets a copy of each value that one of its goroutines receives from the channel Watched.
	Watched  unsafe.Pointer
	Received func(value unsafe.Pointer)

	userStream, selectStream uint64
	instantSeed              uint64 // See paxoscopeInstantRand.

	polls    int       // Calls of PaxoscopePoll at one instant.
	pollsAt  int64     // That instant.
	spinners [8]uint64 // The goroutines that were last caught in a busy loop.
}

const (
	paxoscopePollsUntilSleep   = 2000 // By one server at one instant.
	paxoscopeSpinnerPolls      = 16   // By a known busy loop since it last waited.
	paxoscopeSpinnerSleep      = 4e6  // In nanoseconds, as are the following.
	paxoscopeShortestSleep     = 1e6
	paxoscopeSleepOvershoot    = 1e3
	paxoscopeWallClockDistance = 1e3
)

var (
	// PaxoscopePrint receives what is written to any file. It must not block.
	PaxoscopePrint func(text []byte)
	// PaxoscopeExit is called by os.Exit.
	PaxoscopeExit func(code int)
	// PaxoscopeRunning receives the server of each goroutine that starts to run.
	PaxoscopeRunning *uint64
	// PaxoscopeAtomic is positive while the running goroutine must not be put to sleep.
	PaxoscopeAtomic int

	paxoscopeNobody    PaxoscopeOwner
	paxoscopeDriver    guintptr // The goroutine in PaxoscopeWaitUntilIdle.
	paxoscopeWallShift int64    // Makes programs that seed from the clock differ from seed to seed.
	paxoscopeHeldLocks int      // Taken by the running goroutine since it last waited.
	paxoscopeRunPolls  int      // Calls of PaxoscopePoll by the running goroutine since it last waited.
)

// paxoscopeNext is the SplitMix64 generator.
//
//go:nosplit
func paxoscopeNext(stream *uint64) uint64 {
	*stream += 0x9e3779b97f4a7c15
	z := *stream
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// Seed starts the owner's random streams.
func (o *PaxoscopeOwner) Seed(seed uint64) {
	o.userStream = paxoscopeNext(&seed)
	o.selectStream = paxoscopeNext(&seed)
	o.instantSeed = paxoscopeNext(&seed)
}

// PaxoscopeSeed seeds what belongs to no server.
func PaxoscopeSeed(seed uint64) {
	paxoscopeNobody.Seed(seed)
	paxoscopeWallShift = int64(paxoscopeNext(&seed)%3600) * 1e9
}

// PaxoscopeCurrent returns the owner of the running goroutine.
//
//go:nosplit
func PaxoscopeCurrent() *PaxoscopeOwner {
	if labels := getg().labels; labels != nil {
		return (*PaxoscopeOwner)(labels)
	}
	return &paxoscopeNobody
}

// PaxoscopeBecome hands the running goroutine to an owner. It does not return if the owner is dead.
func PaxoscopeBecome(o *PaxoscopeOwner) {
	if o.Dead {
		block()
	}
	getg().labels = unsafe.Pointer(o)
	paxoscopeSwitch(getg())
}

// PaxoscopeEachGoroutine visits the goroutines that have an owner.
func PaxoscopeEachGoroutine(visit func(id uint64, o *PaxoscopeOwner)) {
	forEachGRace(func(gp *g) {
		if gp.labels != nil {
			visit(gp.goid, (*PaxoscopeOwner)(gp.labels))
		}
	})
}

// PaxoscopeGoroutineID returns the ID that the running goroutine has in a stack dump.
func PaxoscopeGoroutineID() uint64 { return getg().goid }

// paxoscopeReceived copies the value to the heap, because the stack may move while the adapter reads it.
func paxoscopeReceived(c *hchan, ep unsafe.Pointer) {
	if o := PaxoscopeCurrent(); o.Watched == unsafe.Pointer(c) && ep != nil {
		value := newobject(c.elemtype)
		typedmemmove(c.elemtype, value, ep)
		o.Received(value)
	}
}

// paxoscopeSwitch is called before gp runs.
func paxoscopeSwitch(gp *g) {
	paxoscopeHeldLocks, paxoscopeRunPolls = 0, 0
	if o := (*PaxoscopeOwner)(gp.labels); o != nil && PaxoscopeRunning != nil {
		o.Ran = true
		*PaxoscopeRunning = o.Server
	}
}

func paxoscopeIsDead(gp *g) bool {
	return gp.labels != nil && (*PaxoscopeOwner)(gp.labels).Dead
}

// PaxoscopeWaitUntilIdle returns when no other goroutine can run at the current time.
func PaxoscopeWaitUntilIdle() {
	paxoscopeDriver.set(getg())
	gopark(nil, nil, waitReasonZero, traceBlockGeneric, 1)
}

// paxoscopeIdle gives the scheduler, which has found no work, the goroutine that waits for this.
func paxoscopeIdle() (*g, bool) {
	gp := paxoscopeDriver.ptr()
	paxoscopeDriver = 0
	return gp, false
}

// PaxoscopeAdvance moves the clock to the next timer, in whole microseconds, but by at most limit nanoseconds.
func PaxoscopeAdvance(limit int64) {
	step := timeSleepUntil() - faketime
	if step < limit {
		limit = max(step+999, 1000) / 1000 * 1000
	}
	faketime += limit
}

// PaxoscopeHeapBytes returns the size of the heap, garbage included.
func PaxoscopeHeapBytes() uint64 {
	return gcController.heapLive.Load()
}

// PaxoscopeCollect collects garbage while the program is idle, without changing the later order of goroutines.
func PaxoscopeCollect() {
	tick := getg().m.p.ptr().schedtick
	GC()
	PaxoscopeWaitUntilIdle()
	getg().m.p.ptr().schedtick = tick
}

// PaxoscopeRand is the source of math/rand.
//
//go:linkname PaxoscopeRand
func PaxoscopeRand() uint64 {
	return paxoscopeNext(&PaxoscopeCurrent().userStream)
}

// paxoscopeInstantRand decides the order of maps and the last digits of the wall clock. It depends only on the server
// and the time, so that adding a print, which may use both, does not change the run.
//
//go:nosplit
func paxoscopeInstantRand() uint64 {
	stream := PaxoscopeCurrent().instantSeed + uint64(faketime)
	return paxoscopeNext(&stream)
}

func paxoscopeSelectOrder(n uint32) uint32 {
	return uint32(paxoscopeNext(&PaxoscopeCurrent().selectStream) % uint64(n))
}

// paxoscopeNow is time.Now. Programs seed generators from the wall clock, or use its last digits as a random
// number, so each server reads a slightly different one. The monotonic clock is exact.
func paxoscopeNow() (sec int64, nsec int32, mono int64) {
	offset := PaxoscopeCurrent().Server*paxoscopeWallClockDistance + paxoscopeInstantRand()%paxoscopeWallClockDistance
	wall := faketime + paxoscopeWallShift + int64(offset)
	return wall / 1e9, int32(wall % 1e9), faketime
}

// PaxoscopeDelay returns how long a sleep or a timer really takes. As on a real machine, it is a little longer than
// requested, which comparisons such as time.Since(start) > timeout rely on, and never just a few nanoseconds.
func PaxoscopeDelay(ns int64) int64 {
	if ns <= 0 || ns > maxWhen-paxoscopeSleepOvershoot {
		return ns
	}
	return max(ns, paxoscopeShortestSleep) + paxoscopeSleepOvershoot
}

// PaxoscopeLocked is called after a mutex has been locked.
func PaxoscopeLocked() {
	paxoscopeHeldLocks++
}

// PaxoscopeUnlocked is called after a mutex has been unlocked.
func PaxoscopeUnlocked() {
	if paxoscopeHeldLocks > 0 {
		paxoscopeHeldLocks--
	}
	PaxoscopePoll()
}

// PaxoscopeCanSleep returns whether the running goroutine may be put to sleep.
func PaxoscopeCanSleep() bool {
	gp := getg()
	return gp.labels != nil && PaxoscopeAtomic == 0 && gp.m.locks == 0
}

// PaxoscopeHoldsLock returns whether the running goroutine holds a lock that it has taken since it last waited.
func PaxoscopeHoldsLock() bool { return paxoscopeHeldLocks > 0 }

// PaxoscopePause puts a busy loop to sleep, and remembers its locks.
func PaxoscopePause() {
	locks := paxoscopeHeldLocks
	timeSleep(paxoscopeSpinnerSleep)
	paxoscopeHeldLocks = locks
}

// PaxoscopePoll is called by the operations that busy loops consist of. Virtual time passes only while every
// goroutine waits, so a goroutine that keeps polling is put to sleep, at a moment when it holds no lock.
//
//go:yeswritebarrierrec
func PaxoscopePoll() {
	gp := getg()
	o := (*PaxoscopeOwner)(gp.labels)
	if paxoscopeHeldLocks > 0 || !PaxoscopeCanSleep() {
		return
	}
	if o.pollsAt != faketime {
		o.polls, o.pollsAt = 0, faketime
	}
	o.polls++
	paxoscopeRunPolls++
	known := false
	if paxoscopeRunPolls >= paxoscopeSpinnerPolls {
		for _, id := range o.spinners {
			known = known || id == gp.goid
		}
	}
	if !known {
		if o.polls < paxoscopePollsUntilSleep {
			return
		}
		copy(o.spinners[1:], o.spinners[:])
		o.spinners[0], o.polls = gp.goid, 0
	}
	timeSleep(paxoscopeSpinnerSleep)
}

// paxoscopePrintln takes the output of the built-in print and println. It leaves the runtime's own messages, which
// are written from the system stack, on standard error.
func paxoscopePrintln(text []byte) bool {
	gp := getg()
	if gp == nil || gp.labels == nil || gp.writebuf != nil || gp.m.dying > 0 || PaxoscopePrint == nil {
		return false
	}
	PaxoscopePrint(*(*[]byte)(noescape(unsafe.Pointer(&text))))
	return true
}
