package tester

import "sync"

// Persister is a server's disk. It survives a crash.
type Persister struct {
	lock            sync.Mutex
	state, snapshot string
}

func MakePersister() *Persister { return new(Persister) }

// Save replaces both parts atomically.
func (p *Persister) Save(state, snapshot []byte) {
	p.lock.Lock()
	defer p.lock.Unlock()
	p.state, p.snapshot = string(state), string(snapshot)
}

func (p *Persister) ReadRaftState() []byte { return []byte(p.Copy().state) }

func (p *Persister) ReadSnapshot() []byte { return []byte(p.Copy().snapshot) }

func (p *Persister) RaftStateSize() int { return len(p.Copy().state) }

func (p *Persister) SnapshotSize() int { return len(p.Copy().snapshot) }

// Copy returns a disk that later calls of Save do not change.
func (p *Persister) Copy() *Persister {
	p.lock.Lock()
	defer p.lock.Unlock()
	return &Persister{state: p.state, snapshot: p.snapshot}
}
