#include "checks/commit_checks.h"

#include "checks/entry_names.h"
#include "checks/failure_builder.h"
#include "checks/follower_commit.h"
#include "checks/misread_reply.h"

namespace paxoscope::testing::checks {

namespace {

constexpr const char* kMajorityRule =
    "An entry is committed only once a majority of the servers have stored it (Raft paper, §5.3).";
constexpr const char* kCountingAdvice =
    "Set matchIndex to prevLogIndex + number of entries of the request that succeeded, not from the log's "
    "current length or nextIndex. Ignore replies to requests of earlier terms, reset matchIndex after each "
    "election, and count more than half of all servers.";

bool is_first_application(const Moment& now) {
  return now.event.type == EventType::applied &&
         now.evidence.commands().facts(now.event.command).applied == now.index;
}

/// Returns the AppendEntries that this event sends, if its leaderCommit is comparable and names a real entry.
const Message* commit_announcement(const Moment& now) {
  const Message* append = now.sent(RaftType::append);
  const WireLog& wire = now.evidence.wire();
  if (append == nullptr || !append->raft.term || !now.evidence.wire_is_complete() || !wire.commit_is_index())
    return nullptr;
  return append->raft.leader_commit > wire.dummy_index() ? append : nullptr;
}

void add_origin_step(const Moment& now, FailureBuilder& failure, int64_t command) {
  const EventIndex proposed = now.evidence.commands().facts(command).proposed;
  if (proposed == kNever) return failure.invocation_step(now.evidence.operation(command).invoked);
  EntryNames(now.transcript, now.evidence).add_proposal_step(failure, proposed);
}

/// Adds the step in which the entry is applied or announced.
void add_commit_step(const Moment& now, FailureBuilder& failure, const std::string& entry,
                     std::string detail) {
  const bool applies = now.event.type == EventType::applied;
  failure.step(now.index,
               applies ? concat(now.name(now.server()), " applies ", entry)
                       : concat(now.name(now.server()), " announces ", entry, " as committed"),
               std::move(detail));
}

/// Returns the last reply to an AppendEntries that has reached the leader, or null.
const Message* last_append_reply(const Moment& now) {
  for (EventIndex i = now.index; i-- > now.evidence.server(now.server()).started;) {
    const Event& event = now.transcript.events[i];
    if (event.type != EventType::delivered) continue;
    const Message& reply = now.transcript.message(event.message);
    if (reply.to == now.server() && reply.likely_type() == RaftType::append_reply) return &reply;
  }
  return nullptr;
}

void explain_miscount(const Moment& now, FailureBuilder& failure, const EarlyCommit& commit) {
  const Message* request = add_misread_reply(now, failure, commit);
  if (request != nullptr && request->raft.type == RaftType::snapshot)
    failure.advice(
        "After InstallSnapshot, set matchIndex to the last included index of the snapshot that was sent, not "
        "from the log's current length or a newer snapshot. Ignore replies to requests of earlier terms.");
}

Failure committed_without_majority(const Moment& now, const EarlyCommit& commit) {
  const ServerSet holders = commit.holders;
  const bool applies = now.event.type == EventType::applied;
  const std::string name = now.name(now.server());
  const std::string who = concat("only ", names_text(now.transcript, holders));
  FailureBuilder failure(now.transcript, RaftCheck::commit_majority, now.server());
  failure.verdict(name, applies ? " applied " : " announced ", commit.name, applies ? "" : " as committed",
                  " when it had reached only ", count_of(holders), " of the ", now.evidence.server_count(),
                  " servers.");
  failure.rule(kMajorityRule);
  failure.advice(kCountingAdvice);
  failure.lesson(lessons::kReplication);
  add_origin_step(now, failure, commit.command);
  if (!applies || now.evidence.acts_as_leader(now.server()) ||
      !explain_follower_commit(now, now.event, failure))
    explain_miscount(now, failure, commit);
  add_commit_step(now, failure, commit.name, concat("It has reached ", who, ", which is not a majority."));
  if (!applies) {
    failure.blame(now.transcript.message(now.event.message));
    failure.remark(RaftField::leader_commit, concat("has reached ", who), true);
  }
  return failure.finish();
}

Failure confirmed_without_majority(const Moment& now, const Operation& operation, ServerSet holders) {
  const std::string name = now.name(now.server());
  const WireEntry* entry =
      now.evidence.wire().reliable() ? now.evidence.wire().entry_of(operation.id) : nullptr;
  const int64_t led_term = now.evidence.server(now.server()).led_term;
  const EventIndex elected = led_term != 0 ? now.evidence.leader_of(led_term)->event : kNever;
  const bool reelected = entry != nullptr && contains(holders, now.server()) && entry->term < led_term;

  FailureBuilder failure(now.transcript, RaftCheck::commit_majority, now.server());
  failure.verdict(name, " confirmed ", operation_text(operation),
                  holders == 0 ? " before any server had sent it to a follower"
                               : concat(" when it had reached only ", count_of(holders), " of the ",
                                        now.evidence.server_count(), " servers"),
                  ".");
  failure.rule(kMajorityRule);
  failure.advice(concat("Answer a client only when its own entry is committed and applied. ",
                        reelected ? "A later leader may have replaced the entry at that index, so forget the "
                                    "waiting clients when the term changes."
                                  : kCountingAdvice));
  failure.lesson(lessons::kReplication);
  failure.invocation_step(now.evidence.operation(operation.id).invoked);
  if (entry != nullptr) {
    const Message& append = now.transcript.message(entry->first_message);
    failure.step(append.sent, concat(now.name(append.from), " sends ", payload_text(append)),
                 concat("The request is entry ", entry->index, " of term ", entry->term, "."));
    if (reelected) failure.leadership_step(elected, now.server(), led_term);
    if (!reelected && contains(holders, now.server()))
      explain_miscount(now, failure, {concat("entry ", entry->index), entry->index, operation.id, holders});
  }
  failure.step(now.index, concat(name, " confirms c", operation.client, "'s ", kind_text(operation.kind)),
               holders == 0 ? "No follower has it."
                            : concat("It has reached only ", names_text(now.transcript, holders),
                                     ", which is not a majority."));
  return failure.finish();
}

/// A node does not show what it applies, but a successful write or cas must have been committed.
std::optional<Failure> check_confirmation(const Moment& now) {
  const Evidence& evidence = now.evidence;
  const Operation& operation = now.transcript.operation(evidence.confirmed_operation());
  if (!evidence.appears_in_entries(operation.kind)) return std::nullopt;
  const ServerSet holders = evidence.commands().holders(operation.id);
  if (evidence.is_majority(holders) || !evidence.wire_is_complete()) return std::nullopt;
  return confirmed_without_majority(now, operation, holders);
}

Failure committed_old_entry(const Moment& now, const WireEntry& entry, int64_t leader_term) {
  const ServerSet receivers = now.evidence.receivers(entry);
  const std::string name = now.name(now.server());
  FailureBuilder failure(now.transcript, RaftCheck::commit_term, now.server());
  failure.verdict(name, ", the leader of term ", leader_term, ", committed entry ", entry.index, " of term ",
                  entry.term, " before any entry of its own term had reached a majority.");
  failure.rule(
      "A leader commits by counting replicas only an entry of its current term; earlier entries are "
      "committed with it "
      "(Raft paper, §5.4.2 and Figure 8).");
  failure.advice("Advance commitIndex to N only if log[N].term equals currentTerm.");
  failure.lesson(lessons::kFigure8);
  if (now.evidence.is_majority(receivers)) failure.same_bug_as("R5.term");
  add_origin_step(now, failure, entry.command);
  if (const Leadership* leader = now.evidence.leader_of(leader_term);
      leader != nullptr && leader->event != now.index)
    failure.leadership_step(leader->event, leader->server, leader_term,
                            concat("Its log has entry ", entry.index, " of term ", entry.term, "."));
  if (const Message* reply = last_append_reply(now);
      reply != nullptr && reply->raft.accepted == true && contains(receivers, reply->from))
    failure.step(now.arrival(*reply), concat(name, " receives ", now.name(reply->from), "'s acknowledgement"),
                 concat("Entry ", entry.index, " has reached ", names_text(now.transcript, receivers), "."));
  add_commit_step(now, failure, concat("entry ", entry.index),
                  "A server with a later last term could still be elected and overwrite it.");
  if (now.event.type == EventType::sent) {
    failure.blame(now.transcript.message(now.event.message));
    failure.remark(RaftField::leader_commit, concat("an entry of term ", entry.term), true);
  }
  return failure.finish();
}

}  // namespace

std::optional<Failure> check_commit_majority(const Moment& now) {
  const Evidence& evidence = now.evidence;
  if (evidence.confirmed_operation() != 0) return check_confirmation(now);
  if (is_first_application(now) && evidence.commands().visible_in_messages()) {
    const ServerSet holders = evidence.commands().holders(now.event.command);
    if (evidence.is_majority(holders)) return std::nullopt;
    const int64_t command = now.event.command;
    const WireEntry* sent = evidence.wire().reliable() ? evidence.wire().entry_of(command) : nullptr;
    const EntryNames names(now.transcript, evidence);
    EarlyCommit commit{.name = names.entry(command, now.event.index), .command = command, .holders = holders};
    if (sent != nullptr || !names.differ()) commit.index = sent != nullptr ? sent->index : now.event.index;
    return committed_without_majority(now, commit);
  }
  const Message* append = commit_announcement(now);
  if (append == nullptr) return std::nullopt;
  const int64_t index = *append->raft.leader_commit;
  const WireEntry* entry = evidence.wire().sent_by_leader(*append->raft.term, index);
  // If the leader has not shown us its entry, any entry at that index may be the one.
  ServerSet holders = evidence.wire().reached(index) | evidence.past_leaders();
  if (entry != nullptr)
    holders = entry->command != 0 ? evidence.commands().holders(entry->command) : evidence.receivers(*entry);
  holders |= server_bit(append->from);
  if (evidence.is_majority(holders)) return std::nullopt;
  return committed_without_majority(
      now, {concat("entry ", index), index, entry != nullptr ? entry->command : 0, holders});
}

std::optional<Failure> check_commit_term(const Moment& now) {
  const Evidence& evidence = now.evidence;
  const WireEntry* entry = nullptr;
  int64_t leader_term = 0;
  if (const Message* append = commit_announcement(now)) {
    leader_term = *append->raft.term;
    entry = evidence.wire().sent_by_leader(leader_term, *append->raft.leader_commit);
  } else if (is_first_application(now) && evidence.wire_is_complete() &&
             evidence.acts_as_leader(now.server())) {
    leader_term = evidence.server(now.server()).led_term;
    entry = evidence.wire().entry_of(now.event.command);
  }
  if (entry == nullptr || entry->term >= leader_term || entry->index <= evidence.wire().committable_index())
    return std::nullopt;
  // No leader can overwrite an entry that every server has (§5.4.2).
  if (evidence.receivers(*entry) == evidence.all_servers()) return std::nullopt;
  return committed_old_entry(now, *entry, leader_term);
}

}  // namespace paxoscope::testing::checks
