package raft

import (
	"fmt"
	"log"
	"math/rand"
	"os"
	"runtime"
	"strings"
	"time"
)

// bug is read at run time, so that the tests need only one build. Where a test expects a line in the report, that
// line ends with the bug's name in a comment.
var bug = os.Getenv("RAFT_BUG")

// Bugs that break a rule of Raft, with the check that finds each.
const (
	followerClaimsToLead   = "follower-claims-to-lead"  // one-leader
	votesTwice             = "votes-twice"              // one-vote
	forgetsVote            = "forgets-vote"             // one-vote, across a restart
	followsStaleLeader     = "follows-stale-leader"     // stale-term
	countsStaleVotes       = "counts-stale-votes"       // leader-majority
	votesForAnyLog         = "votes-for-any-log"        // vote-restriction
	ignoresPreviousTerm    = "ignores-previous-term"    // log-matching
	truncatesAlways        = "truncates-always"         // ack-kept
	commitsWithoutMajority = "commits-without-majority" // commit-majority
	commitsOldTerms        = "commits-old-terms"        // commit-term
	leaderDropsTail        = "leader-drops-tail"        // leader-complete
	appliesWrongCommand    = "applies-wrong-command"    // decided-agree
	appliesOnlyNewest      = "applies-only-newest"      // apply-order
	keepsFirstSnapshot     = "keeps-first-snapshot"     // snapshots-agree
)

// deliversStaleSnapshots does harm only to a service that installs them.
const deliversStaleSnapshots = "delivers-stale-snapshots"

// Bugs that stop the program or its progress. misbehaveAsLeader has more.
const (
	readsBeyondLog   = "reads-beyond-log"
	appliesUnderLock = "applies-under-lock"
	neverBacksUp     = "never-backs-up"
)

var hoard [][]byte

// lastByte is a variable, so that the compiler keeps the line of the loop that never exceeds it.
var lastByte uint8 = 255

// misbehaveAsLeader plants the bugs that have nothing to do with the protocol.
func (rf *Raft) misbehaveAsLeader() {
	switch bug {
	case "panics-in-timer":
		time.AfterFunc(time.Millisecond, func() {
			panic("the timer has fired") // panics-in-timer
		})
	case "unlocks-twice":
		rf.mu.Unlock()
		rf.mu.Unlock() // unlocks-twice
	case "recurses":
		depth(0)
	case "exits":
		os.Exit(3) // exits
	case "logs-fatal":
		log.Fatalf("S%d gives up", rf.me) // logs-fatal
	case "locks-twice":
		rf.mu.Lock() // locks-twice
	case "calls-unknown-method":
		go rf.peers[(rf.me+1)%len(rf.peers)].Call("Raft.heartbeat", &AppendEntriesArgs{}, &AppendEntriesReply{})
	case "loops":
		for i := uint8(0); i <= lastByte; i++ { // loops
		}
	case "spins-under-lock":
		for rf.role == leader { // spins-under-lock
		}
	case "floods-messages":
		for i := 0; i < 12000; i++ {
			go rf.sendEntries((rf.me+1)%len(rf.peers), AppendEntriesArgs{Term: -1})
		}
	case "floods-output":
		for line := strings.Repeat("x", 10000); ; {
			fmt.Println(line) // floods-output
		}
	case "floods-memory":
		for block := []byte(strings.Repeat("x", 1<<24)); ; {
			hoard = append(hoard, append([]byte(nil), block...)) // floods-memory
		}
	}
}

func depth(n int) int { return depth(n+1) + 1 } // recurses

// startOddities starts habits of real solutions that are no bugs, and must not make a test fail.
func (rf *Raft) startOddities() {
	switch bug {
	case "prints-everywhere":
		fmt.Printf("stdout of S%d\n", rf.me)
		fmt.Fprintf(os.Stderr, "stderr of S%d\n", rf.me)
		println("println of", rf.me)
		time.AfterFunc(time.Millisecond, func() { fmt.Printf("timer of S%d, without a line break \xff", rf.me) })
		if file, err := os.Create("raft.log"); err == nil {
			fmt.Fprintf(file, "file of S%d\n", rf.me)
			file.Close()
		}
	case "chatty":
		for i := 0; i < 40; i++ { // More lines than a run keeps, from three servers.
			fmt.Print(strings.Repeat("chatter\n", 1000))
		}
	case "polls":
		go func() {
			for {
				rf.GetState()
			}
		}()
		go func() {
			for {
				time.Sleep(10) // Nanoseconds, by mistake.
			}
		}()
	case "makes-garbage", "makes-no-garbage":
		go func() {
			for {
				if bug == "makes-garbage" { // Over 100 MB for each second of virtual time.
					hoard = [][]byte{make([]byte, 1<<20)}
				}
				time.Sleep(tickInterval)
			}
		}()
	case "depends-on-chance":
		go rf.leaveToChance()
	}
}

// leaveToChance moves the election timer by amounts that depend on every source of chance in Go.
func (rf *Raft) leaveToChance() {
	rand.Seed(time.Now().UnixNano())
	fromClock := rand.New(rand.NewSource(time.Now().UnixNano()))
	ready := make(chan struct{})
	close(ready)
	for {
		delay := fromClock.Intn(5) + rand.Intn(5) + int(time.Now().UnixNano()%5)
		for key := range map[int]bool{1: true, 2: true, 3: true, 4: true} {
			delay += key
			break
		}
		select {
		case <-ready:
			delay++
		case <-ready:
		}
		runtime.GC()
		if os.Getenv("RAFT_VERBOSE") != "" {
			log.Println("delays", map[string]int{"by": delay, "server": rf.me})
		}
		rf.mu.Lock()
		rf.deadline = rf.deadline.Add(time.Duration(delay) * time.Millisecond)
		rf.mu.Unlock()
		time.Sleep(heartbeatInterval)
	}
}
