package adapter

import (
	"reflect"
)

type optional struct {
	known bool
	value int64
}

type logEntry struct {
	term    optional
	command int
}

// summary is a server's state without its log.
type summary struct {
	term                               int
	leads, hasLog                      bool
	commitIndex, lastApplied, votedFor optional
}

// observer reports the changes of one server's state.
type observer struct {
	owner    *owner // Of the goroutine that calls GetState.
	probing  bool   // That goroutine has not finished.
	late     bool   // It had to wait for a lock, so other goroutines may have run since GetState read the state.
	reported bool
	last     summary
	log      []logEntry // As last reported.
	scratch  []logEntry
}

var raftLayout *layout

// observeServers reports the state of each server that has run. Every goroutine must be waiting.
//
// A server whose lock is held may be halfway through a change, so it is observed only once GetState returns at once.
func observeServers() {
	for _, s := range servers {
		if s == nil || s.owner.Dead || !s.owner.Ran || s.raft == nil || s.observer.probing {
			continue
		}
		s.observer.probing, s.observer.late = true, false
		go s.probe()
		settle()
		s.observer.late = s.observer.probing
		s.owner.Ran = s.observer.late
	}
}

func (s *server) probe() {
	o := &s.observer
	become(o.owner)
	term, leads := s.raft.GetState()
	if !o.late && !o.owner.Dead {
		o.report(s, summary{term: term, leads: leads})
		if isStore() {
			s.reportSizes()
		}
	}
	o.probing = false
}

func (o *observer) report(s *server, state summary) {
	raft := reflect.ValueOf(s.raft)
	if raftLayout == nil {
		raftLayout = findLayout(raft)
	}
	state.commitIndex = optionalOf(raftLayout.commitIndex.in(raft))
	state.lastApplied = optionalOf(raftLayout.lastApplied.in(raft))
	state.votedFor = optionalOf(raftLayout.votedFor.in(raft))
	log, hasLog := raftLayout.readLog(raft, o.scratch[:0])
	state.hasLog = hasLog

	kept := 0
	for kept < len(log) && kept < len(o.log) && log[kept] == o.log[kept] {
		kept++
	}
	changed := !o.reported || state != o.last || kept != len(log) || kept != len(o.log)
	o.reported, o.last, o.log, o.scratch = true, state, log, o.log
	if !changed {
		return
	}
	beginRecord(recordState, s.id)
	putInt(int64(state.term))
	putBool(state.leads)
	putOptional(state.commitIndex)
	putOptional(state.lastApplied)
	putOptional(state.votedFor)
	putBool(state.hasLog)
	putInt(int64(kept))
	putInt(int64(len(log) - kept))
	for _, entry := range log[kept:] {
		putOptional(entry.term)
		putInt(int64(entry.command))
	}
	endRecord()
}

// readLog appends the server's log to entries. It returns false, and appends nothing, if the log is not known.
func (l *layout) readLog(raft reflect.Value, entries []logEntry) ([]logEntry, bool) {
	log := l.log.in(raft)
	switch log.Kind() {
	case reflect.Slice:
		for i, n := 0, log.Len(); i < n; i++ {
			entries = append(entries, l.readEntry(log.Index(i)))
		}
	case reflect.Map:
		for _, key := range sortedKeys(log) {
			entries = append(entries, l.readEntry(log.MapIndex(key)))
		}
	default:
		return entries, false
	}
	if terms := l.terms.in(raft); terms.IsValid() && terms.Len() == len(entries) {
		for i := range entries {
			entries[i].term = optionalOf(terms.Index(i))
		}
	}
	for i := 0; !l.logConfirmed && i < len(entries); i++ {
		l.logConfirmed = entries[i].command != 0
	}
	if !l.logConfirmed {
		return entries[:0], false
	}
	return entries, true
}

func (l *layout) readEntry(v reflect.Value) logEntry {
	if v.Kind() == reflect.Ptr {
		v = v.Elem()
	}
	if v.Kind() != reflect.Struct {
		return logEntry{command: commandIn(v)}
	}
	entry := logEntry{command: commandIn(v.Field(l.entryCommand))}
	if l.entryTerm >= 0 {
		entry.term = optionalOf(v.Field(l.entryTerm))
	}
	return entry
}

func optionalOf(v reflect.Value) optional {
	value, known := integerOf(v)
	return optional{known, value}
}

func putOptional(number optional) {
	putBool(number.known)
	if number.known {
		putInt(number.value)
	}
}
