// Package raft is a small Raft with the interface of MIT's 6.5840 lab, for the tests of `paxoscope test`.
//
// It follows Figure 2 of the paper, unless the environment variable RAFT_BUG names one of the bugs in bugs.go.
package raft

import (
	"bytes"
	"log"
	"sync"
	"sync/atomic"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

const (
	tickInterval       = 20 * time.Millisecond
	heartbeatInterval  = 100 * time.Millisecond
	minElectionTimeout = 300 * time.Millisecond
	nobody             = -1
)

type role int

const (
	follower role = iota
	candidate
	leader
)

// Raft is one server. mu protects everything after it.
type Raft struct {
	peers     []*labrpc.ClientEnd
	me        int
	persister *tester.Persister
	killed    int32

	mu sync.Mutex

	// Persistent state. The log starts with the snapshot's last entry, or with a dummy at index 0.
	currentTerm   int
	votedFor      int
	log           entryList
	snapshotIndex int
	snapshot      []byte

	role        role
	votes       int
	knowsLeader bool
	deadline    time.Time // Of the next election or, for a leader, of the next heartbeat.

	commitIndex int
	lastApplied int
	snapshotDue bool       // The service has not yet received the snapshot that the leader sent.
	applierWork *sync.Cond // Signalled when commitIndex grows or snapshotDue is set.

	staleSnapshot *InstallSnapshotArgs // Only a planted bug sets it.

	nextIndex  []int
	matchIndex []int
}

// Make starts a server from what its persister holds.
func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, votedFor: nobody}
	rf.applierWork = sync.NewCond(&rf.mu)
	rf.restore()
	rf.resetElectionTimer()
	rf.logf("starts with entries up to index %d", rf.lastIndex())
	rf.startOddities()
	go rf.ticker()
	go rf.applier(applyCh)
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.currentTerm, rf.role == leader || bug == followerClaimsToLead && rf.knowsLeader
}

// Start appends a command to the leader's log, and returns without waiting for it to be committed.
func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader {
		return 0, rf.currentTerm, false
	}
	rf.log.add(Entry{Term: rf.currentTerm, Command: command})
	rf.persist()
	rf.logf("appends %v at index %d", command, rf.lastIndex())
	rf.replicateToAll()
	return rf.lastIndex(), rf.currentTerm, true
}

func (rf *Raft) Kill() { atomic.StoreInt32(&rf.killed, 1) }

func (rf *Raft) ticker() {
	for atomic.LoadInt32(&rf.killed) == 0 {
		time.Sleep(tickInterval)
		rf.mu.Lock()
		if due := !time.Now().Before(rf.deadline); due && rf.role == leader {
			rf.replicateToAll()
		} else if due {
			rf.startElection()
		}
		rf.mu.Unlock()
	}
}

// applier sends without holding the lock, because the service may call Snapshot before it receives again.
func (rf *Raft) applier(applyCh chan raftapi.ApplyMsg) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	for {
		for !rf.snapshotDue && rf.staleSnapshot == nil && rf.lastApplied >= rf.commitIndex {
			rf.applierWork.Wait()
		}
		for _, message := range rf.takeApplyMessages() {
			if bug == appliesUnderLock {
				applyCh <- message // applies-under-lock
				continue
			}
			rf.mu.Unlock()
			applyCh <- message
			rf.mu.Lock()
		}
	}
}

func (rf *Raft) takeApplyMessages() []raftapi.ApplyMsg {
	if stale := rf.staleSnapshot; stale != nil {
		rf.staleSnapshot = nil
		return []raftapi.ApplyMsg{{SnapshotValid: true, Snapshot: stale.Data, SnapshotIndex: stale.LastIncludedIndex}}
	}
	if rf.snapshotDue {
		rf.snapshotDue, rf.lastApplied = false, rf.snapshotIndex
		return []raftapi.ApplyMsg{{
			SnapshotValid: true,
			Snapshot:      rf.snapshot,
			SnapshotIndex: rf.snapshotIndex,
			SnapshotTerm:  rf.entry(rf.snapshotIndex).Term,
		}}
	}
	if bug == appliesOnlyNewest {
		rf.lastApplied = rf.commitIndex - 1
	}
	var messages []raftapi.ApplyMsg
	for rf.lastApplied < rf.commitIndex {
		rf.lastApplied++
		command := rf.entry(rf.lastApplied).Command
		if bug == appliesWrongCommand {
			command = rf.entry(rf.commitIndex).Command
		}
		messages = append(messages, raftapi.ApplyMsg{CommandValid: true, Command: command, CommandIndex: rf.lastApplied})
	}
	return messages
}

// observeTerm makes the server a follower in a term that it has not seen before.
func (rf *Raft) observeTerm(term int) {
	if term <= rf.currentTerm {
		return
	}
	if rf.role == leader {
		rf.logf("steps down for term %d", term)
		rf.resetElectionTimer()
	}
	rf.currentTerm, rf.votedFor, rf.role, rf.knowsLeader = term, nobody, follower, false
	rf.persist()
}

func (rf *Raft) isMajority(count int) bool { return count > len(rf.peers)/2 }

type persistentState struct {
	Term, VotedFor, SnapshotIndex int
	Entries                       []Entry
}

func (rf *Raft) persist() {
	var data bytes.Buffer
	state := persistentState{rf.currentTerm, rf.votedFor, rf.snapshotIndex, rf.entries(rf.snapshotIndex)}
	if err := labgob.NewEncoder(&data).Encode(state); err != nil {
		log.Fatalf("cannot encode the persistent state: %v", err)
	}
	rf.persister.Save(data.Bytes(), rf.snapshot)
}

func (rf *Raft) restore() {
	data := rf.persister.ReadRaftState()
	if len(data) == 0 {
		rf.replaceLog(0, []Entry{{}})
		return
	}
	var state persistentState
	if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(&state); err != nil {
		log.Fatalf("cannot decode the persistent state: %v", err)
	}
	rf.currentTerm, rf.votedFor = state.Term, state.VotedFor
	if bug == forgetsVote {
		rf.votedFor = nobody
	}
	rf.replaceLog(state.SnapshotIndex, state.Entries)
	rf.snapshot = rf.persister.ReadSnapshot()
	rf.commitIndex, rf.lastApplied = rf.snapshotIndex, rf.snapshotIndex
}

func (rf *Raft) logf(format string, args ...interface{}) {
	log.Printf("S%d, term %d: "+format, append([]interface{}{rf.me, rf.currentTerm}, args...)...)
}
