// Raft, memberships in the log, learners that become voters, and handing over the lead (rules R7, R10, R11). A membership is
// in effect as soon as it is in the log. Part of raft.h.
#pragma once

namespace paxoscope::raft {

/// The membership in effect at `upto`, and the entry that it came with (0: it was there first).
template <class T, class Log, class State, class Observer>
std::pair<MembershipRef, LogIndex> Raft<T, Log, State, Observer>::membership_at(LogIndex upto) const {
  if (const LogIndex index = storage_.marks.membership_before(std::min(upto, log_length())); index != 0)
    return {storage_.marks.at(index).membership, index};
  if (storage_.snapshot) return {storage_.snapshot->membership, storage_.snapshot->membership_index};
  return {values().initial, 0};
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::find_membership(LogIndex upto) {
  std::tie(membership_, membership_index_) = membership_at(upto);
  trace_membership();
}

/// R7: also a server that an uncommitted change removes: it may be the only one left with a log that can win.
template <class T, class Log, class State, class Observer>
bool Raft<T, Log, State, Observer>::may_campaign() const {
  if (!PAXO_IF(lines_, "timeout.voter", !membership_->votes(config_.id), "{}", line_value(membership_->voters))) return true;
  const bool being_removed = !membership_committed() && membership_index_ > storage_.marks.base() &&
                             membership_at(membership_index_ - 1).first->votes(config_.id);
  return PAXO_RULE(lines_, "timeout.removed", on(Switch::R7_removed), being_removed, "");
}

/// R7: one change at a time, and none before an entry of the own term is committed.
template <class T, class Log, class State, class Observer>
Result<void> Raft<T, Log, State, Observer>::may_change() const {
  if (role_ != Role::leader) return fail("only the leader can change the membership; ask server " + std::to_string(leader_));
  if (on(Switch::R7_one) && PAXO_IF(lines_, "change.one", !membership_committed(), "{} > {}", membership_index_, commit_index()))
    return fail("the previous membership change is not committed yet");
  if (on(Switch::R7_own_term) && PAXO_IF(lines_, "change.term", !committed_in_term(), ""))
    return fail("the leader has not yet committed an entry in its term; try again in a moment");
  if (transfer_to_ != 0) return fail("a leadership transfer is in progress; ask the new leader");
  return {};
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::append_membership(Membership next) {
  PAXO_ASSERT(!(membership_->joint() && next.joint()));  // §6: only the new configuration follows a joint one.
  PAXO_ASSERT(membership_committed() || !on(Switch::R7_one));  // Dissertation §4.1: one change at a time.
  PAXO_ASSERT(committed_in_term() || !on(Switch::R7_own_term) || !on(Switch::R5_term));
  // Skipping a check of may_change() has an effect only when a configuration is appended.
  if (!on(Switch::R7_one)) PAXO_SKIPPED(lines_, "change.one", !membership_committed(), "{} > {}", membership_index_, commit_index());
  if (!on(Switch::R7_own_term)) PAXO_SKIPPED(lines_, "change.term", !committed_in_term(), "");
  next.number = membership_->number + 1;
  auto shared = std::make_shared<const Membership>(std::move(next));
  append(T{}, Mark{term(), EntryKind::membership, shared});
  membership_ = std::move(shared);
  membership_index_ = log_length();
  refresh_progress();
  PAXO_LINE(lines_, "change.track", "");
  note(Rule::R7, membership_->joint() ? "{s} appends a joint configuration at index {0}: a commit needs both the old and the new majority"
                                      : "{s} appends a new configuration at index {0}",
       {note_index("configuration entry", membership_index_), note_count("voters", membership_->voters.size()),
        note_count("old voters", membership_->outgoing.size())});
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::refresh_progress() {
  const Servers all = membership_->everybody();
  std::vector<Progress<T>> kept;
  for (ServerId id : all) {
    if (id == config_.id) continue;
    if (const Progress<T>* known = find(id); known != nullptr) {
      kept.push_back(*known);
      continue;
    }
    Progress<T>& fresh = kept.emplace_back();
    fresh.id = id;
    fresh.next = log_length() + 1;
    fresh.round_end = log_length();
    fresh.round_began = now_;
    heartbeat_due_ = true;
  }
  progress_ = std::move(kept);
}

template <class T, class Log, class State, class Observer>
Result<void> Raft<T, Log, State, Observer>::change_membership(std::span<const Change> changes) {
  if (Result<void> may = may_change(); !may) return may;
  for (const Change& change : changes)
    if (change.kind == ChangeKind::add_voter && !membership_->votes(change.server) && !caught_up(change.server))
      return fail("server " + std::to_string(change.server) +
                  " has not caught up with the log; add it as a learner and promote it later");
  Result<Membership> next = simple_change(*membership_, changes);
  if (!next) next = enter_joint(*membership_, changes, true);
  if (!next) return tl::unexpected<Error>(next.error());
  if (wanted_)
    if (Result<void> room = room_for(*next, *wanted_); !room) return room;
  const bool joint = PAXO_RULE(lines_, "change.joint", on(Switch::R7_joint), next->joint(), "{}", line_value(next->voters));
  if (next->joint() && !joint) next = leave_joint(*next);
  append_membership(std::move(*next));
  return {};
}

template <class T, class Log, class State, class Observer>
Result<void> Raft<T, Log, State, Observer>::reconfigure(const Servers& voters) {
  if (role_ != Role::leader) return fail("only the leader can change the membership; ask server " + std::to_string(leader_));
  if (voters.empty()) return fail("the change would leave no voters");
  if (Result<void> room = room_for(*membership_, voters); !room) return room;
  PAXO_LINE(lines_, "change.on", "{}", line_value(voters));
  wanted_ = voters;
  return {};
}

/// R10: a learner has caught up when it took no longer than an election timeout to bring it all that the log held then.
/// Otherwise the next round brings it what was added meanwhile (dissertation §4.2.1).
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::follow_round(Progress<T>& p) {
  if (p.caught_up || p.match < p.round_end) return;
  p.caught_up = p.match >= log_length() || now_ - p.round_began <= min_election_ticks();
  p.round_end = log_length();
  p.round_began = now_;
}

template <class T, class Log, class State, class Observer>
bool Raft<T, Log, State, Observer>::has_caught_up(ServerId id) const {
  if (id == config_.id) return true;
  const Progress<T>* p = find(id);
  return p != nullptr && p->mode == Mode::replicate && p->caught_up;
}

/// A change must wait for an entry of the leader's term (R7), so a leader that has not begun with a no-op appends one for it.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::append_no_op_for_change() {
  if (!wanted_ || storage_.marks.last_term() == term() || transfer_to_ != 0 || (!membership_->joint() && may_change())) return;
  if (PAXO_STEP(lines_, "change.no-op", on(Switch::R5_noop), true, "index {}", log_length() + 1))
    append(T{}, Mark{term(), EntryKind::no_op, nullptr});
}

/// One step on the way to the voters that are wanted: learners, then the joint membership; it leaves itself.
/// What could fail was asked when they were accepted.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::go_on_reconfiguring() {
  if (!uses(Optimization::no_op)) append_no_op_for_change();
  if (!wanted_ || membership_->joint() || !may_change()) return;
  std::vector<Change> missing;
  bool waits = false;
  for (ServerId id : *wanted_) {
    if (!membership_->has(id)) missing.push_back({ChangeKind::add_learner, id});
    waits = waits || (!membership_->votes(id) && !has_caught_up(id));
  }
  if (PAXO_RULE(lines_, "change.catch-up", on(Switch::R10_caught_up), waits || !missing.empty(), "")) {
    if (missing.empty()) return;
    Result<Membership> next = simple_change(*membership_, missing);
    if (fact(next.has_value(), "an accepted membership change stays within the server limit"))
      append_membership(std::move(*next));
    return;
  }
  const std::vector<Change> changes = changes_to(*membership_, *wanted_);
  wanted_.reset();
  if (!changes.empty())
    fact(change_membership(changes).has_value(), "an accepted membership change can be carried out");
}

/// The commit index has moved: memberships go on, and reads may be answered.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::after_commit() {
  if (role_ != Role::leader) return;
  if (membership_committed()) {
    if (membership_->joint() && membership_->auto_leave) {
      PAXO_LINE(lines_, "change.leave", "index {}\n{}", membership_index_, line_value(membership_->voters));
      append_membership(*leave_joint(*membership_));
    } else if (!membership_->joint() && !membership_->votes(config_.id) &&
               PAXO_STEP(lines_, "change.step-down", on(Switch::R7_step_down), true, "index {}", membership_index_)) {
      note(Rule::R7, "{s} steps down: its removal is committed at index {0}", {note_index("configuration entry", membership_index_)});
      // The others learn of the commit before they miss their leader.
      if (uses(Optimization::commit_notice)) {
        for (Progress<T>& p : progress_) {
          send_entries(p);
          if (!uses(Optimization::heartbeat_message)) send_empty_append(p, p.match);
        }
        if (uses(Optimization::heartbeat_message)) send_heartbeats();
      }
      become_follower(term(), 0);
      return;
    }
  }
  settle_reads();
}

template <class T, class Log, class State, class Observer>
Result<void> Raft<T, Log, State, Observer>::transfer_leadership(ServerId to) {
  if (role_ != Role::leader) return fail("only the leader can transfer leadership; ask server " + std::to_string(leader_));
  if (to == config_.id) return fail("server " + std::to_string(to) + " is already the leader");
  if (!membership_->votes(to)) return fail("server " + std::to_string(to) + " is not a voter, so it cannot become leader");
  if (transfer_to_ != 0) return fail("leadership is already being transferred to server " + std::to_string(transfer_to_));
  PAXO_LINE(lines_, "transfer.on", "{}", line_server(to));
  transfer_to_ = to;
  timeout_now_due_ = true;
  election_timer_.restart();
  note(Rule::R11, "{s} transfers leadership to {0}: it appends no proposals in the meantime", {note_server("to", to)});
  return {};
}

/// R11: once the other one has the whole log. Told again with each heartbeat.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::send_timeout_now() {
  const Progress<T>* p = find(transfer_to_);
  if (p == nullptr || !PAXO_IF(lines_, "transfer.ready", p->match >= log_length(), "{} = {}", p->match, log_length())) return;
  timeout_now_due_ = false;
  timeout_now_sent_ = true;
  send<TimeoutNow>(transfer_to_);
}

}  // namespace paxoscope::raft
