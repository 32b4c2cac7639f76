// The sentences for PBFT's steps, in the format of world/narration.h. The line IDs are those of
// pseudo_code.cpp. One step can run several handlers, so the blocks with weightier outcomes come first.
#include "pbft/rules.h"

namespace paxoscope::pbft {

const char* narration() {
  return R"text(
when restart.on(view, last executed, _changing)
= [{_changing}] Server {s} restarts in the middle of the change to view {view}.
= Server {s} restarts in view {view}.
- [restart.votes!] It has forgotten which requests it accepted and prepared.
| It loads its accepted requests and its certificates from disk, so it cannot contradict its earlier votes.
- It sends Status, so that the others repeat what it has missed.

when verify.forged+(claimed signer)
= {s} rejects a forged {message}: {claimed signer} did not sign it.
- {from} sent it in {claimed signer}'s name, but only {claimed signer} can make that signature.

# View changes

when start.send(view, ViewChanges, proposals)
= {s} becomes the primary of view {view} and sends NewView.
- [{proposals = 0}] Its {ViewChanges} {ViewChanges|ViewChange shows|ViewChanges show} no prepared request that must be
  proposed again.
| [plan.highest(_index, _request, _view) {proposals = 1}] It proposes {_request} at index {_index} again,
  because a ViewChange reports it as prepared in view {_view}.
| [plan.highest!(_index, _request, _view)] It proposes {_request} at index {_index}, from view {_view}, although
  another request was prepared in a higher view.
| At each index it proposes the request that was prepared in the highest view.
- [plan.null(_gap)] No ViewChange has a certificate for index {all(_gap)}, so a no-op fills the gap.
~ The NewView includes the ViewChanges, so every backup can check this.

when enter.view(_previous, view) new-view.on(_view, primary, proposals)
= {s} enters view {view}, whose primary is {primary}.
- [new-view.differs!] It does not notice that the proposals differ from what the ViewChanges require.
| [new-view.invalid!] It does not notice that a proof in the NewView is false.
| [new-view.short!(ViewChanges, needed)] The NewView has only {ViewChanges} of the {needed} ViewChanges that it needs.
| [{proposals = 0}] It has checked the ViewChanges in the NewView, and nothing needs to be proposed again.
| It has recomputed the NewView's {proposals|proposal|proposals} from the ViewChanges, with the same result.
- [accept.store(_index, _request)] It sends Prepare for {all(_request)} in the new view.

when timeout.ask(view, _changing, _request) ask.view(previous view, _view, next primary) ask.collect(certificates)
= {s} times out and asks for view {view}.
- [{_changing}] View {previous view} did not start in time.
| [{_request}] It has waited too long for {_request} to execute, so it gives up on view {previous view}.
| Its view-change timeout expires, so it gives up on view {previous view}.
- [{certificates}] Its ViewChange carries {certificates} prepared {certificates|certificate|certificates} for the
  next primary, {next primary}.
| The next primary is {next primary}.

when change.join(view, servers asking) ask.view(previous view, _view, next primary)
= {s} joins the change to view {view}.
- [change.few!] It follows a single server, which may be lying.
| {servers asking} {servers asking|other server has|other servers have} asked for a view above {previous view}. That is
  f + 1, so at least one is correct.
- It stops voting and sends its own ViewChange. The next primary is {next primary}.

when timeout.waiting+(servers asking, quorum)
= {s}'s view-change timer is not running, so it cannot expire.
- Only {servers asking} of the {quorum} servers needed {servers asking|has|have} asked for view {epoch}. Waiting keeps
  {s} from running ahead alone.

when change.invalid+ change.on(view, _signer)
= {s} rejects {_signer}'s ViewChange: a proof in it is false.
- A certificate needs a quorum's genuine signatures, which {_signer} cannot produce by itself.

when change.stale+(last view entered) change.on(view, _signer)
= {s} ignores {_signer}'s ViewChange for view {view}.
- [{view > last view entered}] It already has that ViewChange, or a newer one.
| It has already entered view {last view entered}.

when change.few+(servers asking, needed) change.on(view, _signer)
= {s} notes that {_signer} wants view {view}, but does not join yet.
- It joins when {needed} {needed|server asks|servers ask}, because fewer could all be lying.

when change.join! change.on(view, _signer)
= {s} notes that {_signer} wants view {view}, but does not join.
- It waits for its own timer, although f + 1 servers have asked.

when start.short+(ViewChanges, needed, view) change.on(_view, _signer)
= {s} collects {_signer}'s ViewChange for view {view}, but needs more.
- As the next primary it needs {needed}, and has {ViewChanges}.

when start.on(view) change.on(_view, _signer)
= {s} has enough ViewChanges, but cannot start view {view}.
- A request was prepared far above the high watermark, and the gap before it is too long to fill.

when change.keep change.on(view, _signer)
= {s} records {_signer}'s ViewChange for view {view}.
- [{view < epoch}] {s} itself has already asked for view {epoch}.
| [timer.wait-] A quorum has now asked, so {s} starts its timer and waits for the NewView.
| [timer.wait+(servers asking, quorum)] So far {servers asking} of the {quorum} servers needed have asked.
| It is waiting for the NewView.

when new-view.stale+(own view) new-view.on(view)
= {s} ignores the NewView for view {view}.
- [{view = own view}] It has already entered that view.
| It has already moved on to view {own view}, and never goes back.

when new-view.primary+(signer, primary) new-view.on(view)
= {s} rejects the NewView: {signer} is not the primary of view {view}.
- Only {primary} may start that view.

when new-view.short+(ViewChanges, needed, view)
= {s} rejects the NewView: it lacks a quorum of ViewChanges.
- It must contain {needed} valid {needed|ViewChange|ViewChanges} for view {view}.

when new-view.invalid+
= {s} rejects the NewView: a proof in it is false.
- One of its ViewChanges claims a certificate without a quorum's genuine signatures.

when new-view.differs+ new-view.on(view, primary)
= {s} rejects {primary}'s NewView: its proposals are wrong.
- {s} has recomputed them from the ViewChanges in the message, with a different result.

# State transfer

when transfer.install(previous index, index, signatures)
= {s} catches up by installing {from}'s snapshot at index {index}.
- [transfer.corrupt!] The snapshot does not match the checkpoint's digest, but {s} does not check.
| [transfer.unproven!] Only {signatures} {signatures|server has|servers have} signed its digest.
| It need not trust {from}: the snapshot matches a digest that {signatures} servers have signed.
- [transfer.commit(_index, _request)] It also commits {all(_request)}, which came with a quorum's Commits.

when transfer.commit(index, _request, Commits from)
= [{last(index) = index}] {s} commits {_request} with the Commits that {from} forwards.
= {s} learns from {from} what is committed up to index {last(index)}.
- The Transfer carries the signed Commits of {Commits from} for index {index}, so {s} need not trust {from}.
- Anyone can forward a signed vote. It counts even if its signer never sent it to {s}.

when transfer.unproven+(signatures, needed, index)
= {s} rejects {from}'s checkpoint: too few servers have signed it.
- The checkpoint at index {index} has {signatures} of the {needed} genuine signatures that it needs.

when transfer.corrupt+(index)
= {s} rejects {from}'s snapshot: it is corrupt.
- Its digest is not the one that a quorum has signed for index {index}.

when transfer.invalid+(index, _request)
= {s} rejects {from}'s claim that {_request} is committed at index {index}.
- The Commits that come with it are not a quorum's genuine signatures for that request.

# The normal case

when committed.store(index, _request, Commits, _ordinal)
= [!prepared.store ^vote.on(_view, _index, _named, _signer) {_signer = s}] {s} commits {_request}: its own Commit is
  the {_ordinal} that matches.
= [!prepared.store ^vote.on(_view, _index, _named, _signer) !count.digest|verify.forged|vote.repeat!] {s} commits
  {_request}: {_signer}'s Commit is the {_ordinal} that matches.
= [prepared.store] {s} is prepared for {_request}, and commits it at once.
= {s} commits {_request} at index {index}.
- [committed.wait!] It does not wait for a quorum's Commits.
| [count.digest!] It has counted votes that name another request.
| [prepared.store] With its own Commit, it already holds {Commits} that {Commits|matches|match}.
- [execute.new+(_executed)] {s} executes {all(_executed)} and replies to the client.
| [execute.next] There is nothing to execute, because this is a no-op or has executed before.
| It cannot execute index {index} until index {decided + 1} has committed.
- [execute.checkpoint+(_checkpoint)] It also sends Checkpoint, with the digest of its state at index {_checkpoint}.
~ At least f + 1 correct servers are prepared, so every later view will keep {_request} at index {index}.

when stable.move(previous low watermark, low watermark, high watermark, signatures)
= {s}'s checkpoint at index {low watermark} becomes stable.
- {signatures} {signatures|server has|servers have} signed the same digest, so {s} drops its log up to there.
- It now accepts indexes up to {high watermark}.

when propose.send(view, index, _request)
= {s} proposes {_request} at index {index}.
- As the primary of view {view}, it gives the request the next index and sends PrePrepare to the backups.

when prepared.store(index, _request, Prepares, _ordinal)
= [^vote.on(_view, _index, _named, _signer) !count.digest|verify.forged|vote.repeat!] {s} is prepared for {_request}:
  {_signer}'s Prepare is the {_ordinal} that matches.
= [^proposal.on] {s} accepts {_request} at index {index}, and is prepared at once.
= {s} is prepared for {_request} at index {index}.
- [count.digest!] It has counted votes that name another request.
| It holds the PrePrepare and {Prepares} matching {Prepares|Prepare|Prepares}, so it sends Commit.
~ No correct server can prepare another request at index {index} in this view.

when proposal.accept proposal.on(view, index, _request)
= {s} accepts {_request} at index {index} and sends Prepare.
- [proposal.unsigned!] No client has signed {_request}, but {s} does not check.
| [proposal.conflict!(_earlier)] It had already accepted {_earlier} for that index.
| [proposal.high!(_index, high watermark)] The index is above its high watermark, {high watermark}.
| [view.left!] It has already asked for view {epoch}, but still votes in view {view}.
| [verify.forged!] It takes the PrePrepare to be from the primary of view {view}.
| [{unsafe} {restarted}] The PrePrepare is from the primary of view {view}, and {s} remembers no other for that index.
| The PrePrepare is from the primary of view {view}, and {s} has accepted nothing else for that index.
- [prepared.short+(Prepares, needed)] It has {Prepares} of the {needed} Prepares that it needs.

when request.unsigned+ request.on(_request)
= {s} rejects {_request}: no client has signed it.
- {from} has made the request up, and cannot produce a client's signature.

when request.executed+ request.on(_request)
= [{sent}] {s} repeats its saved reply to {_request}.
= {s} ignores {_request}, which it has already executed.
- A request executes only once, however often it arrives.

when request.relay+(primary) request.on(_request)
= {s} relays {_request} to its primary, {primary}.
- [timer.start] It also starts its timer. If the request does not execute in time, {s} will ask for a new view.
| Its view-change timer is already running.

when request.queue(_changing, _leads) request.on(_request)
= [{_changing}] {s} keeps {_request} until the view change is over.
= [propose.full+] {s} keeps {_request}, because its window is full.
= [{_leads}] {s} already knows of {_request}.
= {s} keeps {_request} and waits for the primary to propose it.
- [{_changing}] No primary can propose it before view {epoch} has started.
| [propose.full+(_index, high watermark)] It may use no index above {high watermark} until the next checkpoint is stable.
| [{_leads}] The primary gives a request only one index in each view.
| If the request does not execute in time, {s} will ask for a new view.

when view.left+(view, own view)
= {s} ignores {from}'s {message} from view {view}.
- It has moved on to view {own view}, and no longer votes in earlier views.

when proposal.primary+(signer, primary) proposal.on(view)
= [{signer = primary}] {s} ignores a PrePrepare in its own name.
= {s} rejects the PrePrepare: {signer} is not the primary of view {view}.
- Only {primary} may propose requests in view {view}.

when proposal.unsigned+ proposal.on(view, index, _request)
= {s} rejects {from}'s proposal: no client has signed {_request}.
- A primary chooses the order of requests, but cannot make one up.

when proposal.early+(view, last view entered)
= {s} cannot accept {from}'s PrePrepare for view {view} yet.
- It has not received the NewView that starts that view.

when proposal.low+(index, _settled, low watermark)
= {s} refuses {from}'s PrePrepare for index {index}.
- [{index > low watermark}] The NewView has already settled every index up to {_settled}.
| Its stable checkpoint already covers every index up to {low watermark}.

when proposal.high+(index, high watermark)
= {s} does not accept index {index}, which is outside its window.
- Its high watermark is {high watermark}. The limit keeps a primary from opening a huge gap in the log.

when proposal.repeat+ proposal.on(view, index, _request)
= {s} has already accepted {_request} at index {index}.
- This PrePrepare is a duplicate.

when proposal.conflict+(_earlier) proposal.on(view, index, _request)
= {s} refuses {_request}: it has accepted {_earlier} at index {index}.
- A backup accepts one request per view and index. Two proposals show that the primary is lying.

when vote.outside+(index, low watermark, high watermark) vote.on(_view, _index, _request, _signer, _type)
= {s} ignores {_signer}'s {_type} for index {index}.
- [{index > low watermark}] That is far above its high watermark, {high watermark}.
| Its stable checkpoint already covers every index up to {low watermark}.

when vote.primary+ vote.on(view, index, _request, _signer)
= {s} does not count {_signer}'s Prepare: {_signer} is the primary of view {view}.
- The PrePrepare is the primary's vote, so a Prepare would give it a second one.

when vote.repeat+ vote.on(view, index, _request, _signer, _type)
= {s} already has {_signer}'s {_type} for {_request}.
- Each server's vote counts once.

when vote.keep(_has proposal, _accepted, _differs, _prepared, _committed) vote.on(view, index, _request, _signer, _type)
= [verify.forged!] {s} records a forged {_type} for {_request} in {_signer}'s name.
= [vote.repeat!] {s} records {_signer}'s {_type} for {_request} once more.
= [{_differs} count.digest] {s} does not count {_signer}'s {_type}, which is for {_request}.
= [!{_has proposal}] {s} keeps {_signer}'s {_type} for {_request} until it has a proposal.
= [{_signer = s}] {s} counts its own {_type} for {_request}, now that it is on disk.
= {s} records {_signer}'s {_type} for {_request}.
- [{_differs}] {s} has accepted {_accepted} at index {index}.
| [!{_has proposal}] It has accepted no PrePrepare for index {index} in view {view}.
- [prepared.short+(Prepares, needed)] It is not prepared yet, with {Prepares} of the {needed} Prepares that it needs.
| [committed.short+(Commits, needed)] It is prepared, and has {Commits} of the {needed} Commits that it needs.
| [{_committed}] Index {index} is already committed there.

# Checkpoints and Status

when checkpoint.outside+(index, low watermark) checkpoint.on(_index, _signer)
= {s} ignores {_signer}'s Checkpoint for index {index}.
- [{index > low watermark}] It expects no checkpoint at that index.
| Its checkpoint at index {low watermark} is already stable.

when checkpoint.keep(_differs) checkpoint.on(index, _signer)
= [{_differs}] {s} does not count {_signer}'s Checkpoint, whose digest differs.
= {s} records {_signer}'s Checkpoint for index {index}.
- [checkpoint.short+(digests, needed)] It has {digests} of the {needed} equal digests that make the checkpoint stable.
| It has not executed that far itself.

when transfer.on
= {s} finds nothing new in {from}'s Transfer.
- It has caught up in the meantime.

when status.on(view, low watermark, last executed)
= [{sent}] {s} sees from {from}'s Status that {from} has missed something.
= [status.forward!] {s} receives {from}'s Status, and repeats nothing.
= {s} receives {from}'s Status, and has nothing to repeat.
- [status.forward!] {from} is lagging, but {s} does not forward committed requests.
| [{last executed = 0}] {from} is in view {view}, and has executed nothing yet.
| {from} is in view {view}, and has executed up to index {last executed}.
- The answer is {sent}.

when resend.status(view, low watermark, last executed)
= {s} sends its Status to the other servers.
- It reports its view and how far it has executed, so that they can repeat anything that was lost.

also verify.forged!(claimed signer)
- {from} has forged {claimed signer}'s signature, but {s} does not check.

also vote.repeat! vote.on(_view, _index, _request, _signer, _type)
- It already had this {_type} from {_signer}.

also change.invalid!
- A proof in the ViewChange is false, but {s} does not check.
)text";
}

}  // namespace paxoscope::pbft
