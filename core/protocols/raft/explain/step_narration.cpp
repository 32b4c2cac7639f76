// The sentences for the steps of Raft, in the format of world/narration.h. The line ids are those of
// pseudo_code.cpp. Blocks with weightier outcomes come first, because one step can run several handlers.
#include "raft/rules/rules.h"

namespace paxoscope::raft {

const char* narration() {
  return R"text(
when start.on(currentTerm, _vote, last index)
= Server {s} restarts as a follower.
- [{currentTerm} {last index = 0}] It loads currentTerm {currentTerm} and an empty log from its disk.
| [{currentTerm}] It loads currentTerm {currentTerm} and a log that ends at index {last index} from its disk.
| Its disk holds no term yet.
- It also remembers that it voted for {_vote} in this term.
- [start.volatile(commitIndex)] Its commitIndex and lastApplied are volatile, so both start at {commitIndex}.
- It knows of no leader until one contacts it.

# Elections

when lead.become(term, _next) tally.pending-(votes)
= {s} wins the election and becomes leader of term {epoch}.
- [{size(votes) = 1}] Its own vote is a majority.
| It has the votes of {votes}, which is a majority.
~ [lead.no-op(_index)] It appends a no-op at index {_index}, because entries of earlier terms can commit only
  together with one of its own.
| [lead.no-op(_index)] It appends a no-op at index {_index}.
- [!lead.no-op !beat.send send.entries] It sets every nextIndex to {_next}, and announces itself with AppendEntries.

when elect.term(previous term) elect.send(term, _, last index, last term)
= [transfer.elect] {s} gets TimeoutNow and becomes a candidate for term {epoch}.
= [tally.prevote+] {s} wins the PreVote and becomes a candidate for term {epoch}.
= {s} times out and becomes a candidate for term {epoch}.
- [transfer.elect] {from} is handing over its leadership, so {s} does not wait for a timeout.
| [tally.prevote+ tally.pending-(pre-votes)] {pre-votes} would vote for it, which is a majority.
| [timeout.restart(_, _, _retry) {_retry}] Term {previous term} ended in a split vote: {split vote(previous term)}
  share the votes, and none has a majority.
| [timeout.restart(_, _, _retry) {_retry}] Its election in term {previous term} produced no leader that it knows of.
| [timeout.restart(_, leader)] Its election timeout expired before it heard from the leader, {leader}, again.
| Its election timeout expired, and it knows of no leader.
- [{last index = 0}] It votes for itself, and its RequestVote reports an empty log.
| It votes for itself, and its RequestVote reports last term {last term} and last index {last index}.
- [elect.persist !{sent} {writing}] The requests leave once its term and vote are on disk.

when timeout.prevote(term, _, last index, last term)
= {s} times out and asks for pre-votes for term {term}.
- [timeout.restart(_, leader)] Its election timeout expired before it heard from the leader, {leader}, again.
| Its election timeout expired, and it knows of no leader.
- It will increment its term only if a majority would vote for it.

when timeout.lease+
= {s} times out, but does not start an election.
- A leader's lease may still rely on {s}'s promise to wait for a full election timeout.

when late.disk
= {s} restarts its election timer instead of campaigning.
- Its slow disk is still writing its vote in term {epoch}, and a new term would only supersede that vote.

when timeout.voter+(voters)
= {s} times out, but only a voter may start an election.
- In {s}'s latest configuration, the voters are {voters}.
| {s} is a spare server, and waits until a leader adds it to a configuration.

when vote.sticky+(leader) vote.on(term)
= {s} ignores {from}'s RequestVote for term {term}.
- [{leader = s}] {s} is the leader of term {epoch}, and a RequestVote alone does not depose it.
| {s} has heard from the leader, {leader}, within the last election timeout, so it stays in term {epoch}.
| A leader's lease may still rely on {s}'s promise not to vote.

when vote.stale+(term, currentTerm)
= {s} refuses its vote, because {from}'s request is stale.
- {from} is a candidate for term {term}, but {s} is already in term {currentTerm}.
- The reply carries the newer term, which will end that candidacy.

when vote.log-term+(candidate's last term, own last term)
= {s} refuses its vote: {from}'s log is less up-to-date.
- [{candidate's last term = 0}] {from}'s last term is 0, because its log is empty, but {s}'s is {own last term}.
| {from}'s last term is {candidate's last term}, but {s}'s is {own last term}.
- The later last term wins, however long the logs are.
~ A leader must hold every committed entry, and {from} might lack one.

when vote.log-index+(candidate's last term, own last term, candidate's last index, own last index)
= {s} refuses its vote: {from}'s log is less up-to-date.
- {from}'s last term is {candidate's last term}, and so is {s}'s, so the longer log wins.
- {from}'s log ends at index {candidate's last index}, but {s}'s ends at index {own last index}.

when vote.once+(votedFor, leader) vote.on(term, _, _, candidate's last term)
= [{votedFor = s}] {s} refuses its vote: it has voted for itself in term {epoch}.
= {s} refuses its vote: it has already voted for {votedFor} in term {epoch}.
= {s} refuses its vote: {leader} already leads term {epoch}.
- {from}'s last term is {candidate's last term} and {s}'s is {last term}, but the logs do not decide here.
- [{votedFor}] A server votes only once per term, so that no term has two leaders.
| The election of term {epoch} is over.

when vote.lease+
= {s} ignores {from}'s RequestVote.
- A leader's lease may still rely on {s}'s promise not to vote.

when vote.learner!
= {s} ignores {from}'s RequestVote.
- {s} is not a voter in the latest configuration that it knows of.

when vote.grant(_before) vote.on(term, _, candidate's last index, candidate's last term)
= [{_before = from}] {s} repeats its vote for {from} in term {epoch}.
= {s} votes for {from} in term {epoch}.
- [{candidate's last index = 0} {length = 0}] Both logs are empty, so {from}'s is up-to-date.
| [{candidate's last term > last term}] {from}'s last term is {candidate's last term} and {s}'s is only {last term},
  so {from}'s log is more up-to-date.
| [{candidate's last term = last term} !{candidate's last index < length}] Both last terms are {last term}, and
  {from}'s last index, {candidate's last index}, is not below {s}'s, {length}.
| {from}'s log ends at index {candidate's last index} with term {candidate's last term}, and {s}'s at index {length}
  with term {last term}.
- [!{_before} {restarted}] {s} remembers no vote in this term.
| [!{_before}] {s} had not voted in this term.
| [{_before = s}] {s} had already voted for itself in this term.
| [!{_before = from}] {s} had already voted for {_before} in this term.
- [!{sent} {writing}] The reply leaves once the vote is on disk.

when prevote.stale+(term, currentTerm)
= {s} refuses {from}'s PreVote, which is stale.
- {from} asks about term {term}, but {s} is already in term {currentTerm}.

when prevote.leader+(leader)
= {s} refuses {from}'s PreVote.
- [{leader = s}] {s} is the leader of term {epoch}, so it sees no need for an election.
| {s} has heard from the leader, {leader}, within the last election timeout, so it sees no need for an election.
| A leader's lease may still rely on {s}'s promise not to vote.

when prevote.log+(own last index, own last term) prevote.on(term, _, candidate's last index, candidate's last term)
= {s} refuses the PreVote: {from}'s log is less up-to-date.
- [{candidate's last term = own last term}] {from}'s last term is {own last term}, and so is {s}'s, so the longer log
  wins. {from}'s log ends at index {candidate's last index}, but {s}'s ends at index {own last index}.
| {from}'s last term is {candidate's last term}, but {s}'s is {own last term}. The later last term wins, however long
  the logs are.

when prevote.grant(term)
= {s} tells {from} that it would vote for it in term {term}.
- {s} has not heard from a leader lately, and {from}'s log is at least as up-to-date as its own.
- A pre-vote changes neither currentTerm nor votedFor.

when tally.lost+(refused by)
= [tally.prevote-on] {s} loses the PreVote and becomes a follower again.
= {s} loses the election of term {epoch} and becomes a follower.
- {refused by} {refused by|has|have} refused, so it can no longer get a majority.
- In the paper it would remain a candidate until its timeout.

when tally.pending+(votes, needed, _joint, _own, _lost) tally.on|tally.prevote-on(term, granted)
= [{granted} tally.prevote-on] {s} gets {from}'s pre-vote, but needs more.
= [{granted} !{_own}] {s} gets {from}'s vote, and waits for its own to reach the disk.
= [{granted}] {s} gets {from}'s vote in term {epoch}, but needs more.
= [{_lost}] {from} refused, and {s} can no longer get a majority.
= {from} refused, so {s} waits for the other replies.
- [{_joint}] So far it has {votes|the vote|the votes} of {votes}, and a joint configuration needs both majorities.
| [{votes = s}] So far it has only its own vote, and a majority is {needed} {needed|vote|votes}.
| So far it has {votes|the vote|the votes} of {votes}, and a majority is {needed} {needed|vote|votes}.
- [{_lost}] It keeps waiting until it times out or hears from a leader.

# Membership and leadership

when change.step-down(index)
= {s} commits its own removal and steps down.
- [commit.voter!] It counts its own copy, although it is not a voter in the configuration at index {index}.
| The configuration at index {index} is committed, and {s} is not a voter in it.

when change.leave(index, voters)
= {s} commits the joint configuration and appends the new one.
- The old and the new majority both have entry {index}, so from now on only {voters} {voters|counts|count}.

when change.track
= [change.catch-up+] {s} appends a configuration that adds learners.
= [change.joint+] {s} appends a joint configuration at index {length}.
= {s} appends a new configuration at index {length}.
- [change.catch-up+] New servers receive the log without a vote, and become voters once they have caught up.
| [change.joint+(voters)] Several voters change, so commits need a majority of the old voters and a majority of {voters}.
| [change.joint!(voters)] Several voters change in one step, to {voters}, so two majorities need not overlap.
| [change.joint-(voters)] At most one voter changes, so no joint configuration is needed. From now on {voters}
  {voters|votes|vote}.
- A configuration takes effect when it is appended, not when it commits.

when change.no-op(index)
= {s} appends a no-op at index {index} for the membership change.
- A leader must commit an entry of its own term, {epoch}, before it changes the configuration.

when change.on(voters)
= {s} accepts the membership change, but cannot start it yet.
- [change.one+(_index)] The previous configuration, at index {_index}, is not committed yet.
| [change.term+] It must first commit an entry of its own term, {epoch}.
| [change.catch-up+] A new voter must first catch up as a learner.
- The voters will be {voters}.

when check.quorum+(heard, voters)
= {s} steps down, because it has lost touch with a majority.
- In the last election timeout it heard from {heard} of {voters} voters, counting itself (CheckQuorum).

when check.disk+
= {s} steps down, because its disk has stalled.
- It cannot commit without its own disk, and its followers will not replace a leader that they still hear.

when check.transfer+(successor)
= {s} abandons the leadership transfer to {successor}.
- {successor} did not take over within an election timeout, so {s} accepts proposals again.

when transfer.on(successor)
= {s} starts to transfer its leadership to {successor}.
- It appends no more commands, and sends TimeoutNow once {successor} has its whole log.

# Followers

when append.stale|term.stale+(term, currentTerm)
= [append.refuse|term.refuse] {s} refuses {from}'s {message}, which is stale.
= [term.refused] {s} ignores {from}'s refusal, which is stale.
= {s} ignores {from}'s {message}, which is stale.
- The message is from term {term}, but {s} is already in term {currentTerm}.
- [append.refuse|term.refuse] The refusal tells {from} about the newer term.

when append.lost(matchIndex, own last index)
= {s} tells {from} that it has lost entries.
- {from} believes that {s} has the log up to index {matchIndex}, but {s}'s last index is {own last index}.

when append.gap+(prevLogIndex, own last index) append.on(term, _, prevLogTerm)
= {s} refuses AppendEntries: it has no entry at index {prevLogIndex}.
- [{own last index = 0}] {from}'s message follows index {prevLogIndex}, but {s}'s log is empty.
| {from}'s message follows index {prevLogIndex}, but {s}'s log ends at index {own last index}.
- A log may have no gaps, so {from} must start earlier.

when append.prev-term+(own term there, prevLogTerm) append.on(term, prevLogIndex)
= {s} refuses AppendEntries: the logs differ at index {prevLogIndex}.
- {from} expects term {prevLogTerm} at index {prevLogIndex}, but {s}'s entry there has term {own term there}.
- {from} must go back until it finds an entry on which they agree.

when append.truncate(first deleted, last deleted)
= [append.skip!] {s} cuts its log from index {first deleted} on, without looking for a conflict.
= [{first deleted = last deleted}] {s} deletes entry {first deleted}, and takes {from}'s entries instead.
= {s} deletes entries {first deleted}–{last deleted}, and takes {from}'s instead.
> [append.restore] That undoes a configuration.
- [!{old term(first deleted) = term(s, first deleted)} append.append] {s}'s entry {first deleted} had term
  {old term(first deleted)}, but the leader's has term {term(s, first deleted)}. The leader's log always wins.
| [{first deleted = 1}] The message starts at index 1, and {s} keeps none of its own entries.
| The message follows index {first deleted - 1}, and {s} keeps nothing after that.
- [append.append(_first, _last)] {s} then appends {entries(_first, _last)}.

when append.append(first new, last new) append.on(term, prevLogIndex, prevLogTerm)
= {s} appends {entries(first new, last new)} from {from}.
- [{prevLogIndex = 0}] The message starts at index 1, so there is no earlier entry to check.
| [append.prev-term-] Both logs have term {prevLogTerm} at index {prevLogIndex}, so the consistency check passes.
| [append.prev-term!(own term there)] {from} has term {prevLogTerm} at index {prevLogIndex}, but {s} has term
  {own term there}.
| The entries before these are in {s}'s snapshot, and so are committed.
- [!{sent} {writing}] It acknowledges once the write is on disk.

when install.old+(snapshot index, commitIndex)
= {s} ignores {from}'s snapshot, which brings nothing new.
- The snapshot ends at index {snapshot index}, and {s} has already committed up to index {commitIndex}.

when install.chunk+(received, chunks)
= {s} asks {from} for the next chunk of the snapshot.
- It has {received} of {chunks} chunks, and installs the snapshot only when it is complete.

when install.commit install.on(term, _, _, lastIncludedIndex, lastIncludedTerm)
= {s} installs {from}'s snapshot of the log up to index {lastIncludedIndex}.
- [install.old!(_, commitIndex) !install.keep+] It had already committed up to index {commitIndex}, but discards its
  whole log.
| [install.keep+] Its own entry {lastIncludedIndex} has term {lastIncludedTerm} too, so it keeps the entries after it.
| It has no entry {lastIncludedIndex} with term {lastIncludedTerm}, so it discards its whole log.
- It resets its state machine to the snapshot.

when heartbeat.lost+(matchIndex, own last index)
= {s} tells {from} that it has lost entries.
- {from} believes that {s} has the log up to index {matchIndex}, but {s}'s last index is {own last index}.

when append.commit|heartbeat.commit(previous commitIndex, commitIndex) {commitIndex > previous commitIndex}
= [{unsafe}] {s} marks {entries(previous commitIndex + 1, commitIndex)} as committed.
= {s} learns that {entries(previous commitIndex + 1, commitIndex)} {commitIndex - previous commitIndex|is|are}
  committed.
- {from}'s {message} raises {s}'s commitIndex from {previous commitIndex} to {commitIndex}.
- Only the leader counts replicas; a follower learns of commits from the leader.

when append.yield|heartbeat.yield+
= {s} steps down and follows {from}.

when append.covered+
= {s} already has all that {from}'s AppendEntries carries.
- Those entries are in {s}'s snapshot, so it only acknowledges them.

when append.follow(_, _beat, _match) append.on(term, prevLogIndex, prevLogTerm, _entries) {_beat} {_entries = 0}
= [{prevLogIndex > _match}] {s} confirms that its log matches {from}'s up to index {prevLogIndex}.
= [{new epoch}] {s} moves to term {epoch} and follows {from}.
= {s} hears {from}'s heartbeat and restarts its election timer.
- [{prevLogIndex > _match} append.prev-term-] The AppendEntries is empty, and both logs have term {prevLogTerm} at
  index {prevLogIndex}.
| A heartbeat is an AppendEntries without entries. While they keep arriving, {s} does not start an election.

when append.follow append.on(term, prevLogIndex, prevLogTerm, entries)
= [{entries = 0} {prevLogIndex = 0}] {s} accepts an empty AppendEntries from {from}.
= [{entries = 0}] {s} confirms that its log matches {from}'s up to index {prevLogIndex}.
= [append.conflict+] {s} stops at a failed assertion.
= {s} already has {entries(prevLogIndex + 1, prevLogIndex + entries)}.
- [{entries = 0}] The AppendEntries carries no entries, and only probes where the logs agree.
| [append.conflict+] It was about to truncate committed entries.
| [{length < prevLogIndex + entries}] Its log stays as it is.
| The message repeats what {s} has, so its log stays as it is and it acknowledges again.

when heartbeat.follow heartbeat.on(term, leaderCommit)
= [{new epoch}] {s} moves to term {epoch} and follows {from}.
= [heartbeat.notice+] {s} hears from {from}, but has nothing new to commit.
= {s} hears {from}'s heartbeat and restarts its election timer.
- [{new epoch}] {from}'s heartbeat has a higher term than {s} knew of.
| [heartbeat.notice+] {from} announces commitIndex {leaderCommit}, and {s}'s is already {decided}.
| While heartbeats of term {epoch} keep arriving, {s} does not start an election.

# Leaders

when term.adopt(previous term, term)
= [{was leader}] {s} learns of term {epoch} and steps down as leader.
= {s} moves to term {epoch} as a follower.
- [term.refused] {from}'s refusal carries term {term}, and {s} was in term {previous term}.
| {from}'s {message} carries term {term}, and {s} was in term {previous term}.
- A server that sees a higher term always adopts it and becomes a follower.

when ack.reset(previous matchIndex)
= {from} has lost entries, so {s} resets matchIndex[{from}] to 0.
- {from} had acknowledged the log up to index {previous matchIndex}, but its disk no longer has it.

when ack.back(previous nextIndex, nextIndex, prevLogIndex, _hint)
= [send.compacted+] {from} refused, so {s} sends it a snapshot instead.
= [send.entries(_, _, _, _, _, _count) {_count = 1} {length(from) < prevLogIndex}] {from} refused, so {s} lowers
  nextIndex[{from}] to {nextIndex} and sends it {entry(nextIndex)}.
= {from} refused, so {s} lowers nextIndex[{from}] from {previous nextIndex} to {nextIndex} and tries again.
- [{length(from) < prevLogIndex}] {from} has no entry at index {prevLogIndex}.
| [!{term(from, prevLogIndex) = term(s, prevLogIndex)}] {s} expected term {term(s, prevLogIndex)} at index
  {prevLogIndex}, but {from}'s entry there has term {term(from, prevLogIndex)}.
| When {from} replied, its log did not match {s}'s at index {prevLogIndex}.
- [send.compacted+] {s} has compacted the entries that {from} needs next.
| [send.entries(_, _, _, _, _, _count) {_count = 1} {length(from) < prevLogIndex}] So far {entry(nextIndex)}, from
  term {term(s, nextIndex)}, is on {holders(nextIndex)} only.
| [{nextIndex = 1}] The new AppendEntries starts at the beginning of the log.
| [{nextIndex = prevLogIndex} {term(from, nextIndex - 1) = term(s, nextIndex - 1)}] The new AppendEntries starts one
  entry earlier: it follows index {nextIndex - 1}, where both logs have term {term(s, nextIndex - 1)}.
| [{nextIndex = prevLogIndex}] The new AppendEntries starts one entry earlier: it follows index {nextIndex - 1}.
| [!{_hint}] The new AppendEntries follows index {nextIndex - 1}, the last one that {from} has acknowledged.
| With {from}'s hint, {s} skips back several entries: the new AppendEntries follows index {nextIndex - 1}.

when commit.advance(previous commitIndex, commitIndex)
= [{request} {commitIndex = length}] {s} appends {request} at index {commitIndex} and commits it at once.
= {s} commits {entries(previous commitIndex + 1, commitIndex)}.
- [commit.term!(entry's term)] A majority stores index {commitIndex}, but that entry is from term {entry's term}, not
  from the current term, {epoch}.
| [commit.own!] It counts its own copy of entry {commitIndex} towards the majority, before that copy is on disk.
| [commit.voter!] It counts its own copy of entry {commitIndex} towards the majority, although it is not a voter.
| [{unsafe}] By {s}'s count, a majority stores index {commitIndex}, and that entry is from the current term, {epoch}.
| [ack.match] With {from}'s reply, a majority stores index {commitIndex}, and that entry is from the current term,
  {epoch}.
| With its own copy, a majority stores index {commitIndex}, and that entry is from the current term, {epoch}.
- [{term(s, previous commitIndex + 1) < term(s, commitIndex)}] The entries of earlier terms commit along with it.
~ [!{term(s, previous commitIndex + 1) < term(s, commitIndex)}] Every future leader will have it.

when commit.term+(entry's term, currentTerm, _own) commit.majority(index) ack.match
= [{unsafe}] {s} counts a majority for entry {index}, but may not commit it yet.
= A majority stores entry {index}, but {s} may not commit it yet.
- That entry is from term {entry's term}, and {s} leads term {currentTerm}.
- A later leader could still overwrite it, so it commits only together with an entry of term {currentTerm}.
- [!{_own}] {s} has no such entry until a client sends a write.

when request.append(index) request.on|request.forwarded
= [{request}] {s} receives {request} and appends it at index {index}.
= {s} appends {entries(old length + 1, index)} on behalf of {from}.
- {s} is the leader of term {epoch}, so it decides the order of the log.
- [send.entries(_follower)] It sends AppendEntries to {all(_follower)}, and commits once a majority has stored the entry.
| [request.persist {writing}] It sends the entry to its followers once it is on its own disk.
| It commits once a majority has stored the entry.

when request.role+(leader)
= [{request} {sent}] {s} forwards {request} to its leader, {leader}.
= [{request}] {s} receives {request}, and holds it for now.
= [{sent}] {s} passes {from}'s commands on to its leader, {leader}.
= {s} holds the commands that {from} forwarded.
- [{leader}] Only the leader may append to the log, and {leader} leads term {epoch}.
| Only the leader may append to the log, and {s} knows of no leader yet.

when request.role-
= {s} receives {request}, but does not append it yet.
= {s} does not append {from}'s commands yet.
- It is transferring its leadership, or too many of its entries are uncommitted.

when read.reply(readIndex, _reader)
= [{_reader = s}] {s} answers a read at index {readIndex}.
= {s} tells {_reader} that it may read at index {readIndex}.
- [read.lease+ {unsafe}] It takes its lease to be valid, so it skips the round of heartbeats.
| [read.lease+] Its lease has not expired, so it needs no round of heartbeats.
| [read.round!] It relies on heartbeats that it sent before the read arrived.
| [read.confirm-] A majority has answered its heartbeats, which confirms that it is still the leader.
| The read's entry in the log is committed.

when ack.match(previous matchIndex, matchIndex, nextIndex)
= {s} raises matchIndex[{from}] from {previous matchIndex} to {matchIndex}.
- {from} has confirmed that its log matches {s}'s up to index {matchIndex}.
- [!{matchIndex > decided}] That much is already committed.
| No majority has confirmed index {decided + 1} yet, so nothing commits.
- [transfer.ready+] {from} now has the whole log, so {s} sends it TimeoutNow.
| [send.commit(_commit) !send.notice] {s} tells it that index {_commit} is committed.
| [send.entries] {s} sends it the next entries.
| [send.notice(_, _commit)] {s} tells it that index {_commit} is committed.

when ack.rejected|ack.lost+
= {s} ignores an outdated refusal from {from}.
- The refusal answers an earlier AppendEntries, and {s} has already moved on from that attempt.

when ack.old+(index, matchIndex, _routine) {_routine} !send.entries
= {s} notes that {from} has answered its heartbeat.
- [lease.extend] With this reply a majority has answered, which extends {s}'s lease.
| The reply shows that {from} is following {s}, and matchIndex[{from}] stays at {matchIndex}.

when ack.old+(index, matchIndex)
= [send.entries {index = 0}] {from} has answered, so {s} sends it the log from the start.
= [send.entries] {from}'s log matches up to index {index}, so {s} sends the rest.
= {s} learns nothing new from {from}'s reply.
- {from} acknowledges index {index}, and matchIndex[{from}] is already {matchIndex}.

when ack.rejected- !ack.old
= {s} ignores an outdated reply from {from}.
~ {s} is sending {from} a snapshot, and the reply acknowledges less than that snapshot covers.

when ack.role|beat-reply.role+
= {s} ignores {from}'s {message}.
- [{was leader}] {from} is no longer in {s}'s configuration.
| {s} is not the leader any more, so it no longer tracks {from}'s log.

when tally.role+
= {s} ignores {from}'s {message}.
- [{was leader}] {s} has already won term {epoch}, and needs no more votes.
| {s} is no longer waiting for replies to that request.

when beat-reply.missing+(follower's last index)
= {s} sends {from} the entries from index {follower's last index + 1} on again.
- {from} has answered a heartbeat that left after those entries, yet it lacks them, so they were probably lost.
- This leader pipelines: nextIndex[{from}] moved past them when it first sent them.

when send.snapshot(chunk, chunks)
= [{chunks = 1}] {s} sends its snapshot to a follower that lags behind.
= {s} sends chunk {chunk} of {chunks} of its snapshot.
- The entries that the follower needs have been compacted, so AppendEntries cannot carry them.

# Reads

when read.no-op(index)
= {s} appends a no-op at index {index} for a read.
- It has committed nothing in term {epoch} yet, so its commitIndex may be out of date.
- The read waits until the no-op commits.

when read.term+(_own)
= {s} makes a read wait.
- It has committed nothing in term {epoch} yet, so its commitIndex may be out of date.
- [!{_own}] It has appended no no-op, so the read waits until a client's write commits.

when read.log+
= {s} appends a no-op at index {length} for a read.
- Reads go through the log here, so the answer follows once that entry commits.

when read.index(readIndex) read.confirm+
= {s} checks that it is still the leader before it answers a read.
- It notes commitIndex {readIndex} as the read index, and waits until a majority answers its next heartbeats.

when read.reply-on(readIndex)
= [read.answer] {s} answers a read from its own state.
= {s} learns the read index, but answers no read yet.
- [{decided < readIndex}] {from} gave index {readIndex}, and {s} has committed only up to index {decided}.
| {from} gave index {readIndex}, and {s} has committed up to index {decided}.

when read.on
= [read.role+(leader) {sent}] {s} asks its leader, {leader}, for a read index.
= {s} receives a read, and holds it for now.
- [read.role+] A follower's state may be stale, so it must first learn how far the log is committed.
| Only a leader can tell how far the log is committed, and {s} knows of none.

when read.forwarded
= {s} does not answer {from}'s ReadIndex request.
- [{was leader}] The same request is already waiting.
| {s} is not the leader, so it cannot tell how far the log is committed.

# Routine

when snapshot.take(index)
= {s} compacts its log up to index {index} into a snapshot.
- Those entries are committed, so the state that they produce can replace them.

when request.append(index)
= {s} appends {entries(old length + 1, index)}, which had been waiting.
- {s} is the leader of term {epoch}, and can take commands again.

when change.give-up
= {s} gives up on the commands that wait in its log.
- Its newest configuration leaves it out, so it may never learn whether they take effect.

when read.give-up
= {s} gives up on a read.

when request.overdue
= {s} gives up on a command that it had forwarded.
- The command has not appeared in its log in time. It may or may not take effect.

when send.entries(follower, prevLogIndex) beat-reply.on|install.reply-on
= {s} tries AppendEntries again, now that {from} has answered.
- Its last attempt has had no reply, so it sends the log from index {prevLogIndex + 1} on again.

when beat-reply.on(term, round)
= {s} notes that {from} has answered its heartbeat.
- [lease.extend] With this reply a majority has answered round {round}, which extends {s}'s lease.
| [round.confirm] With this reply a majority has answered round {round}, so {s} was still the leader when it began.
| The reply shows that {from} was following {s} in term {term}.

when beat.on beat.wait+
= {s} postpones its heartbeats.
- It persists its new entries first. If its disk stalls, the followers will time out.

when beat.on beat.retry(followers) beat.each(_all)
= {s} sends AppendEntries to {all(followers)} again.
- {s} has had no reply to the last one, so it repeats the request whenever its heartbeat timer fires.
- [{all(_all) > all(followers)}] The same timer sends heartbeats to {all(_all) - all(followers)}.

when beat.send(term) beat.each(followers)
= {s} sends heartbeats to {all(followers)}.
- They tell the followers that the leader of term {term} is alive, which keeps those in that term from starting an election.

when beat.on(term) beat.each(followers)
= {s} sends heartbeats to {all(followers)}.
- [{decided}] Each is an empty AppendEntries. It restarts the election timer of a follower in the same term, and carries commitIndex
  {decided}.
| Each is an empty AppendEntries, which restarts the election timer of a follower in the same term.

when beat.on
= {s}'s heartbeat timer fires.
- It has no followers, so it sends nothing.

when check.on
= {s} remains the leader of term {epoch}.
- [check.quorum-] A majority has replied within the last election timeout (CheckQuorum).
| A leader does not start an election when its election timer fires.

when append.reply(term, _, index)
= [{index = 0}] {s} acknowledges the leader's AppendEntries.
= {s} acknowledges the log up to index {index}.
~ A follower acknowledges only entries that would survive its crash.

when term.refused(term)
= {s} ignores {from}'s refusal.
- The refusal reports term {term}, and {s} is already in that term.

when install.reply-on
= {s} ignores {from}'s request for a snapshot chunk.
- It is no longer sending that snapshot to {from}.

when transfer.timeout-now
= {s} ignores {from}'s TimeoutNow.
- {s} is already the leader, or may not start an election.

when request.forwarded
= {s} drops the commands that {from} forwarded.
- They have been passed on too often without reaching a leader.

also {new epoch} !{quoted(epoch)}
< Now in term {epoch},

also {cancelled}
> It cancels {cancelled}.
~ [!read.give-up] What is now committed rules out {cancelled} for good, so a retry is safe.

also read.give-up
- It has not confirmed that its state is up to date, so the read fails. A retry is safe.

also tally.lost|tally.pending+ tally.on(_, _granted) !{_granted}
- [{voted for(from) = from}] {from} has voted for itself in this term.
| [!{voted for(from) = s}] {from} has voted for {voted for(from)} in this term.
| [{last term(from) > last term}] {from}'s last term is {last term(from)}, but {s}'s is only {last term}.
| [{last term(from) = last term} {length(from) > length}] Both last terms are {last term}, but {from}'s log is longer.
- This is a split vote: {split vote(epoch)} share the votes, and none can get a majority.

also append.yield|heartbeat.yield|install.yield+
- {from}'s {message} shows that {from} has won term {epoch}, which ends {s}'s candidacy.

# The server may have applied nothing before its crash, and one that starts with a typed log has never crashed.
also apply.again(_first) {restarted}
> It applies its log from index {_first}.
- Its lastApplied is volatile, so after a restart it has to build its state machine from the log.

also append.append|append.truncate append.commit(_before, _after) {_after > _before}
- [{unsafe}] It also raises its commitIndex to {_after}.
| It also learns that index {_after} is committed.

also append.adopt|vote.adopt|term.adopt {was leader} !^term.refused !ack.on|beat-reply.on|tally.on
- {s} was the leader, and steps down because of the higher term.

also late.lengthen(_, _timeout)
- Replies keep arriving late, so {s} lengthens its election timeout to at least {_timeout} ms.

also late.relax(_timeout)
- The leader has been stable, so {s} shortens its election timeout to {_timeout} ms.
)text";
}

}  // namespace paxoscope::raft
