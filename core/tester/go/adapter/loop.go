package adapter

const (
	turnsUntilBusy = 200000 // At one instant. No loop that computes something in these labs needs as many.
	turnsPerPause  = 200    // Once the loop is known to be busy.
)

// Loop watches one of the solution's loops. Virtual time passes only while every goroutine waits, so a loop that
// spins until another goroutine changes a variable would never end.
type Loop struct {
	Place string // Such as "raft.go:412".

	instant int64
	turns   int
	isBusy  bool
}

// Enter is called before the loop, so that many short runs of it do not add up.
func (l *Loop) Enter() { l.turns = 0 }

// Turn is called at the start of the loop's body, and pauses a loop that keeps running.
func (l *Loop) Turn() {
	if instant := now(); instant != l.instant {
		l.instant, l.turns = instant, 0
	}
	l.turns++
	if l.turns < turnsPerPause || !l.isBusy && l.turns < turnsUntilBusy || !canPause() {
		return
	}
	if !l.isBusy {
		l.isBusy = true
		beginRecord(recordBusyLoop, 0)
		putString(l.Place)
		endRecord()
	}
	l.turns = 0
	pause()
}
