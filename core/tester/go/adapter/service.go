package adapter

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"reflect"
	"time"
)

// service plays the replicated state machine of one server. Its state is the list of commands that it has applied.
type service struct {
	server   *server
	commands []int // From index 1.
	delays   *rand.Rand
}

// snapshots holds the commands in every snapshot that a service has taken, by its bytes.
var snapshots = map[string][]int{}

// startService restores the persisted snapshot, and starts to read applyCh.
func startService(s *server, applyCh reflect.Value) {
	v := &service{server: s}
	if header.serviceDelay > 0 {
		v.delays = rand.New(rand.NewSource(int64(s.seed(2))))
	}
	if persister, ok := s.persister.Interface().(interface{ ReadSnapshot() []byte }); ok && header.snapshotEvery > 0 {
		if snapshot := persister.ReadSnapshot(); len(snapshot) > 0 {
			commands, _ := snapshotCommands(snapshot)
			v.restore(snapshot, len(commands), true)
		}
	}
	go func() {
		for {
			message, open := applyCh.Recv()
			if !open {
				return
			}
			if !s.owner.Dead {
				v.handle(message)
			}
		}
	}()
}

func (v *service) handle(message reflect.Value) {
	if read := readApplyMessage(message, header.snapshotEvery > 0); read.isSnapshot {
		v.offerSnapshot(read.snapshot, read.index, read.snapshotTerm)
	} else if read.isCommand {
		v.apply(read.index, commandIn(read.command))
	}
	noteActivity(v.server.owner)
}

func (v *service) apply(index int, command int) {
	beginRecord(recordApplied, v.server.id)
	putInt(int64(index))
	putInt(int64(command))
	endRecord()
	// A skipped index is the parent's to report. The service takes no snapshot that would hide it.
	if index < 1 || index > len(v.commands)+1 {
		return
	}
	if index <= len(v.commands) {
		v.commands[index-1] = command
	} else {
		v.commands = append(v.commands, command)
	}
	v.dawdle()
	if header.snapshotEvery > 0 && uint64(index)%header.snapshotEvery == 0 {
		v.takeSnapshot(index)
	}
}

func (v *service) dawdle() {
	if v.server.serviceDelay > 0 {
		time.Sleep(v.server.serviceDelay)
	} else if v.delays != nil {
		time.Sleep(time.Duration(v.delays.Int63n(int64(header.serviceDelay)+1)) * time.Microsecond)
	}
}

// takeSnapshot encodes the index and then the commands with gob, because some solutions read a snapshot's index.
func (v *service) takeSnapshot(index int) {
	<-v.server.made
	raft, ok := v.server.raft.(interface{ Snapshot(int, []byte) })
	if !ok || v.server.owner.Dead {
		return
	}
	commands := append([]int(nil), v.commands[:index]...)
	var snapshot bytes.Buffer
	tableLock.Lock()
	encoder := gob.NewEncoder(&snapshot)
	encoder.Encode(index)
	encoder.Encode(commands)
	snapshots[snapshot.String()] = commands
	tableLock.Unlock()

	beginRecord(recordSnapshotTaken, v.server.id)
	putInt(int64(index))
	endRecord()
	raft.Snapshot(index, snapshot.Bytes())
}

func (v *service) offerSnapshot(snapshot []byte, index, term int) {
	if len(snapshot) == 0 && index <= 0 { // Some solutions announce at startup that they have no snapshot.
		return
	}
	v.dawdle()
	if solution.AsksBeforeRestoring {
		<-v.server.made
		raft, ok := v.server.raft.(interface{ CondInstallSnapshot(int, int, []byte) bool })
		if ok && !raft.CondInstallSnapshot(term, index, snapshot) {
			return
		}
	}
	if !v.server.owner.Dead {
		v.restore(snapshot, index, false)
	}
}

func (v *service) restore(snapshot []byte, index int, fromDisk bool) {
	commands, readable := snapshotCommands(snapshot)
	v.commands = append([]int(nil), commands...)
	beginRecord(recordSnapshotRestored, v.server.id)
	putInt(int64(index))
	putBool(fromDisk)
	putBool(readable)
	putInt(int64(len(commands)))
	for _, command := range commands {
		putInt(int64(command))
	}
	endRecord()
}

// snapshotCommands returns false if no service has taken this snapshot.
func snapshotCommands(snapshot []byte) ([]int, bool) {
	tableLock.Lock()
	defer tableLock.Unlock()
	commands, ok := snapshots[string(snapshot)]
	return commands, ok
}
