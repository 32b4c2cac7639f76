#include "checks/entry_loss.h"

#include <algorithm>

#include "checks/entry_names.h"
#include "checks/failure_builder.h"

namespace paxoscope::testing::checks {

namespace {

class EntryLoss {
 public:
  EntryLoss(const Moment& now, const std::vector<int64_t>& lost)
      : now_(now),
        server_(now.evidence.server(now.server())),
        name_(now.name(now.server())),
        names_(now.transcript, now.evidence),
        command_(*std::min_element(lost.begin(), lost.end())),
        ack_(server_.acknowledged.at(command_)),
        several_(lost.size() > 1),
        failure_(now.transcript, RaftCheck::ack_kept, now.server()) {
    const int64_t last_command = *std::max_element(lost.begin(), lost.end());
    last_reply_ = server_.acknowledged.at(last_command).reply;
    const std::optional<int64_t> first = index_of(command_), last = index_of(last_command);
    several_ = several_ && first && last;
    what_ = first && last ? entries_text(std::min(*first, *last), std::max(*first, *last))
                          : command_text(command_);
  }

  Failure describe() {
    failure_.rule(
        "A follower may delete an entry only if it conflicts with a new one: same index, different term "
        "(Raft paper, "
        "Figure 2).");
    failure_.lesson(lessons::kLogRepair);
    add_acknowledgement();
    find_causes(now_.event.time_us);
    // A server that holds its lock shows its log only later.
    if (requests_.empty() && !snapshot_work_) find_causes(0);
    if (server_.restarted_since(server_.previously_logged_at))
      explain_restart();
    else if (requests_.size() == 1 && !snapshot_work_ && requests_[0]->raft.type == RaftType::append)
      explain_append(*requests_[0]);
    else if (snapshot_work_ || (requests_.size() == 1 && requests_[0]->raft.type == RaftType::snapshot))
      explain_snapshot();
    else
      explain_unknown();
    return failure_.finish();
  }

 private:
  /// Returns a command's index in the request, or else the one that Start() gave it.
  [[nodiscard]] std::optional<int64_t> index_of(int64_t command) const {
    if (const std::optional<int64_t>& index = server_.acknowledged.at(command).index) return index;
    const EventIndex proposed = now_.evidence.commands().facts(command).proposed;
    return proposed != kNever ? std::optional(now_.transcript.events[proposed].index) : std::nullopt;
  }
  [[nodiscard]] const Message& acknowledged_request() const {
    return now_.request_of(now_.transcript.message(last_reply_));
  }
  [[nodiscard]] EventIndex applied() const { return now_.evidence.commands().facts(command_).applied; }
  /// "entry 9, which it had acknowledged"
  [[nodiscard]] std::string what_and_why() const {
    return concat(what_, applied() != kNever && !several_ ? ", which was already committed"
                                                          : ", which it had acknowledged");
  }

  [[nodiscard]] TimeUs transit_us(const Message& request) const {
    return now_.transcript.events[now_.arrival(request)].time_us -
           now_.transcript.events[request.sent].time_us;
  }

  void add_acknowledgement() {
    const Message& request = acknowledged_request();
    failure_.step(now_.transcript.message(last_reply_).sent,
                  concat(name_, " acknowledges ", payload_text(request)),
                  concat(now_.name(request.from), ", the leader of term ", server_.acknowledged_term,
                         ", may now count on that."));
    if (applied() == kNever) return;
    const Event& event = now_.transcript.events[applied()];
    failure_.step(applied(),
                  concat(now_.name(event.server), " applies ", names_.entry(command_, event.index)),
                  concat("It is committed, with ", command_text(command_), "."));
  }

  /// Collects what may have shortened the log since `since_us`, and since the log was last seen.
  void find_causes(TimeUs since_us) {
    for (EventIndex i = now_.index; i-- > server_.previously_logged_at;) {
      const Event& event = now_.transcript.events[i];
      if (event.time_us < since_us) break;
      if (event.server == now_.server() &&
          (event.type == EventType::snapshot_taken || event.type == EventType::snapshot_restored))
        snapshot_work_ = i;
      if (event.type != EventType::delivered && event.type != EventType::sent) continue;
      const Message* request = &now_.transcript.message(event.message);
      if (event.type == EventType::sent) {
        if (request->reply_to == 0) continue;
        request = &now_.request_of(*request);
      }
      const std::vector<int64_t>& carried = request->raft.commands;
      const bool suspect =
          request->raft.type == RaftType::snapshot ||
          (request->raft.type == RaftType::append && std::ranges::count(carried, command_) == 0);
      if (request->to == now_.server() && suspect && std::ranges::count(requests_, request) == 0)
        requests_.push_back(request);
    }
  }

  void explain_restart() {
    failure_.verdict(name_, " restarted without ", what_and_why(), ".");
    failure_.rule("A follower persists new entries before it acknowledges them (Raft paper, Figure 2).");
    failure_.advice(
        "Persist after every change to the log, before the handler returns. Check that startup decodes the "
        "same "
        "fields in the same order, and does not reset the log afterwards.");
    failure_.lesson(lessons::kPersistingLog);
    failure_.same_bug_as("R4.durable");
    failure_.restart_steps(now_.evidence, now_.server(), "It reads its persisted state.");
    failure_.step(now_.index, concat(name_, "'s log lacks ", what_), "The persisted log was incomplete.");
  }

  void explain_append(const Message& append) {
    const RaftMessage& raft = append.raft;
    const bool late = append.sent < acknowledged_request().sent;
    const TimeUs delay_us = transit_us(append);
    const std::string leader = now_.name(append.from);
    failure_.verdict(late ? "A late " : concat(leader, "'s "), rpc_text(append), " made ", name_, " delete ",
                     what_and_why(), ".");
    failure_.advice(
        "Requests can arrive late and out of order. Compare the new entries with the log one by one, and "
        "truncate "
        "only at the first one whose term differs. If none differs, keep everything that follows.");
    failure_.step(append.sent, concat(leader, " sends ", payload_text(append), " to ", name_),
                  late ? concat("The network delays this request by ", span_text(delay_us), ".")
                       : concat("It is a request of term ", raft.term.value_or(0), "."));
    failure_.step(now_.index, concat(name_, " deletes ", what_),
                  concat("It has received the ", late ? "late " : "",
                         "request, which does not conflict with ", several_ ? "them." : "it."));
    failure_.blame(append);
    if (raft.term == server_.acknowledged_term)
      failure_.remark(RaftField::term, "the term of the acknowledgement");
    if (!raft.log_index || !ack_.index || last_index_of(append) >= *ack_.index) return;
    if (raft.entries.empty())
      failure_.remark(RaftField::log_index, concat("before entry ", *ack_.index), true);
    else
      failure_.remark(RaftField::entries, concat("end at index ", last_index_of(append)), true);
    const MessageId reply = now_.evidence.message(append.id).reply;
    if (reply != 0 && now_.transcript.message(reply).raft.accepted == true)
      failure_.same_bug_as("R3.conflict");
  }

  void explain_snapshot() {
    failure_.rule(
        "A snapshot replaces only the entries that it covers; matching entries after it must stay (Raft "
        "paper, §7 and "
        "Figure 13).");
    failure_.lesson(lessons::kSnapshots);
    const Event* work = snapshot_work_ ? &now_.transcript.events[*snapshot_work_] : nullptr;
    const auto request = std::ranges::find_if(
        requests_, [](const Message* one) { return one->raft.type == RaftType::snapshot; });
    if (request == requests_.end() && work->type == EventType::snapshot_taken) {
      failure_.verdict(name_, " deleted ", what_, " as it took a snapshot that ends at ",
                       names_.snapshot_end(work->index), ".");
      failure_.advice(
          "Check the index arithmetic that trims the log: every entry after the snapshot's index must stay.");
      failure_.step(*snapshot_work_,
                    concat(name_, " takes a snapshot up to ", names_.snapshot_end(work->index)));
    } else {
      failure_.verdict("A snapshot made ", name_, " delete ", what_and_why(), ".");
      failure_.advice(
          "Ignore a snapshot that ends at or before commitIndex. If the log has the snapshot's last entry, "
          "keep the "
          "entries that follow it.");
      if (work != nullptr)
        failure_.step(*snapshot_work_,
                      concat(name_, " installs a snapshot up to ", names_.snapshot_end(work->index)));
    }
    if (request != requests_.end()) {
      const Message& snapshot = **request;
      failure_.step(snapshot.sent, concat(now_.name(snapshot.from), " sends a snapshot to ", name_),
                    concat("It arrives ", span_text(transit_us(snapshot)), " later."));
      failure_.blame(snapshot);
      failure_.remark(RaftField::log_index, concat("does not cover ", what_), true);
    }
    failure_.step(now_.index, concat(name_, " deletes ", what_),
                  concat("No snapshot covers ", several_ ? "them." : "it."));
  }

  void explain_unknown() {
    failure_.verdict(name_, " deleted ", what_and_why(), ".");
    failure_.advice(
        "Look at every place that shortens or replaces the log. Only a conflict or a snapshot may do that.");
    failure_.step(now_.index, concat(name_, " deletes ", what_),
                  "It has heard from no leader of a later term.");
  }

  const Moment& now_;
  const ServerFacts& server_;
  std::string name_;
  EntryNames names_;
  int64_t command_;  ///< The first lost command.
  const Acknowledgement& ack_;
  MessageId last_reply_ = 0;  ///< The acknowledgement of the last lost command.
  bool several_;
  std::string what_;  ///< "entries 7–9"
  std::vector<const Message*> requests_;
  std::optional<EventIndex> snapshot_work_;
  FailureBuilder failure_;
};

}  // namespace

Failure describe_entry_loss(const Moment& now, const std::vector<int64_t>& lost) {
  return EntryLoss(now, lost).describe();
}

}  // namespace paxoscope::testing::checks
