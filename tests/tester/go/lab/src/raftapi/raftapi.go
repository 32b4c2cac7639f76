// Package raftapi is the interface between a Raft and the service that it replicates.
package raftapi

// Raft is one server.
type Raft interface {
	GetState() (term int, isLeader bool)
	Start(command interface{}) (index int, term int, isLeader bool)
	Snapshot(index int, snapshot []byte)
}

// ApplyMsg hands the service either a committed command or a snapshot.
type ApplyMsg struct {
	CommandValid, SnapshotValid bool

	Command      interface{}
	CommandIndex int

	Snapshot                    []byte
	SnapshotIndex, SnapshotTerm int
}
