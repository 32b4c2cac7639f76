package raft

import "time"

type AppendEntriesArgs struct {
	Term         int
	LeaderId     int
	PrevLogIndex int
	PrevLogTerm  int
	Entries      []Entry
	LeaderCommit int
}

type AppendEntriesReply struct {
	Term       int
	Success    bool
	RetryIndex int // After a refusal, the leader should send the entries from here.
}

func (rf *Raft) replicateToAll() {
	rf.deadline = time.Now().Add(heartbeatInterval)
	for peer := range rf.peers {
		if peer != rf.me {
			rf.replicateTo(peer)
		}
	}
}

func (rf *Raft) replicateTo(peer int) {
	previous := rf.nextIndex[peer] - 1
	if previous < rf.snapshotIndex {
		go rf.sendSnapshot(peer, InstallSnapshotArgs{
			rf.currentTerm, rf.me, rf.snapshotIndex, rf.entry(rf.snapshotIndex).Term, rf.snapshot,
		})
		return
	}
	go rf.sendEntries(peer, AppendEntriesArgs{
		rf.currentTerm, rf.me, previous, rf.entry(previous).Term, rf.entries(previous + 1), rf.commitIndex,
	})
}

func (rf *Raft) sendEntries(peer int, args AppendEntriesArgs) {
	var reply AppendEntriesReply
	if !rf.peers[peer].Call("Raft.AppendEntries", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(reply.Term)
	switch {
	case rf.role != leader || args.Term != rf.currentTerm:
	case reply.Success:
		rf.recordMatch(peer, args.PrevLogIndex+len(args.Entries))
	case args.PrevLogIndex == rf.nextIndex[peer]-1 && bug != neverBacksUp:
		rf.nextIndex[peer] = larger(reply.RetryIndex, rf.matchIndex[peer]+1)
		rf.replicateTo(peer)
	}
}

// recordMatch notes that a follower has the leader's log up to an index, and commits what a majority has.
func (rf *Raft) recordMatch(peer, index int) {
	rf.matchIndex[peer] = larger(rf.matchIndex[peer], index)
	rf.nextIndex[peer] = larger(rf.nextIndex[peer], index+1)
	if bug == commitsWithoutMajority {
		index = rf.lastIndex()
		rf.matchIndex[peer] = index
	}
	copies := 1
	for _, match := range rf.matchIndex {
		if match >= index {
			copies++
		}
	}
	// An entry of an earlier term may still be overwritten, however many servers have it (Figure 8).
	if index > rf.commitIndex && rf.isMajority(copies) &&
		(rf.entry(index).Term == rf.currentTerm || bug == commitsOldTerms) {
		rf.commit(index)
	}
}

func (rf *Raft) commit(index int) {
	if index > rf.commitIndex {
		rf.commitIndex = index
		rf.logf("commits up to index %d", index)
		rf.applierWork.Signal()
	}
}

// followLeader returns false if the sender of a request has been deposed.
func (rf *Raft) followLeader(term int) bool {
	rf.observeTerm(term)
	if term < rf.currentTerm && bug != followsStaleLeader {
		return false
	}
	rf.role, rf.knowsLeader = follower, true
	rf.resetElectionTimer()
	return true
}

// AppendEntries makes the follower's log match the leader's, up to the request's last entry.
func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	isCurrent := rf.followLeader(args.Term)
	reply.Term = rf.currentTerm
	if !isCurrent {
		return
	}
	if args.PrevLogIndex > rf.lastIndex() && bug != readsBeyondLog {
		reply.RetryIndex = rf.lastIndex() + 1
		return
	}
	// What the snapshot covers is committed, and so matches the leader's log.
	if args.PrevLogIndex > rf.snapshotIndex && rf.entry(args.PrevLogIndex).Term != args.PrevLogTerm &&
		bug != ignoresPreviousTerm {
		reply.RetryIndex = rf.commitIndex + 1
		return
	}

	lastNew := args.PrevLogIndex + len(args.Entries)
	if bug == truncatesAlways && lastNew >= rf.commitIndex && lastNew < rf.lastIndex() {
		rf.logf("deletes the entries after index %d", lastNew)
		rf.deleteAfter(lastNew)
	}
	rf.storeEntries(args.PrevLogIndex+1, args.Entries)
	rf.commit(smaller(args.LeaderCommit, lastNew))
	reply.Success = true
}

// storeEntries deletes entries only if they conflict, because a late request may be shorter than the log.
func (rf *Raft) storeEntries(first int, entries []Entry) {
	changed := false
	for i, entry := range entries {
		index := first + i
		if index <= rf.snapshotIndex || index <= rf.lastIndex() && rf.entry(index).Term == entry.Term {
			continue
		}
		rf.deleteAfter(index - 1)
		rf.log.add(entry)
		changed = true
	}
	if changed {
		rf.persist()
		rf.logf("stores entries up to index %d", rf.lastIndex())
	}
}

func smaller(a, b int) int {
	if a < b {
		return a
	}
	return b
}

func larger(a, b int) int { return a + b - smaller(a, b) }
