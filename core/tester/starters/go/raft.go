// Your Raft. The manual's page "Writing Raft from scratch" describes each stage.
//
//	go build -o raft . && paxoscope test --part election -- ./raft
package main

import (
	"math/rand"
	"time"
)

const temporarilyUnavailable = 11

type Raft struct {
	node          *Node
	term          int
	role          string
	electionTimer *Timer
}

// start runs once, when the node knows its name and its peers.
func (r *Raft) start() {
	r.resetElectionTimer()
}

func (r *Raft) resetElectionTimer() {
	r.electionTimer.Cancel()
	r.electionTimer = r.node.After(time.Duration(300+rand.Intn(300))*time.Millisecond, r.onElectionTimeout)
}

func (r *Raft) onElectionTimeout() {
	// Stage 1: start an election, with r.node.Call(peer, body, onReply) for each of r.node.Peers.
	Log("election timeout in term", r.term)
	r.resetElectionTimer()
}

func (r *Raft) onClientRequest(request Message) {
	// Stage 2: on the leader, append the request to the log. Stage 3: reply when its entry is applied.
	r.node.Reply(request, Body{"type": "error", "code": temporarilyUnavailable, "text": "not the leader"})
}

func main() {
	r := &Raft{node: NewNode(), role: "follower"}
	// Stage 1: handle "request_vote" and "append_entries".
	for _, operation := range []string{"read", "write", "cas"} {
		r.node.On(operation, r.onClientRequest)
	}
	r.node.Run(r.start)
}
