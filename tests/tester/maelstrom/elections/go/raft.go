// Stage 1 of the tutorial on the Go starter.
package main

import (
	"math/rand"
	"time"
)

type fields struct {
	Term    int  `json:"term"`
	Granted bool `json:"vote_granted"`
}

var (
	node       = NewNode()
	term       int
	role, vote string
	votes      map[string]bool
	timer      *Timer
)

func become(newRole string) {
	role = newRole
	ReportState(Body{"term": term, "role": role})
	timer.Cancel()
	if role == "leader" {
		timer = node.After(100*time.Millisecond, lead)
	} else {
		timer = node.After(time.Duration(300+rand.Intn(300))*time.Millisecond, campaign)
	}
}

func read(message Message) (body fields) {
	message.Decode(&body)
	if body.Term > term {
		term, vote = body.Term, ""
		become("follower")
	}
	return body
}

func campaign() {
	term, vote, votes = term+1, node.ID, map[string]bool{node.ID: true}
	become("candidate")
	for _, peer := range node.Peers {
		node.Call(peer, Body{"type": "request_vote", "term": term, "last_log_index": 0, "last_log_term": 0}, onVote)
	}
}

func onVote(reply Message) {
	if body := read(reply); body.Term == term && role == "candidate" && body.Granted {
		votes[reply.Src] = true
		if 2*len(votes) > len(node.Peers)+1 {
			lead()
		}
	}
}

func lead() {
	become("leader")
	heartbeat := Body{"type": "append_entries", "term": term, "prev_log_index": 0, "prev_log_term": 0,
		"entries": []Body{}, "leader_commit": 0}
	for _, peer := range node.Peers {
		node.Call(peer, heartbeat, func(reply Message) { read(reply) })
	}
}

func main() {
	node.On("request_vote", func(request Message) {
		body := read(request)
		granted := body.Term == term && (vote == "" || vote == request.Src)
		if granted {
			vote = request.Src
			become("follower")
		}
		node.Reply(request, Body{"type": "request_vote_ok", "term": term, "vote_granted": granted})
	})
	node.On("append_entries", func(request Message) {
		body := read(request)
		if body.Term == term {
			become("follower")
		}
		node.Reply(request, Body{"type": "append_entries_ok", "term": term, "success": body.Term == term})
	})
	node.Run(func() { become("follower") })
}
