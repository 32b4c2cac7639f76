package raft

// entryList stores the log. The tests replace this file to try other ways in which solutions store it.
type entryList []Entry

func (l entryList) size() int { return len(l) }

func (l entryList) at(position int) Entry { return l[position] }

func (l *entryList) add(entry Entry) { *l = append(*l, entry) }

func (l *entryList) shorten(size int) { *l = (*l)[:size] }
