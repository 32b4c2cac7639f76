package raft

// Entry is an entry of the log.
type Entry struct {
	Term    int
	Command interface{}
}

func (rf *Raft) lastIndex() int { return rf.snapshotIndex + rf.log.size() - 1 }

func (rf *Raft) entry(index int) Entry { return rf.log.at(index - rf.snapshotIndex) }

// entries returns a copy of the entries from an index to the log's end.
func (rf *Raft) entries(from int) []Entry {
	var entries []Entry
	for index := from; index <= rf.lastIndex(); index++ {
		entries = append(entries, rf.entry(index))
	}
	return entries
}

func (rf *Raft) deleteAfter(index int) { rf.log.shorten(index - rf.snapshotIndex + 1) }

// replaceLog makes the first of the entries the one at snapshotIndex.
func (rf *Raft) replaceLog(snapshotIndex int, entries []Entry) {
	rf.snapshotIndex = snapshotIndex
	rf.log.shorten(0)
	for _, entry := range entries {
		rf.log.add(entry)
	}
}
