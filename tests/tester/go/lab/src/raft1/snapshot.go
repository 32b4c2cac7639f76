package raft

type InstallSnapshotArgs struct {
	Term              int
	LeaderId          int
	LastIncludedIndex int
	LastIncludedTerm  int
	Data              []byte
}

type InstallSnapshotReply struct {
	Term int
}

// Snapshot replaces the entries up to an index by the service's snapshot.
func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index <= rf.snapshotIndex {
		return
	}
	rf.replaceLog(index, rf.entries(index))
	if bug != keepsFirstSnapshot || len(rf.snapshot) == 0 {
		rf.snapshot = snapshot
	}
	rf.persist()
	rf.logf("compacts its log up to index %d", index)
}

func (rf *Raft) sendSnapshot(peer int, args InstallSnapshotArgs) {
	var reply InstallSnapshotReply
	if !rf.peers[peer].Call("Raft.InstallSnapshot", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(reply.Term)
	if rf.role == leader && args.Term == rf.currentTerm {
		rf.recordMatch(peer, args.LastIncludedIndex)
	}
}

// InstallSnapshot brings a follower up to date whose next entry the leader has compacted.
func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	isCurrent := rf.followLeader(args.Term)
	reply.Term = rf.currentTerm
	index := args.LastIncludedIndex
	if bug == deliversStaleSnapshots && index < rf.lastApplied {
		rf.staleSnapshot = args
		rf.applierWork.Signal()
	}
	if !isCurrent || index <= rf.commitIndex {
		return
	}
	if index <= rf.lastIndex() && rf.entry(index).Term == args.LastIncludedTerm {
		rf.replaceLog(index, rf.entries(index))
	} else {
		rf.replaceLog(index, []Entry{{Term: args.LastIncludedTerm}})
	}
	rf.snapshot, rf.snapshotDue = args.Data, true
	rf.persist()
	rf.logf("installs a snapshot up to index %d", index)
	rf.commit(index)
}
