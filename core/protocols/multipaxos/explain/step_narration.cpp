// The sentences for the steps of Multi-Paxos, in the format of world/narration.h. The line ids are those of
// pseudo_code.cpp. Blocks with weightier outcomes come first, because one step can run several handlers.
#include "multipaxos/rules.h"

namespace paxoscope::multipaxos {

const char* narration() {
  return R"text(
when lead.role promise.count(promised by) lead.inherited(last reported slot) promise.stale-(_, ballot)
= [refused.follow] {s} finishes phase 1, but its own acceptor has promised a higher ballot than {ballot}.
= {s} finishes phase 1 and becomes leader with ballot {ballot}.
- {promised by} {promised by|has|have} promised, which is a quorum.
- [lead.each(_first)] It must first finish {slots(_first, last(_first))}, where an earlier leader may have had
  {last(_first) - _first + 1|a value|values} chosen.
| No promise reports an undecided slot, so new commands need only phase 2.
- [lead.gap(_slot)] No promise reports a value for {all(_slot)|slot|slots} {all(_slot)}, so it proposes a no-op there.

when campaign.ballot(ballot) campaign.on(previous leader)
= {s} times out and starts phase 1 with ballot {ballot}.
- [!{owner(previous leader) = s}] It has not heard from {owner(previous leader)}, the owner of ballot {previous leader},
  for an election timeout.
| Its election timeout expired, and it knows of no other leader.
- [campaign.prepare(_, first slot)] One Prepare covers every slot from {first slot} on.

when beat.overtaken(ballot, promised)
= {s} abandons ballot {ballot}, because it has promised ballot {promised}.
- It would refuse any entry in the old ballot, so that ballot's heartbeats no longer keep it from starting phase 1.

when refused.follow refused.on(ballot, promised)
= {s} abandons ballot {ballot} and becomes a follower.
- An acceptor has promised the higher ballot {promised}.

when ^refused.on(ballot)
= {s} ignores {from}'s refusal, which is stale.
= {s} ignores its own refusal, which is stale.
- The refusal is for ballot {ballot}, which {s} is no longer running.

when ^prepare.on(ballot) prepare.lower+(_, promised)
= {s} refuses Prepare: it has promised ballot {promised}.
- {from}'s ballot, {ballot}, is lower, and an acceptor never goes back on a promise.
| Its own ballot, {ballot}, was overtaken before its Prepare could leave.

when ^prepare.on(ballot, first slot) prepare.promise(previous promise) report.slots(_, slots reported)
= [{previous promise = ballot}] {s} repeats its promise of ballot {ballot}.
= {s} promises ballot {ballot} for all slots.
- [{previous promise = ballot}] The Prepare is a duplicate, but the first Promise may have been lost.
| That is higher than its previous promise, {previous promise}.
| It had promised nothing before.
- [report.compacted+] Its Promise carries a snapshot, because it has compacted slot {first slot}.
| [report.compacted!] It has compacted slot {first slot}, and its Promise says nothing about it.
| [{slots reported}] Its Promise reports what it has accepted from slot {first slot} on.
| It has nothing to report from slot {first slot} on.
- [!{sent} {writing}] The reply leaves once the promise is on disk.

when ^accept.on(ballot, slot, value) accept.lower+(_, promised)
= {s} refuses to accept {value} in slot {slot}.
- The Accept is from ballot {ballot}, but {s} has promised the higher ballot {promised}.

when ^accept.on(ballot, slot, value) accept.slot
= [accept.slot+] {s} accepts {value} in slot {slot}, in ballot {ballot}.
= {s} acknowledges slot {slot}, which it has already decided.
- [accept.slot+] It has promised no higher ballot. Slots are accepted one by one, so its log may have gaps.
| A decided slot never changes, so there is nothing to store.
- [!{sent} {writing}] The reply leaves once the write is on disk.

when ^accept.on(ballot, slot)
= {s} ignores {from}'s Accept for slot {slot}.
- That is too far ahead: {s} has decided only up to slot {decided}.

when accepted.decide(previous decided slot) accepted.quorum+(acceptances, needed) accepted.stale-(_, ballot)
= [{request}] {s} proposes {request} and decides it at once.
= {s} decides {slots(previous decided slot + 1, decided)}.
- Slot {previous decided slot + 1} has been accepted by {acceptances} {acceptances|acceptor|acceptors} in ballot {ballot},
  which is a quorum.
- [{decided > previous decided slot + 1}] The slots after it were chosen earlier, but slots are decided in order.

when propose.on(slot, value) forward.on(proposer)
= [{proposer = s}] {s} receives {value} and proposes it in slot {slot}.
= {s} proposes {proposer}'s command {value} in slot {slot}.
- [propose.accept(ballot)] Phase 1 of ballot {ballot} covered all slots, so one round of Accept is enough.

when adopt.snapshot+(snapshot slot)
= {s} installs {from}'s snapshot of the slots up to {snapshot slot}.
- {from} has compacted slots that {s} had not decided.

when promise.stale+(_, ballot)
= {s} no longer needs {from}'s Promise.
= {s} no longer needs its own promise.
- Phase 1 of ballot {ballot} is over.

when promise.quorum+(promises, needed) promise.on(ballot)
= [^promise.on] {s} counts {from}'s Promise, but needs more.
= {s} promises its own ballot {ballot}, and waits for the others.
- It has {promises} of the {needed} promises that ballot {ballot} needs.

when fetched.on
= [{decided > old decided}] {s} catches up on {slots(old decided + 1, decided)}.
= {s} learns nothing new from {from}'s {message}.
- [{decided > old decided}] {from} has sent the decided values that {s} asked for.
| {s} has already decided up to slot {decided}.

when learn.decide(previous decided slot) learn.on(ballot, leader's decided slot)
= [{unsafe}] {s} marks {slots(previous decided slot + 1, decided)} as decided.
= {s} learns that {slots(previous decided slot + 1, decided)} {decided - previous decided slot|is|are} decided.
- [learn.ballot!(accepted in)] It accepted its value in ballot {accepted in}, but the decision is from ballot {ballot}.
| {from} has decided up to slot {leader's decided slot} in ballot {ballot}, and {s} accepted in that same ballot, so it
  has the chosen {decided - previous decided slot|value|values}.

when learn.missing+(decided slot, leader's decided slot)
= {s} asks {from} for the decided slots from {decided slot + 1} on.
- [learn.ballot+(accepted in, ballot)] Its value in slot {decided slot + 1} is from ballot {accepted in}, and ballot
  {ballot} may have chosen another.
| {from} has decided up to slot {leader's decided slot}, but {s} has no value for slot {decided slot + 1}.

when fetch.on(first slot)
= [fetch.known+] {s} sends {from} the decided slots from {first slot} on.
= {s} cannot give {from} slot {first slot}.
- {from} has missed slot {first slot}, and {s} has decided up to slot {decided}.

when read.reply(confirmations, needed, read index)
= {s} confirms that a read may be served at slot {read index}.
- A quorum has answered its heartbeat since the read arrived, so no newer leader has decided anything.

when read.round read.index
= {s} checks that it is still the leader before it allows a read.
- It sends a round of heartbeats, and waits until a quorum has answered.

when ^readable.on(read index)
= [{read index > decided}] {s} must catch up before it serves a read.
= {s} may serve a read from its own state.
- {from} gave slot {read index}, and {s} has decided up to slot {decided}.

when ^read.on
= {s} does not answer {from}'s read request.
- [{was leader}] The same request is already waiting.
| {s} is not the leader, so it cannot tell how far the log is decided.

when ^forward.on(proposer, _, value)
= [forward.wait+] {s} queues {proposer}'s command {value}.
= {s} ignores {proposer}'s command {value}.
- [forward.follower+] {s} is not the leader. {proposer} will offer the command again.
| [forward.repeat+] It is a duplicate of a command that {s} is already handling.
| [{was leader}] Too many of its slots are still undecided.
| It can propose only after a quorum has promised its ballot.

when request.on offer.leaderless(leader)
= [offer.leaderless+] {s} receives {request}, and holds it for now.
= [{leader = s}] {s} receives {request}, which has to wait.
= [offer.read+] {s} asks its leader, {leader}, where it may serve a read.
= {s} forwards {request} to its leader, {leader}.
- [offer.leaderless+] Only a leader can propose, and {s} knows of none.
| [{leader = s}] {s} cannot propose it yet.
| [offer.read+] Its own state may be stale, so it must first learn how far the log is decided.
| Only the leader assigns slots, so that proposals do not compete.

when accepted.stale+(_, ballot, _, slot)
= {s} no longer needs this acceptance of slot {slot}.
- [!{slot > decided}] Slot {slot} is already decided.
| It is for ballot {ballot}, which {s} is not leading any more.

when accepted.count(accepted by) accepted.on(ballot, slot)
= [^accepted.on] {s} notes that {from} has accepted slot {slot}.
= {s} counts its own acceptance of slot {slot}.
- [accepted.quorum-(_, needed) {slot = decided + 1}] So far {accepted by} {accepted by|has|have} accepted it, and a
  quorum is {needed} acceptors.
| So far {accepted by} {accepted by|has|have} accepted it. Slots are decided in order, and slot {decided + 1} is still open.

when hear.lower+(ballot, leader's ballot)
= {s} does not follow {from}, whose ballot is stale.
- The message is from ballot {ballot}, but {s} has heard of ballot {leader's ballot}.

when hear.leader(previous leader, ballot) hear.follow+ !{previous leader = ballot}
= [{was leader}] {s} steps down and follows {from}, which has ballot {ballot}.
= {s} follows {from}, which has ballot {ballot}.
- That is higher than ballot {previous leader}, the highest that it had heard of.
| It had heard of no other leader before.

when ^beat.on(ballot)
= [hear.follow+] {s} hears {from}'s heartbeat and restarts its election timer.
= {s} does not follow {from}, whose ballot is lower than its own.
- [hear.follow+] While heartbeats of ballot {ballot} keep arriving, {s} does not start phase 1.
| The heartbeat is from ballot {ballot}.

when ^decide.on(ballot, leader's decided slot)
= {s} decides nothing new on {from}'s Decide.
- [{leader's decided slot > decided}] It lacks the chosen value of slot {decided + 1}, and asked for it a moment ago.
| It has already decided up to slot {decided}.

when confirm.on(ballot, round)
= {s} notes that {from} has answered its heartbeat.
- A read waits until a quorum has confirmed ballot {ballot} and the read's slot is decided.

when compact.on(slot)
= {s} compacts the slots up to {slot} into a snapshot.
- Those slots are decided, so the state that they produce can replace them.

when resend.accept(slot, unanswered)
= {s} sends Accept for {all(slot)|slot|slots} {all(slot)} again.
- {all(unanswered)} {all(unanswered)|has|have} not answered in time, so a message may be lost.
| The slot is chosen, but an earlier one is still open.

when resend.request {sent}
= {s} offers its pending requests to the leader again.
- They were not decided in time, so a message may be lost.

when campaign.prepare(ballot, _, unanswered)
= {s} repeats its Prepare for ballot {ballot}.
- {unanswered} {unanswered|has|have} not promised yet, and {s} still lacks a quorum.

when beat.send(ballot, decided slot)
= {s} sends heartbeats for ballot {ballot}.
- [{decided slot = 0}] They keep whoever follows that ballot from starting phase 1.
| They keep whoever follows that ballot from starting phase 1, and say that the log is decided up to slot {decided slot}.

when {message} {lines = 0}
= {s} ignores {from}'s {message}.
- It answers a ballot that {s} is not leading any more.

also {new epoch} !{quoted(epoch)}
> It has now promised ballot {epoch}.

also {cancelled}
> It cancels {cancelled}.

also ^accept.on learn.decide
- [{unsafe}] It also marks the slots up to {decided} as decided.
| It also learns that the slots up to {decided} are decided.

also campaign.backoff(_factor)
- Messages keep arriving late, so {s} makes its election timeout {_factor} times as long as configured.
)text";
}

}  // namespace paxoscope::multipaxos
