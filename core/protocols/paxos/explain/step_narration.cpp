// The sentences for the steps of single-decree Paxos, in the format of world/narration.h. The line ids are
// those of pseudo_code.cpp. Blocks with weightier outcomes come first, because one step can run several
// handlers.
#include "paxos/rules.h"

namespace paxoscope::paxos {

const char* narration() {
  return R"text(
when start.on(promised, accepted ballot, accepted value)
= Server {s} restarts with what is on its disk.
- [{accepted ballot}] It has promised ballot {promised}, and accepted {accepted value} in ballot {accepted ballot}.
| [{accepted ballot}] It has promised nothing, but has accepted {accepted value} in ballot {accepted ballot}.
| Its disk holds a promise of ballot {promised}, and no accepted value.
| Its disk holds no promise and no accepted value.

when learn.decide(value, ballot, accepted by)
= [{unsafe}] {s} takes {value} for chosen.
= {s} learns that {value} is chosen.
- [learn.ballot!] It adds up acceptances of {value} from different ballots.
| [learn.quorum!] Only {accepted by} {accepted by|has|have} accepted it in ballot {ballot}, which is no quorum.
| [{unsafe}] It counts {accepted by} as a quorum for ballot {ballot}.
| {accepted by} {accepted by|has|have} accepted it in ballot {ballot}, which is a quorum.
~ Every higher ballot will find this value in phase 1 and propose it again.

when query.decided(value)
= [{unsafe} !{old decided}] {s} takes {value} for chosen, because {from} does.
= [{unsafe}] {s} hears that {from} takes {value} for chosen.
= [{old decided}] {s} hears again that {value} is chosen.
= {s} learns from {from} that {value} is chosen.
- [{old decided} {unsafe}] It has already settled on a value, and keeps that.
| [{old decided}] It had already learned the value, so nothing changes.
| {from} has already learned the value, so {s} need not count acceptances itself.

when value.read! value.reported(value)
= {s} answers the read with {value}, without phase 2.
- An acceptor has reported that value, but no quorum may have accepted it.

when value.accept(ballot, value, highest accepted ballot, _displaces, _own value) promise.add(promised by)
= [value.reported+ {unsafe}] {s} proposes the reported value {value} in ballot {ballot}.
= [value.reported+ {_displaces}] {s} must propose {value}, which may already be chosen, instead of {_own value}.
= [value.reported+] {s} must propose {value}, which may already be chosen.
= {s} proposes its own value, {value}, in ballot {ballot}.
- [value.reported+ promise.higher!] Of the promises of {promised by}, it uses the first that reported a value, from
  ballot {highest accepted ballot}.
| [value.reported+ {unsafe}] Of the promises of {promised by}, it uses one that reports ballot
  {highest accepted ballot}.
| [value.reported+] {promised by} {promised by|has|have} promised ballot {ballot}, and the highest ballot that
  {promised by|it reports|they report} is {highest accepted ballot}, with {value}.
| [value.reported!(reported value)] A promise reported {reported value}, which may already be chosen.
| {promised by} {promised by|has|have} promised, and no promise reports an accepted value.
~ [value.own] That is a quorum, so no lower ballot can have chosen a value.
- [{sent}] Phase 2 begins with Accept.

when value.none+ promise.add(promised by)
= {s} answers the read: no value has been chosen.
- {promised by} {promised by|has|have} promised, and no promise reports an accepted value.

when ballot.prepare(ballot)
= [{request}] {s} receives {request} and starts phase 1 with ballot {ballot}.
= {s} tries again with the higher ballot {ballot}.
- [refused.on(_, promised)] {from} has promised ballot {promised}, and {s} retries without a pause.
| [timer.abandon(abandoned ballot, _answers, _phase)] Too few acceptors answered phase {_phase} of ballot
  {abandoned ballot} in time. Messages may be lost, or the acceptors may have promised a higher ballot.
| [timer.retry+] Its last ballot was refused, and its random pause is over.
| Before it may propose, it must ask a quorum of acceptors what they have accepted.
- [!{sent} {writing}] Prepare leaves once the ballot is on disk.

when refused.stale- refused.on(ballot, promised)
= {s} abandons ballot {ballot} and backs off.
- [{promised = ballot}] An acceptor has refused it, although it has promised that very ballot.
| An acceptor has promised the higher ballot {promised}.
- {s} waits for a random time, so that two proposers do not keep preempting each other.

when ^refused.on(ballot)
= {s} ignores {from}'s refusal, which is stale.
- The refusal is for ballot {ballot}, which {s} is no longer running.

when ^prepare.on(ballot) prepare.lower+(_, promised)
= [reject.silent+] {s} ignores Prepare: it has promised ballot {promised}.
= {s} refuses Prepare: it has promised ballot {promised}.
- {from}'s ballot, {ballot}, is lower, and an acceptor never goes back on a promise.

when ^prepare.on(ballot) prepare.equal+(_promised)
= {s} ignores Prepare for ballot {ballot}.
- [{_promised}] It has already promised that ballot, and answers only a higher one.
| It has already accepted that ballot's proposal, so its phase 1 is over.

when ^prepare.on(ballot) prepare.promise(previous promise) prepare.reply(_, accepted ballot, accepted value)
= [{previous promise = ballot}] {s} repeats its promise of ballot {ballot}.
= {s} promises ballot {ballot} to {from}.
- [{previous promise = ballot}] The Prepare is a duplicate, but the first Promise may have been lost.
| [prepare.lower!] {s} had promised the higher ballot {previous promise}.
| That is higher than its previous promise, {previous promise}.
| [{restarted}] It remembers no earlier promise.
| It had promised nothing before.
- Its Promise reports {accepted value}, accepted in ballot {accepted ballot}.
| Its Promise reports that it has accepted no value.
- [!{sent} {writing}] The reply leaves once the promise is on disk.

when ^accept.on(ballot, value) !accept.reply
= [reject.silent+] {s} ignores the Accept for {value} in ballot {ballot}.
= {s} refuses to accept {value} in ballot {ballot}.
- [accept.lower+(_, promised)] It has promised the higher ballot {promised}, whose proposer relies on that promise.
| The ballot is the very one that it has promised.

when ^accept.on(ballot, value) accept.older+(_, accepted ballot, accepted value)
= {s} accepts {value} in ballot {ballot}, but remembers ballot {accepted ballot}.
- It has promised no ballot higher than {ballot}, so it replies Accepted.
- Its Promises must report its highest-numbered proposal, which is still {accepted value} from ballot {accepted ballot}.

when ^accept.on(ballot, value) accept.lower(_, promised)
= [accept.store] {s} accepts {value} in ballot {ballot}.
= {s} confirms again that it has accepted {value}.
- [!accept.store] The Accept for ballot {ballot} is a duplicate, but the first reply may have been lost.
| [accept.lower!] {s} had promised the higher ballot {promised}.
| [accept.older!(_, accepted ballot)] It overwrites what it had accepted in the higher ballot {accepted ballot}.
| [{promised = ballot}] That is the ballot that it has promised.
| It has promised no higher ballot.
- [accept.store] A value is chosen only when a quorum has accepted it in the same ballot.
- [!{sent} {writing}] The reply leaves once the value is on disk.

when promise.stale+ promise.on(ballot)
= {s} no longer needs {from}'s Promise.
= {s} no longer needs its own promise.
- Phase 1 of ballot {ballot} is over.

when promise.quorum+(promises, needed) promise.on(ballot, accepted ballot, accepted value)
= {s} counts {from}'s Promise, but needs more.
= {s} promises its own ballot {ballot}, and waits for the others.
- It has {promises} of the {needed} promises that ballot {ballot} needs.
- [promise.adopt] This one reports {accepted value} from ballot {accepted ballot}, the highest so far.

when accept.store(_, ballot, _, value)
= {s} accepts its own proposal, {value}, in ballot {ballot}.
- A proposer is an acceptor too, and its acceptance counts once it is on disk.

when prepare.promise(previous promise, ballot) !{previous promise = ballot}
= {s} promises its own ballot {ballot}.
- A proposer is an acceptor too, and its promise counts once it is on disk.
- It sends {sent}.

when learn.known+ learn.on(ballot, value, acceptor)
= {s} hears that {acceptor} has accepted {value}.
- It has already learned the chosen value, so it no longer counts acceptances.

when learn.quorum+(acceptances, needed) learn.on(ballot, value, acceptor) learn.add(accepted by)
= [{acceptor = s}] {s} counts its own acceptance of {value}, but needs more.
= {s} hears that {acceptor} has accepted {value}, but needs more.
- As far as it knows, {accepted by} {accepted by|has|have} accepted in ballot {ballot}, and a quorum is {needed}
  acceptors.

when request.learned+
= [{unsafe}] {s} cancels {cancelled}, because it takes {entry(1)} for chosen.
= [{unsafe}] {s} answers {request} with the value that it takes for chosen.
= {s} cancels {cancelled}, because {entry(1)} is already chosen.
= {s} answers {request} with the value that is already chosen.
- [{unsafe}] {s} has settled on {entry(1)}, and starts no more ballots.
| Single-decree Paxos chooses one value for good, and {s} has learned that it is {entry(1)}.

when request.busy+
= {s} receives {request}, which waits for the running ballot.
- A proposer runs one ballot at a time, and only one value can be chosen.

when query.on
= [query.learned+] {s} tells {from} the chosen value.
= [query.accepted+] {s} tells {from} what it has accepted.
= {s} has nothing to tell {from}.
- [query.learned+] {from} has not learned it, and asked with a Query.
| [query.accepted+(accepted ballot)] {s} does not know the chosen value, so it repeats its Accepted for ballot
  {accepted ballot}.
| {from} asks for the chosen value, but {s} has neither learned nor accepted one.

when timer.resend(unanswered) timer.on(ballot)
= {s} repeats its request for ballot {ballot}.
- {unanswered} {unanswered|has|have} not answered in time, so the message or the reply may be lost.
| Every acceptor has answered, but {s} has not learned a value yet.

when query.send
= {s} asks the other servers for the chosen value.
- It has waited for a long time without learning one, so an Accepted may have been lost.

also reject.silent-
- It has ignored this proposer twice, so this time it tells it about the higher ballot.

also {new epoch} !{quoted(epoch)}
> It has now promised ballot {epoch}.

also {cancelled} !request.learned+
> Its own {cancelled|proposal|proposals}, {cancelled}, {cancelled|is|are} cancelled.
)text";
}

}  // namespace paxoscope::paxos
