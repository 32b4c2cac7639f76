#include "checks/ack_checks.h"

#include <algorithm>

#include "checks/entry_loss.h"
#include "checks/failure_builder.h"

namespace paxoscope::testing::checks {

namespace {

/// Returns the acknowledged commands that the server's new true log has lost, in log order.
std::vector<int64_t> lost_commands(const Moment& now) {
  const Evidence& evidence = now.evidence;
  const ServerFacts& server = evidence.server(now.server());
  std::vector<int64_t> lost;
  for (const int64_t command : evidence.commands().dropped()) {
    const auto ack = server.acknowledged.find(command);
    if (ack == server.acknowledged.end() || evidence.snapshot_covers(now.server(), command)) continue;
    // What we take for the log may hand its committed entries over to another field.
    const bool uncommitted = ack->second.index > server.heard_commit;
    if (evidence.commands().logs_keep_applied() || uncommitted) lost.push_back(command);
  }
  return lost;
}

/// Whether a vote request's last entry is less up-to-date than an acknowledged entry.
bool ends_before(const RaftMessage& request, const Acknowledgement& ack, int64_t index_tolerance) {
  if (!request.log_term || !ack.entry_term || !ack.index) return false;
  if (*request.log_term != *ack.entry_term) return *request.log_term < *ack.entry_term;
  return request.log_index && *request.log_index < *ack.index - index_tolerance;
}

/// Returns the server's last acknowledged entry for which `is_proof(command, ack)` holds, or null.
template <class Predicate>
const Acknowledgement* last_acknowledgement(const ServerFacts& server, const Predicate& is_proof) {
  const Acknowledgement* last = nullptr;
  for (const auto& entry : server.acknowledged)
    if ((last == nullptr || entry.second.index > last->index) && is_proof(entry.first, entry.second))
      last = &entry.second;
  return last;
}

std::string last_entry_text(const RaftMessage& request) {
  return request.log_index ? concat("index ", *request.log_index, " (term ", *request.log_term, ")")
                           : concat("an entry of term ", *request.log_term);
}

void add_acknowledgement_step(const Moment& now, FailureBuilder& failure, const Acknowledgement& ack) {
  const Message& reply = now.transcript.message(ack.reply);
  failure.step(reply.sent,
               concat(now.name(reply.from), " acknowledges ", payload_text(now.request_of(reply))),
               concat("Entry ", *ack.index, " has term ", *ack.entry_term, "."));
}

void remark_on_last_entry(FailureBuilder& failure, const Message& request, const Acknowledgement& ack) {
  failure.blame(request);
  if (request.raft.log_term != ack.entry_term) {
    failure.remark(RaftField::log_term, concat("below term ", *ack.entry_term, " of entry ", *ack.index),
                   true);
  } else {
    failure.remark(RaftField::log_term, concat("the same as entry ", *ack.index, "'s"));
    failure.remark(RaftField::log_index, concat("before entry ", *ack.index), true);
  }
}

/// Returns the AppendEntries that explains why a node's log ends at `last_index`, or null: the last one to
/// reach the node, if that came after `ack`, ends at that index and was accepted.
const Message* truncating_append(const Moment& now, const Acknowledgement& ack,
                                 std::optional<int64_t> last_index, EventIndex& arrival) {
  const Message& reply = now.transcript.message(ack.reply);
  if (now.evidence.server(reply.from).restarted_since(reply.sent)) return nullptr;
  for (arrival = now.index; arrival-- > reply.sent;) {
    const Event& event = now.transcript.events[arrival];
    if (event.type != EventType::delivered || event.server != reply.from) continue;
    const Message& append = now.transcript.message(event.message);
    const MessageId answer = now.evidence.message(append.id).reply;
    if (append.raft.type != RaftType::append || !append.raft.log_index || answer == 0 ||
        now.transcript.message(answer).raft.accepted != true)
      continue;
    return last_index_of(append) == last_index && last_index < ack.index ? &append : nullptr;
  }
  return nullptr;
}

void blame_late_append(const Moment& now, FailureBuilder& failure, const Acknowledgement& ack,
                       const Message& append, EventIndex arrival) {
  const std::string name = now.name(append.to);
  const std::string lost = entries_text(last_index_of(append) + 1, *ack.index);
  const bool late = append.sent < now.request_of(now.transcript.message(ack.reply)).sent;
  const TimeUs delay_us = now.transcript.events[arrival].time_us - now.transcript.events[append.sent].time_us;
  failure.verdict(late ? "A late " : concat(now.name(append.from), "'s "), rpc_text(append), " made ", name,
                  " delete ", lost, ", which it had acknowledged.");
  failure.advice(
      "Requests can arrive late and out of order. Compare the new entries with the log one by one, and "
      "truncate only at the first one whose term differs. If none differs, keep everything that follows.");
  failure.same_bug_as("R3.conflict");
  failure.step(append.sent, concat(now.name(append.from), " sends ", payload_text(append), " to ", name),
               !late ? ""
                     : concat("The network ",
                              arrival != now.arrival(append) ? "delivers a copy after " : "delays it by ",
                              span_text(delay_us), "."));
  failure.step(
      arrival, concat(name, " accepts the ", late ? "late " : "", "request"),
      concat("It ends at index ", last_index_of(append), ", and does not conflict with ", lost, "."));
  failure.blame(append);
  if (append.raft.entries.empty())
    failure.remark(RaftField::log_index, concat("before entry ", *ack.index), true);
  else
    failure.remark(RaftField::entries, concat("end at index ", last_index_of(append)), true);
}

/// Adds the last request that may have cost the server an entry: a snapshot, or a shorter AppendEntries.
/// Returns whether it is a snapshot.
bool add_suspect_request(const Moment& now, FailureBuilder& failure, const Acknowledgement& ack) {
  const Message& reply = now.transcript.message(ack.reply);
  for (EventIndex i = now.index; i-- > reply.sent;) {
    const Event& event = now.transcript.events[i];
    if (event.type != EventType::delivered || event.server != reply.from) continue;
    const Message& request = now.transcript.message(event.message);
    const bool is_snapshot = request.raft.type == RaftType::snapshot;
    const bool is_late = request.sent < now.request_of(reply).sent;
    const bool is_short =
        request.raft.type == RaftType::append && request.raft.log_index && last_index_of(request) < ack.index;
    if (!is_snapshot && !is_short) continue;
    const MessageId answer = now.evidence.message(request.id).reply;
    if (request.raft.term < now.request_of(reply).raft.term ||
        (answer != 0 && now.transcript.message(answer).raft.accepted == false))
      continue;
    failure.step(i, concat(now.name(reply.from), " receives ", payload_text(request)),
                 is_late    ? "This request is older than the one that it has acknowledged."
                 : is_short ? concat("It ends before entry ", *ack.index, ".")
                            : "");
    return is_snapshot;
  }
  return false;
}

/// Without true logs, only a server's own vote request reveals where its log ends.
std::optional<Failure> check_own_request(const Moment& now, const Message& request) {
  const ServerFacts& server = now.evidence.server(request.from);
  if (!(request.raft.term > server.acknowledged_term) || !now.evidence.vote_kinds().is_binding(request))
    return std::nullopt;
  // lastLogIndex may count from another base than prevLogIndex, unless the first request shows that it does
  // not.
  const auto first =
      std::find_if(now.transcript.messages.begin(), now.transcript.messages.end(),
                   [](const Message& message) { return message.raft.type == RaftType::vote_request; });
  const int64_t tolerance = first->raft.log_index == now.evidence.wire().dummy_index() ? 0 : 1;
  const Acknowledgement* ack = last_acknowledgement(server, [&](int64_t command, const Acknowledgement& one) {
    return ends_before(request.raft, one, tolerance) && one.index > server.snapshot_wire_index &&
           !now.evidence.snapshot_covers(request.from, command);
  });
  if (ack == nullptr) return std::nullopt;

  const std::string name = now.name(request.from);
  FailureBuilder failure(now.transcript, RaftCheck::ack_kept, request.from);
  failure.verdict(name, " acknowledged entry ", *ack->index, " in term ", server.acknowledged_term,
                  ", but then asked for votes with a log that ends at ", last_entry_text(request.raft), ".");
  failure.rule(
      "A follower keeps an entry that it has acknowledged, unless a later leader's entry conflicts with it "
      "(Raft "
      "paper, Figure 2 and §5.3).");
  failure.advice(
      "Truncate the log only where an entry's term differs from the new entry's, and persist before "
      "replying.");
  failure.lesson(lessons::kLogRepair);
  add_acknowledgement_step(now, failure, *ack);
  const bool has_restarted = server.restarted_since(now.transcript.message(ack->reply).sent);
  if (has_restarted) {
    failure.restart_steps(now.evidence, request.from, concat("It must still have entry ", *ack->index, "."));
    failure.lesson(lessons::kPersistingLog);
  }
  failure.step(now.index, concat(name, " asks for votes in term ", *request.raft.term),
               concat("It says that its log ends at ", last_entry_text(request.raft), "."));
  EventIndex arrival = kNever;
  const bool exact_index = now.transcript.front_end.one_way && tolerance == 0;
  if (const Message* append =
          exact_index ? truncating_append(now, *ack, request.raft.log_index, arrival) : nullptr) {
    blame_late_append(now, failure, *ack, *append, arrival);
  } else {
    if (add_suspect_request(now, failure, *ack) && !has_restarted)
      failure.advice(
          "Ignore a snapshot that ends at or before commitIndex, and keep the entries that follow a "
          "snapshot. Also truncate the log only where terms differ, and persist before replying.");
    remark_on_last_entry(failure, request, *ack);
  }
  return failure.finish();
}

Failure voted_for_outdated_log(const Moment& now, const Message& request, const Acknowledgement& ack) {
  const std::string voter = now.name(request.to);
  const std::string candidate = now.name(request.from);
  FailureBuilder failure(now.transcript, RaftCheck::vote_restriction, request.to);
  failure.verdict(voter, " voted for ", candidate, ", whose log ends at ", last_entry_text(request.raft),
                  ", although it had acknowledged entry ", *ack.index, " (term ", *ack.entry_term, ").");
  failure.rule(
      "A server votes only for a candidate whose log is at least as up-to-date as its own: a later last term "
      "wins, "
      "and with equal terms the longer log (Raft paper, §5.4.1).");
  failure.advice(concat(
      "Compare the terms of the last entries first, and their indexes only if the terms are equal. If a "
      "snapshot has emptied the log, its last included index and term stand in for the last entry.",
      now.evidence.commands().logs_readable()
          ? ""
          : " If that is right, the voter has lost the entry: check how it truncates and persists its log."));
  failure.lesson(lessons::kElectionRestriction);
  // Without the true log, the voter may instead have lost the entry.
  if (now.evidence.commands().logs_readable())
    failure.same_bug_as("R2.uptodate");
  else
    add_suspect_request(now, failure, ack);
  add_acknowledgement_step(now, failure, ack);
  failure.step(now.arrival(request), concat(voter, " receives ", candidate, "'s vote request"),
               concat(candidate, "'s log ends at ", last_entry_text(request.raft), "."));
  failure.step(now.index, concat(voter, " votes for ", candidate, " in term ", *request.raft.term),
               concat("As leader, ", candidate, " could overwrite entry ", *ack.index, "."));
  remark_on_last_entry(failure, request, ack);
  return failure.finish();
}

}  // namespace

std::optional<Failure> check_ack_kept(const Moment& now) {
  const bool new_log = now.event.type == EventType::state && now.event.state->log;
  const Message* request = now.sent(RaftType::vote_request);
  if ((!new_log && request == nullptr) || !now.evidence.server(now.server()).bound_by_acknowledgements())
    return std::nullopt;
  if (request != nullptr) {
    if (now.evidence.commands().logs_readable() || !now.evidence.wire().reliable()) return std::nullopt;
    return check_own_request(now, *request);
  }
  const std::vector<int64_t> lost = lost_commands(now);
  if (lost.empty()) return std::nullopt;
  return describe_entry_loss(now, lost);
}

std::optional<Failure> check_vote_restriction(const Moment& now) {
  const Message* reply = now.sent(RaftType::vote_reply);
  if (reply == nullptr || reply->raft.accepted != true) return std::nullopt;
  const Evidence& evidence = now.evidence;
  const Message& request = now.request_of(*reply);
  const ServerFacts& voter = evidence.server(reply->from);
  // The leader's own late request is older than the entries that it has sent since.
  if (!(request.raft.term > voter.acknowledged_term) || !voter.bound_by_acknowledgements() ||
      request.from == request.to || !evidence.wire().reliable() || !evidence.vote_kinds().is_binding(request))
    return std::nullopt;

  const Acknowledgement* ack = last_acknowledgement(voter, [&](int64_t command, const Acknowledgement& one) {
    if (!ends_before(request.raft, one, 0) || now.transcript.message(one.reply).sent > now.arrival(request))
      return false;
    const CommandFacts& facts = evidence.commands().facts(command);
    const bool kept = contains(facts.stored, reply->from) || evidence.snapshot_covers(reply->from, command);
    if (evidence.commands().logs_readable() && !kept) return false;
    // lastLogIndex may count from another base than prevLogIndex, so the index alone proves nothing.
    return request.raft.log_term != one.entry_term ||
           (!contains(evidence.commands().holders(command), request.from) &&
            !evidence.snapshot_covers(request.from, command));
  });
  if (ack == nullptr) return std::nullopt;
  return voted_for_outdated_log(now, request, *ack);
}

}  // namespace paxoscope::testing::checks
