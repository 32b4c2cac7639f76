// The sentences for the steps of OmniPaxos, in the format of world/narration.h. The line ids are those of
// view/pseudo_code.cpp. Blocks with weightier outcomes come first, because one step can run several handlers.
#include "omnipaxos/config/rules.h"

namespace paxoscope::omnipaxos {

const char* narration() {
  return R"text(
when restart.on
= [restart.designated!] Server {s} restarts and leads ballot {epoch} again.
= Server {s} restarts and begins to recover.
- [{length = 0}] It loads its promise of ballot {epoch} and an empty log from its disk.
| It loads its promise of ballot {epoch} and a log that ends at index {length} from its disk.
| Its disk holds no promise.
- [restart.request !restart.designated!] It sends PrepareRequest, so that the leader will synchronize it.

# Reconfiguration

when seal.seal(configuration, sealed at) seal.member(members)
= [seal.undecided!] {s} seals configuration {configuration} at an undecided stop-sign.
= [seal.member+] {s} decides the stop-sign and starts configuration {configuration + 1}.
= {s} decides the stop-sign and leaves the cluster.
- [seal.undecided!] It does not know that a quorum has accepted the stop-sign at index {sealed at}.
| The stop-sign at index {sealed at} ends configuration {configuration}: nothing can be decided after it there.
- [seal.member+] The new configuration consists of {members}, and {s} already has the whole log.
| The new configuration consists of {members}.
~ [!seal.member+] {s} stays up as a donor until a majority of it has the log.

when join.on(configuration) join.log(log length)
= [join.member+ fetch.missing!] {s} starts configuration {configuration} without the sealed log.
= [join.member+] {s} finishes the migration and starts configuration {configuration}.
= {s} learns that the stop-sign has removed it.
- [fetch.missing!] It does not have the whole log up to the stop-sign.
| [{unsafe}] It takes its log up to the stop-sign to be the decided one, and tells the other servers with Complete.
| It now has the decided log up to the stop-sign, and tells the other servers with Complete.
- [!join.member+ join.member(members)] Configuration {configuration} consists of {members}.

when {new stop-sign}
= [adopt.phase {new stop-sign > old length} !pending.own|forward.append] {s} adopts a log that ends with a stop-sign.
= [pending.own|forward.append] {s} appends the stop-sign at index {new stop-sign}.
= {s} accepts the stop-sign at index {new stop-sign}.
- [reconfigure.on(members)] The next configuration is to consist of {members}.
- No entry may follow a stop-sign. Once it is decided, this configuration ends and the next one starts.

when refused.cancel(ballot)
= {s} cancels the reconfiguration.
- The leader of ballot {ballot} has trimmed its log without a snapshot, so a new member could never catch up.

when refused.trimmed+ forward.on(_, proposer)
= {s} refuses {proposer}'s stop-sign.
- It has trimmed its log without a snapshot, so a new member could never catch up.

when reconfigure.on(members)
= {s} proposes a stop-sign, which has to wait.
- {s} cannot append at the moment. The stop-sign would make {members} the next configuration.

when fetch.missing+(first missing, sealed at) announce.on(configuration, members)
= {s} learns of the stop-sign and starts to fetch the log.
- Configuration {configuration} follows index {sealed at}, and {s} needs the decided entries from index {first missing} on.
- [fetch.request(_donor)] It asks {all(_donor)} for {all(_donor)|them|a segment each, in parallel}.

when segment.keep segment.on(configuration, first index, entries)
= [{entries = 1}] {s} fetches entry {first index} from {from}.
= [{entries}] {s} fetches entries {first index}–{first index + entries - 1} from {from}.
= [segment.trimmed] {s} fetches the records of {from}'s trimmed log.
= {s} fetches a snapshot from {from}.
- Other segments are still missing, and {s} starts configuration {configuration} only with the whole sealed log.

when segment.on(configuration)
= {s} does not use {from}'s {message}.
- [segment.stale+] It is not fetching the log for configuration {configuration} any more.
| [segment.trimmed+] {from} has trimmed the entries, and another donor may still have them.
| The snapshot reaches beyond configuration {configuration}, which has already ended.

when donate.on(configuration, first index, last index)
= [donate.reply(_first, _last)] {s} sends {entries(_first, _last)} to {from}.
= [donate.trimmed+] {s} sends {from} the records of its trimmed log.
= [donate.compacted+ {sent}] {s} sends its snapshot to {from}.
= {s} cannot give {from} the segment that it asks for.
- [donate.trimmed+] {from} has been removed, and the records tell it which of its proposals were decided.
| [donate.compacted+] {from} asks for the log from index {first index} on, which {s} has compacted.
| [donate.nothing+] {from} asks for the log from index {first index} on, but {s} has decided only up to index {decided}.
| [donate.decided!] It includes entries that it does not know to be decided.
| {from} needs the log for configuration {configuration}. Any server can be a donor, not only the leader.

when announce.on(configuration)
= [confirm.trimmed+] {s} does not yet confirm that it has the log.
= [announce.held+] {s} confirms that it has the log for configuration {configuration}.
= {s} hears again of configuration {configuration}.
- [confirm.trimmed+] Its log is trimmed, so a new member may still need {from} as a donor.
| [announce.held+] {from} announces the configuration until it knows that {s} has the sealed log.
| It is already fetching the log, and notes the donors that {from} names.

when complete.on(configuration)
= [complete.stop {unsafe}] {s} stops serving as a donor, and may shut down.
= [complete.stop] {s} is no longer needed as a donor, and may shut down.
= {s} notes that {from} has the log for configuration {configuration}.
- [complete.keep(complete) {unsafe}] Of the new members, {complete} {complete|is|are} said to have the sealed log.
| [complete.keep(complete)] Of the new members, {complete} {complete|is|are} known to have the whole sealed log.
| [complete.keep] {from} is not one of the new members.
| That is not the configuration that {s} is handing over to.
- [complete.removed+ !complete.stop] {s} has been removed, but stays up until a majority of the new members has the log.

when seal.late(message's configuration, configuration)
= {s} tells {from} that configuration {message's configuration} has ended.
- {from}'s {message} belongs to a configuration that a stop-sign has sealed, so {s} replies with NewConfiguration.

when start.lead(ballot)
= {s} starts to lead with ballot {ballot}, without a prepare phase.
- That ballot was designated in advance, so every member starts with it already promised.

# Cancelled futures

when cancel.on(proposal) missing.absent+(proposed in, ballot) accept-sync.log
= [{unsafe} {all retried}] {s} adopts {from}'s log, and then cancels and retries {cancelled}.
= [{unsafe}] {s} adopts {from}'s log, and then cancels {cancelled}.
= [{all retried}] {s} adopts {from}'s log, which lacks {cancelled}, so it cancels and retries
  {cancelled|it|them}.
= {s} adopts {from}'s log, which lacks {cancelled}, and cancels {cancelled|that proposal|those proposals}.
- Just before this step, only {old holders(cancelled index)} held {cancelled}, while
  {old deciders(cancelled index)} had decided {entry(cancelled index)} at the same index.
| [!accept-sync.futures|accept-sync.field! {unsafe}] {s} finds no record of what it proposed in ballot {proposed in}
  in the log of ballot {ballot}.
| [!accept-sync.futures|accept-sync.field!] A quorum has accepted the log of ballot {ballot}, and what {s} proposed in
  ballot {proposed in} is not in it.
| The proposal is from ballot {proposed in}, and {s} does not know that a quorum has accepted this log.
- [{cancelled index}] {old holders(cancelled index) - s} still {old holders(cancelled index) - s|holds|hold}
  {cancelled}, until {from}'s AcceptSync reaches {old holders(cancelled index) - s|it|them} too.
~ No later leader can bring {cancelled|it|them} back, so a retry is safe.

when cancel.on(proposal) {cancelled}
= [{all retried}] {s} cancels {cancelled} and proposes {cancelled|it|them} again.
= [{with reconfiguration}] {s} cancels {cancelled}.
= {s} cancels its {cancelled|proposal|proposals} {cancelled}.
- [rejected.pending!] {from} rejected the proposal, but an earlier copy may still be in some log.
| [adopt.futures!] The log that {s} has just adopted lacks the proposal, but no quorum has accepted that log yet.
| [missing.absent+(proposed in, ballot) {unsafe}] {s} finds no record of what it proposed in ballot {proposed in} in
  the log of ballot {ballot}.
| [missing.absent+(proposed in, ballot)] A quorum has accepted the log of ballot {ballot}, and what {s} proposed in
  ballot {proposed in} is not in it.
| [report.absent+] {from} reports that a newer ballot's log lacks the proposal.
| [{unsafe}] {s} concludes that a later proposal of its own has been decided first.
| A later proposal of {s}'s has been decided, and one server's proposals are decided in order.
~ No later leader can bring {cancelled|it|them} back, so a retry is safe.

# The prepare phase

when adopt.phase(adopted ballot, adopted length) adopt.quorum-(promises, needed)
= [{adopted length = 0}] {s} has a quorum of promises, and starts with an empty log.
= [adopt.better+ adopt.rank!] {s} has a quorum of promises, and adopts a longer but older log.
= [adopt.rank!] {s} has a quorum of promises, and keeps its own log, which is longer but older.
= [adopt.better+] {s} has a quorum of promises, and adopts a more recent log.
= {s} has a quorum of promises, and keeps its own log.
- [{promises = 1}] Its own promise of ballot {epoch} is a quorum, so there is no other log to compare.
| [{adopted length = 0}] Of the {promises} servers that promised ballot {epoch}, none reports a more recent log.
| [adopt.rank|promise.rank!] It picks the longest log of the quorum, which ends at index {adopted length}, although
  another one was accepted in a higher ballot.
| [{unsafe}] Of the {promises} logs in the quorum, it picks one that reports ballot {adopted ballot} and ends at index
  {adopted length}.
| [{unsafe}] Of the {promises} logs in the quorum, it picks one that ends at index {adopted length}.
| Of the {promises} logs in the quorum, this one is the most recent: it was accepted in ballot
  {adopted ballot} and ends at index {adopted length}.
| The most recent log in the quorum ends at index {adopted length}.
- [adopt.intersect!] So few promises need not overlap a write quorum.
- [forward.old|forward.gap|forward.repeat|forward.incarnation!] It then appends {entries(adopted length + 1, length)},
  which had been waiting.
- [sync.on(_follower)] {s} synchronizes {all(_follower)} with AcceptSync.

when round.take-over(previous leader, ballot) round.quorum(heard, quorum)
= [lead.promise] {s} raises its ballot to {ballot} and runs for leader.
= {s} raises its own ballot to {ballot}.
- [{owner(previous leader) = s}] Its own ballot is below {previous leader}, which it had before it restarted.
| No quorum-connected server answered with the leader's ballot, {previous leader}, so {s} gives up on
  {owner(previous leader)}.
| No quorum-connected server has a ballot yet.
- [round.quorum-] {s} reaches {heard} {heard|server|servers}, counting itself, which is a quorum.
- [lead.prepare] It sends Prepare.

when round.raise(_, ballot) round.lost(highest ballot, leader) round.quorum(heard, quorum)
= {s} raises its own ballot to {ballot}.
- [{owner(leader) = s}] Its own ballot is below {leader}, which it had before it restarted.
| No quorum-connected server answered with the leader's ballot, {leader}, so {s} gives up on {owner(leader)}.
| No quorum-connected server has a ballot yet.
- [{epoch}] It is not elected yet, so its promised ballot is still {epoch}.
- The next heartbeat round picks the highest of the raised ballots.

when lead.yield(elected, own ballot)
= {s} elects {owner(elected)} and steps down.
- Ballot {elected} is the highest among the quorum-connected servers that {s} heard, and higher than its own, {own ballot}.
- {s} now waits for {owner(elected)}'s Prepare.

when lead.promise(previous promise, ballot)
= {s} elects itself with ballot {ballot} and starts to prepare.
- Its ballot is the highest among the quorum-connected servers that it heard in this round.
- Before it may append, it needs promises from a quorum, which tell it the most recent log.

when round.elect(previous leader, leader)
= {s} elects {owner(leader)}, which has ballot {leader}.
- That is the highest ballot among the quorum-connected servers that {s} heard in this round.
- [{epoch < leader}] {s} now waits for {owner(leader)}'s Prepare.

when reject.reply(promised)
= [prepare.lower+(ballot)] {s} rejects {from}'s Prepare: it has promised ballot {promised}.
= {s} rejects {from}'s {message} with NotAccepted.
- The message has ballot {message epoch}, which is lower than {s}'s promise, {promised}.
| {from} has promised nothing, and {s} tells it of ballot {promised}.
- [prepare.lower+] A server never goes back on a promise.

when prepare.one-way+(ballot)
= {s} ignores {from}'s Prepare for ballot {ballot}: their link works only one way.
- {from}'s heartbeat requests arrive, but its replies do not, so a Promise would not reach it either.

when prepare.lower+(ballot, promised) !prepare.promise
= {s} ignores {from}'s Prepare: it has promised ballot {promised}.
- The Prepare has the lower ballot {ballot}, and a server never goes back on a promise.

when prepare.promise(previous promise, ballot) prepare.on(_, leader's accepted ballot, leader's log length)
= [{previous promise = ballot}] {s} promises ballot {ballot} again.
= {s} promises ballot {ballot} to {from}.
- [{previous promise = ballot}] {from} has repeated its Prepare, so {s} waits to be synchronized again.
| [prepare.lower!] {s} had promised the higher ballot {previous promise}.
| [{unsafe}] That is higher than its previous promise, {previous promise}.
| [{unsafe}] It knows of no earlier promise.
| That is higher than its previous promise, {previous promise}, so it will accept nothing more in that ballot.
| It had promised nothing before, and from now on accepts nothing in a lower ballot.
- [prepare.reply(_, _, _, _, _suffix) {_suffix}] Its Promise carries {_suffix} {_suffix|entry|entries} that {from}
  may lack.
| [prepare.reply] Its Promise carries no entries.
| [{writing}] The Promise leaves once it is on disk.

when promise.stale+(_, ballot)
= {s} ignores {from}'s Promise, which is stale.
- The Promise is for ballot {ballot}, and {s} is not leading that ballot any more.

when promise.repeat+
= {s} ignores a duplicate of {from}'s Promise.
- It has already counted this Promise for ballot {epoch}.

when sync.trimmed+(_, trimmed to) sync.on(follower)
= {s} cannot synchronize {follower}.
- {follower} has lost entries that {s} has trimmed, up to index {trimmed to}, without keeping a snapshot.

when promise.late+ sync.send(ballot, entries, sync index)
= {s} synchronizes {from}, whose Promise came after the quorum's.
- [sync.snapshot+] The AcceptSync carries a snapshot of the log up to index {sync index}.
| [sync.clip!] {s} assumes that {from}'s log matches up to index {sync index}, although the adopted log was shorter.
| [{entries = 0} {sync index = 0}] {s}'s log is empty, so the AcceptSync has no entries.
| [{entries = 0}] {from}'s log matches up to index {sync index}, where {s}'s ends, so the AcceptSync has no entries.
| [{sync index = 0}] The AcceptSync carries {s}'s whole log.
| {from} keeps its log up to index {sync index}, and the AcceptSync replaces the rest.

when promise.keep adopt.quorum(promises, needed)
= [adopt.quorum+] {s} counts {from}'s Promise, but needs more.
= {s} has enough promises, but waits for its disk.
- [adopt.quorum+] It has {promises} of the {needed} promises that ballot {epoch} needs, counting its own.
| Its own promise of ballot {epoch} counts only once it is on disk.

when promise.keep
= {s} cannot synchronize {from} yet.
- {from} has decided more than {s}'s log holds, so a higher ballot must exist.

when round.orphan(peer, orphaned promise) not-accepted.leader+
= {s} steps down, because {peer} has promised ballot {orphaned promise}.
- {peer}'s heartbeat replies say that it cannot reach that ballot's owner, so {s} may take over with a higher ballot.

when route.cut-off+ not-accepted.leader+ not-accepted.on(higher ballot)
= {s} steps down, because a peer follows ballot {higher ballot}.
- {s} is not quorum-connected, and a heartbeat reply offers it a path to that leader.

when not-accepted.on(promised)
= [not-accepted.stale+] {s} ignores {from}'s NotAccepted.
= [not-accepted.leader+] {s} steps down, because {from} has promised ballot {promised}.
= {s} learns that {from} has promised ballot {promised}.
- [not-accepted.stale+] It reports ballot {promised}, and {s} has itself promised ballot {epoch}.
| That is higher than {s}'s ballot, {epoch}.
| {s} itself has promised nothing.
- [not-accepted.leave] {from} still hears that leader, so {s} does not compete with it.
| [not-accepted.raise] {from} no longer hears that leader, so {s} may take over with a higher ballot.

when request.on
= [request.prepare] {s} answers {from}'s PrepareRequest with a Prepare.
= {s} ignores {from}'s PrepareRequest.
- [request.prepare] {from} may have missed messages, so {s} synchronizes it again in ballot {epoch}.
| [{was leader}] {from} has promised ballot {message epoch}, which is higher than {s}'s, {epoch}.
| Only a leader answers it, and {s} is not one.

# The accept phase

when accept-sync.log(previous length, log length) accept-sync.on(ballot, entries, sync index)
= [accept-sync.session|accept-sync.phase!] {s} applies an outdated AcceptSync, which overwrites {old entry(overwritten)}.
= [accept-sync.session|accept-sync.phase!] {s} applies an outdated AcceptSync from {from}.
= [accept-sync.snapshot+] {s} installs {from}'s snapshot and adopts its log.
= [{overwritten}] {s} adopts {from}'s log, which overwrites {old entry(overwritten)}.
= [{overwritten}] {s} adopts {from}'s log, which overwrites entry {overwritten}.
= {s} synchronizes its log with {from}'s in ballot {ballot}.
- [accept-sync.session|accept-sync.phase!] {from}'s log may have grown since it sent the message.
| [accept-sync.snapshot+] The snapshot replaces everything up to index {sync index}, and the log now ends at index
  {log length}.
| [{entries = 0} {previous length = log length} {unsafe}] The AcceptSync adds nothing to its log.
| [{entries = 0} {previous length = log length}] The logs were already the same, so the AcceptSync adds nothing.
| [{log length = 0}] {from}'s log is empty, so {s} drops all of its own entries.
| [{entries = 0}] {from}'s log ends at index {sync index}, so {s} drops everything after it.
| [{sync index = 0}] It takes {entries(1, log length)} from the AcceptSync.
| It keeps its log up to index {sync index}, and takes {entries(sync index + 1, log length)} from the AcceptSync.
- [{overwritten} !{overwritten > old decided}] {s} had already decided that entry.
| [{overwritten}] What it loses was accepted in ballot {old term(overwritten)}, but {s} had not decided it.
| [accept-sync.decided!(_before, _after)] It lowers its decided index from {_before} to {_after}.
| [{unsafe}] It now takes its log to be a prefix of {from}'s, so it takes Accept messages.
| From now on its log is a prefix of {from}'s, so it can take Accept messages.

when accept-sync.ballot|accept.ballot|decide.ballot+(ballot, promised)
= {s} ignores {from}'s {message}.
- The message is from ballot {ballot}, but {s} has promised ballot {promised}.
| The message is from ballot {ballot}, which {s} has not promised.

when accept-sync.session|accept-sync.phase+
= {s} ignores {from}'s AcceptSync.
- [accept-sync.session+] It answers an earlier Promise, and {s}'s log may have changed since then.
| {s} is not waiting for one, and applying it again could erase entries that {s} has accepted since.

when accept.phase|decide.phase+
= {s} ignores {from}'s {message} until it is synchronized.
- It has promised ballot {epoch}, but is waiting for an AcceptSync, so its log may differ from {from}'s.

when accept.gap+(first index, expected index)
= {s} cannot use {from}'s Accept, which would leave a gap.
- The Accept starts at index {first index}, but {s} needs index {expected index} next, so it asks for the missing entries.

when accept.append(previous length, log length) accept.on(ballot)
= {s} accepts {entries(previous length + 1, log length)} from {from}.
- [accept.phase!] {s} has promised ballot {ballot}, but its log has not been synchronized with {from}'s.
| The Accept is from ballot {ballot}, which {s} has promised, and continues its log without a gap.
- [!accept.reply {writing}] It replies once the write is on disk.

when deliver.decided(previous decided index, decided index) count.chosen
= [{request} {decided index = length}] {s} appends {request} at index {decided index} and decides it at once.
= {s} decides {entries(previous decided index + 1, decided index)}.
- [count.own|count.own-ballot!] It counts its own copy towards the quorum too early.
| [{unsafe}] By {s}'s count, a quorum has accepted the log up to index {decided index} in ballot {epoch}.
| [accepted.keep] With {from}'s reply, a quorum has accepted the log up to index {decided index} in ballot {epoch}.
| With its own copy, a quorum has accepted the log up to index {decided index} in ballot {epoch}.
~ Every later leader will adopt a log that contains {decided index - previous decided index|it|them}.

when deliver.decided(previous decided index, decided index)
= [{unsafe}] {s} marks {entries(previous decided index + 1, decided index)} as decided.
= {s} learns that {entries(previous decided index + 1, decided index)} {decided index - previous decided index|is|are}
  decided.
- [decide.phase|accept.phase!] It follows {from}'s {message}, although its log has not been synchronized with {from}'s.
| {from}'s {message} says that a quorum has accepted the log up to that index in ballot {epoch}.
| The leader had already announced the decision, and {s}'s own copy is now on disk.

when accepted.stale+(_, _, ballot)
= [{from = s}] {s} ignores its own Accepted, which is stale.
= {s} ignores {from}'s Accepted, which is stale.
- The reply is for ballot {ballot}, and {s} is not leading that ballot any more.

when accepted.keep(_, previously accepted, accepted)
= [accepted.gap+] {s} learns that {from} has missed entries.
= [count.synced {unsafe}] {s} concludes that a quorum has accepted its log.
= [count.synced] {s} learns that a quorum has accepted its log.
= [{accepted = 0}] {s} notes that {from} has accepted its empty log.
= [{accepted = previously accepted}] {s} learns nothing new from {from}'s Accepted.
= {s} notes that {from} has accepted up to index {accepted}.
- [accepted.gap+] {from} has the log only up to index {accepted}, so {s} continues from there.
| [count.own|count.own-ballot!] {s} counts its own copy towards a quorum too early.
| [count.synced] With {from}, a quorum is synchronized in ballot {epoch}. Older proposals that this log lacks can now be
  cancelled.
| [deliver.nothing+] A quorum has accepted more, but {s} decides only what is on its own disk.
| [{accepted > decided}] No quorum has confirmed index {decided + 1} yet, so nothing is decided.
| [{accepted = 0}] {from} is now synchronized in ballot {epoch}.
| {s} has already decided up to index {decided}.

when learn.on(leader's decided index) decide.on|accept.on
= [deliver.nothing+] {s} hears of a decision, but waits for its disk.
= [learn.synced+ {unsafe}] {s} concludes that a quorum has accepted {from}'s log.
= [learn.synced+] {s} learns that a quorum has accepted {from}'s log.
= {s} learns nothing new from {from}'s {message}.
- [deliver.nothing+ {leader's decided index}] {from} has decided up to index {leader's decided index}, but {s} decides only
  what it has persisted.
| [deliver.nothing+] {s} knows of a decision already, but decides only what it has persisted.
| [learn.synced+] Proposals from before ballot {epoch} that this log lacks can now be cancelled, and {s} has none.
| [{leader's decided index > length}] {from} has decided up to index {leader's decided index}, but {s}'s log ends at
  index {length}.
| [{length = 0}] The message has no entries, and only asks whether {s} is still synchronized.
| [accept.on] {s} already has the log up to index {length}, so it only acknowledges again.
| {s} has already decided up to index {decided}.

# Proposals

when propose.append(index) propose.on(proposal)
= {s} receives {proposal} and appends it at index {index}.
- {s} leads ballot {epoch}, so it needs no new prepare phase.
- [send.accept(_follower)] It sends Accept to {all(_follower)}, and the future resolves once a quorum has accepted the entry.
| The future resolves once a quorum has accepted the entry.

when propose.pending+(_, _, _stopped) propose.on(proposal)
= [pending.relayed+(relay)] {s} sends {proposal} to the leader by way of {relay}.
= [pending.message(ballot)] {s} forwards {proposal} to its leader, {owner(ballot)}.
= {s} receives {proposal}, and keeps it pending.
- [pending.relayed+(relay)] {s} cannot reach the leader, but {relay} can.
| [pending.message(ballot) {unsafe}] Only the leader appends. The proposal is tagged with ballot {ballot}.
| [pending.message(ballot)] Only the leader appends. The proposal is tagged with ballot {ballot}, and no other ballot's
  leader will take it.
| [{_stopped}] Its log ends with a stop-sign, so the proposal must wait for the next configuration.
| [{owner(epoch) = s}] It cannot append until a quorum has promised its ballot.
| It has no leader to forward the proposal to yet.

when forward.append(_index) forward.on(ballot, proposer)
= {s} appends {entries(_index, last(_index))} for {proposer}.
- [forward.old!] The proposal is tagged with ballot {ballot}, but {s} leads ballot {epoch}.
| [forward.repeat!] {s} had already appended this proposal.
| [forward.gap|forward.incarnation!] The proposal is out of order.
| The proposal is tagged with {s}'s ballot, {ballot}, and is the next one in {proposer}'s order.
- [send.accept(_follower)] {s} sends Accept to {all(_follower)}.

when forward.on(proposed in, proposer)
= [forward.old+] {s} rejects {proposer}'s proposal, which is from an older ballot.
= [forward.buffer+] {s} holds {proposer}'s proposal until its prepare phase ends.
= {s} does not append {proposer}'s proposal.
- [forward.follower+] The proposal is tagged with ballot {proposed in}, and {s} is not leading that ballot.
| [forward.old+] The proposal is tagged with ballot {proposed in}, but {s} leads ballot {epoch}. Appending it could
  revive a cancelled future.
| [forward.buffer+] It can append only after it has adopted a quorum's most recent log.
| [forward.incarnation+] {proposer} has restarted since it sent the proposal.
| [forward.gap+] An earlier proposal of {proposer}'s is missing, and they must be appended in order.
| [forward.stopped+] {s}'s log ends with a stop-sign, and no entry may follow it.
| It is a duplicate: {s} has already appended it.

when rejected.relay(proposer)
= {s} passes the refusal of a stop-sign on towards {proposer}.
- {s} relayed that stop-sign, because {proposer} cannot reach the leader.

when rejected.trimmed+
= {s} ignores {from}'s {message}.
- It refuses a stop-sign for which {s} is no longer waiting in that ballot.

when rejected.on(proposed in, leader's ballot)
= [rejected.stale+] {s} ignores {from}'s {message}.
= {s} learns that {from} has rejected its proposal.
- [rejected.stale+] It concerns ballot {proposed in}, in which none of {s}'s own proposals is waiting.
| The proposal was tagged with ballot {proposed in}, but {from} was leading ballot {leader's ballot} when it arrived.
- [rejected.pending] That cancels nothing, because an earlier copy may be in some log.

when relay.on(ballot, proposer, entries)
= [relay.send(leader)] {s} relays {proposer}'s {entries|proposal|proposals} to its leader, {leader}.
= [{entries = 0}] {s} is asked what became of {proposer}'s proposals.
= [relay.further+(next relay) {sent}] {s} passes {proposer}'s {entries|proposal|proposals} on towards the leader.
= {s} cannot relay {proposer}'s {entries|proposal|proposals}.
- [relay.other+(_, promised)] {proposer} used ballot {ballot}, but {s} has promised ballot {promised}.
| [relay.send] {proposer} cannot reach the leader, so {s} will also report the outcome to it.
| [{entries = 0}] {proposer} cannot reach the leader, so it relies on a relay's reports.
| [relay.further+] {s} cannot reach the leader directly either.
| {s} has no path to a leader at the moment.

when report.on(proposer, relay's decided index)
= [report.further+] {s} passes a report on towards {proposer}.
= [report.stale+] {s} ignores {from}'s report.
= [{unsafe}] {s} gets {from}'s report on its proposals.
= {s} hears from {from} what has been decided.
- [report.further+] {proposer} cannot reach the leader, so it learns of its proposals through relays.
| [report.stale+] It is from before {s}'s restart, or an earlier report is missing.
| [{relay's decided index = 0}] Nothing is decided yet, as far as the relay knows.
| [{unsafe}] The report calls the log decided up to index {relay's decided index}, and lists {s}'s proposals in it.
| The log is decided up to index {relay's decided index}, and the report lists {s}'s proposals in it.

when pending.own(proposals, ballot)
= {s} appends its pending {proposals|proposal|proposals} as {entries(old length + 1, length)}.
- {s} leads ballot {ballot}, so it needs no Forward.

# Compaction

when compact.on(index)
= {s} compacts its log up to index {index}.
- [compact-request.on] {from} reports that every member has decided those entries.
| [{unsafe}] {s} has decided those entries.
| Those entries are decided, so they can never change.

when compact-request.on(index)
= [compact-request.lost+] {s} cannot catch up with {from}.
= {s} does not compact its log.
- [compact-request.lost+] It has lost entries that {from} has trimmed, up to index {index}, without keeping a snapshot.
| [compact-request.phase+] It is waiting for an AcceptSync, and what its Promise said about its log must stay true.
| [compact-request.needed+] A stop-sign that adds members may yet be chosen, and they would need the log.
| Of the entries up to index {index}, it has already compacted all that it has decided.

# Heartbeats and timeouts

when round.disk+ round.on
= {s} stays out of the election, because its disk has stalled.
- It answers no heartbeats until its writes complete, so that the others elect a leader that can make progress.

when round.quorum+(heard, quorum) round.next(_, _, _connected) {_connected}
= {s} is no longer quorum-connected.
- In this heartbeat round it reached {heard} of the {quorum} servers that it needs, counting itself.
- Its heartbeat replies will say so, and nobody elects a server that is not quorum-connected.

when round.wait+
= {s} has lost its leader, but does not take over.
- A peer still hears the leader, so {s} leaves it in place.

when round.grace+
= {s} leaves the designated leader in place.
- Members are still starting this configuration, so the leader has had no chance to reach a quorum.

when round.raise!
= {s} has lost its leader, but keeps its ballot.
- Without a higher ballot, it cannot take over.

when round.quorum-(heard, quorum) round.next(_, _, _connected) !{_connected}
= {s} is quorum-connected again.
- In this heartbeat round it reached {heard} {heard|server|servers}, counting itself, and a quorum is {quorum}.

when resend.on resend.prepare|resend.sync|resend.accept|resend.probe {sent}
= {s}'s resend timeout expires, so it repeats what is unanswered.
- [resend.prepare(_peer)] {all(_peer)} {all(_peer)|has|have} not promised ballot {epoch}, so {s} sends Prepare again.
- [resend.sync(_peer)] {all(_peer)} {all(_peer)|has|have} not answered the AcceptSync.
- [resend.accept(_peer)] {all(_peer)} {all(_peer)|has|have} not acknowledged the latest entries.
- [resend.probe(_peer)] {all(_peer)} {all(_peer)|has|have} not confirmed the latest decision, so an empty Accept repeats it.

when resend.recover+ {sent}
= {s} asks its peers for a Prepare.
- It is recovering, and accepts nothing until a leader has synchronized its log.

when resend.promise+ prepare.reply(ballot)
= {s} sends its Promise for ballot {ballot} again.
- No AcceptSync has arrived before the resend timeout, so the Promise or the answer may be lost.

when pending.message(ballot, _, _, _, proposal)
= [pending.relayed+(relay)] {s} sends {proposal} to the leader by way of {relay}.
= {s} forwards {proposal} to its leader, {owner(ballot)}.
- [resend.forward] The proposal is still pending at the resend timeout.
| The proposal has been waiting for a path to a leader, and is tagged with ballot {ballot}.
~ [resend.forward] The leader recognizes a duplicate by its counter.

when fetch.resend {sent}
= {s} resends its unanswered reconfiguration messages.
- [fetch.request(_donor)] Segments of the log are still missing, so it asks {all(_donor)}.
| Some new members have not confirmed that they have the log up to the stop-sign.

when round.quorum(heard, quorum) round.next(_, round)
= {s} starts heartbeat round {round}.
- [round.quorum+] It is still not quorum-connected: it reached {heard} of the {quorum} servers that it needs.
| [{heard = 1} round.top(highest ballot)] It heard nobody else in the last round, and keeps ballot {highest ballot}.
| [round.top(highest ballot)] In the last round it reached {heard} {heard|server|servers}, counting itself. The highest
  ballot that it can elect is still {highest ballot}, so it elects nobody new.

when heartbeat.on(round)
= [heartbeat.withdrawn+] {s} does not answer {from}'s heartbeat.
= {s} answers {from}'s heartbeat.
- [heartbeat.withdrawn+] Its disk has stalled, so it has withdrawn from the election.
| [heartbeat.reply(_, ballot, quorum-connected) {quorum-connected}] The reply says that {s} has ballot {ballot} and is
  quorum-connected.
| [heartbeat.reply(_, ballot, quorum-connected)] The reply says that {s} is not quorum-connected, so it cannot be elected.

when heartbeat-reply.on(round, ballot, quorum-connected)
= [heartbeat-reply.late+] {s} does not count {from}'s late heartbeat reply.
= {s} counts {from}'s heartbeat reply.
- [heartbeat-reply.late+(_, current round)] The reply is for round {round}, but {s} is in round {current round}.
| [{quorum-connected}] {from} says that it has ballot {ballot} and is quorum-connected. {s} compares ballots when
  round {round} ends.
| {from} is not quorum-connected, so it counts towards {s}'s quorum but cannot be elected.

when reconnect.on(peer)
= [reconnect.leader+] {s} reconnects to {peer} and prepares it again.
= {s} reconnects to {peer} and asks it for a Prepare.
- Messages may have been lost while the link was down, so the logs must be synchronized again.

when lead.prepare(ballot)
= {s} sends Prepare for ballot {ballot}.
~ It had to persist its own promise first.

when prepare.reply(ballot)
= {s} sends its Promise for ballot {ballot}.
~ A promise must survive a crash, so it leaves only once it is on disk.

when accept.reply(ballot, accepted)
= [{accepted = 0}] {s} acknowledges the empty log of ballot {ballot}.
= {s} acknowledges the log up to index {accepted} in ballot {ballot}.
~ A follower acknowledges only entries that would survive its crash.

when count.synced
= [{unsafe}] {s} concludes that a quorum has accepted its log.
= {s} learns that a quorum has accepted its log.
- With its own copy, a quorum is synchronized in ballot {epoch}.

when send.accept(_follower, ballot, first index, last index)
= {s} sends {entries(first index, last index)} to {all(_follower)}.
- It had held {last index - first index + 1|this entry|these entries} back to fill a batch.

when {message} {lines = 0}
= [{sent}] {s} answers {from}'s {message} with a PrepareRequest.
= {s} ignores {from}'s {message}.
- The message belongs to a configuration that {s} is not running.

# The same, while an undecided stop-sign is checked after every event.
when {message} ^seal.on
= [{sent}] {s} answers {from}'s {message} with a PrepareRequest.
= {s} ignores {from}'s {message}.
- The message belongs to a configuration that {s} is not running.

also {new epoch} !{quoted(epoch)} !seal.seal|join.on
< Now in ballot {epoch},

also {cancelled} !{quoted(cancelled)} !refused.cancel
> [{all retried}] It cancels and retries {cancelled}.
> [!{all retried}] It cancels {cancelled}.
~ [seal.seal|join.on] What is not in the log before the stop-sign can never be decided in that configuration.

also deliver.decided(_, _decided) accept.append|accept-sync.log !seal.seal !cancel.on
- [{unsafe}] It also raises its decided index to {_decided}.
| It also learns that index {_decided} is decided.

also round.backoff(_factor)
- Replies keep arriving late, so {s} makes its heartbeat rounds {_factor} times as long as configured.
)text";
}

}  // namespace paxoscope::omnipaxos
