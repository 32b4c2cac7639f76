// Viewstamped Replication for those who come back, with a disk or without, or have missed something (V6 to V8).
#include <algorithm>

#include "vr/vr.h"

namespace paxoscope::vr {

/// V6: in the view and the status that it had.
void Vr::return_from_disk() {
  PAXO_LINE(lines_, "restart.on", "");
  forget_what_was_not_kept();
  if (PAXO_IF(lines_, "restart.changing", values().view > values().last_normal, "{} > {}", values().view,
              values().last_normal))
    status_ = Status::changing;
  asked_by_ = server_bit(config_.id);
  if (status_ == Status::normal) send(primary_of(values().view), PrepareOk{values().view, log().length()}, 1);
  expect_answers();
}

/// V7: what a server said of a view change before it lost all, it does not know any more.
void Vr::hear_of_starts(const std::vector<uint32_t>& starts) {
  for (ServerId id = 1; id <= std::min(starts_.size(), starts.size()); ++id) {
    if (starts[id - 1] <= starts_[id - 1]) continue;
    starts_[id - 1] = starts[id - 1];
    const auto is_from = [&](const auto& one) { return one.server == id; };
    const bool counted =
        contains(asked_by_ | told_by(), id) || std::any_of(answers_.begin(), answers_.end(), is_from);
    if (!counted) continue;
    PAXO_LINE(lines_, "recover.restarted", "{}", line_server(id));
    if (!PAXO_STEP(lines_, "recover.forget", on(Switch::V7_starts), true, "")) continue;
    asked_by_ &= ~server_bit(id);
    std::erase_if(told_, is_from);
    // Its Recovery reply is void too: it has forgotten that this server restarted, and would again count what this
    // server sent before its crash.
    std::erase_if(answers_, is_from);
  }
}

/// V7: only who takes part in a view can tell of it.
void Vr::handle_recovery(ServerId from, const Recovery& recovery) {
  PAXO_LINE(lines_, "recovery.on", "{}", recovery.nonce);
  if (PAXO_IF(lines_, "recovery.abnormal", status_ != Status::normal, "")) return;
  const bool has_log = !PAXO_RULE(lines_, "recovery.backup", on(Switch::V7_primary), !leads(), "");
  if (has_log)
    PAXO_LINE(lines_, "recovery.reply", "{}\n{}, log, {}, {}", values().view, recovery.nonce,
              log().length(), values().commit);
  send(from, RecoveryAnswer{values().view, recovery.nonce, has_log, values().commit, has_log ? log() : Log{}}, this_write());
}

void Vr::handle_recovery_answer(ServerId from, const RecoveryAnswer& answer) {
  PAXO_LINE(lines_, "response.on", "{}, {}, l, {}, {}", answer.view, answer.nonce, answer.log.length(),
            answer.commit);
  if (PAXO_IF(lines_, "response.done", status_ != Status::recovering, "")) return;
  if (PAXO_RULE(lines_, "response.nonce", on(Switch::V7_nonce), answer.nonce != values().starts, "{} ≠ {}",
                answer.nonce, values().starts))
    return;
  PAXO_LINE(lines_, "response.keep", "{}", line_server(from));
  std::erase_if(answers_, [&](const auto& old) { return old.server == from; });
  answers_.push_back({from, answer});
  // Of the others, so many are in every majority that this server may have been part of.
  const uint32_t needed = count_of(config_.members) - majority() + 1;
  if (PAXO_RULE(lines_, "response.quorum", on(Switch::V7_quorum), answers_.size() < needed, "{} < {}",
                answers_.size(), needed))
    return;
  View highest = 0;
  for (const auto& one : answers_) highest = std::max(highest, one.answer.view);
  const From<RecoveryAnswer>* best = nullptr;
  for (const auto& one : answers_) {
    const bool newest = one.answer.view == highest || !on(Switch::V7_highest);
    if (one.answer.has_log && newest && best == nullptr) best = &one;
  }
  (void)PAXO_STEP(lines_, "response.highest", on(Switch::V7_highest),
                  best != nullptr && best->answer.view != highest, "{}", highest);
  if (!PAXO_IF(lines_, "response.log", best != nullptr, "")) return;
  note(Rule::V7, "{s} recovers into view {0} with {1}'s log: {2} replicas answered its Recovery message",
       {note_count("view", best->answer.view), note_server("server", best->server), note_count("answers", answers_.size())});
  const RecoveryAnswer told = best->answer;
  enter(told.view, told.log, told.commit);
}

/// V8. In a newer view what is not committed may have been replaced.
void Vr::ask_for_state(ServerId from, View view) {
  const bool newer = view > values().last_normal;
  LogIndex after = log().length();
  PAXO_LINE(lines_, "transfer.on", "{}", view);
  PAXO_LINE(lines_, "transfer.after", "{}", after);
  if (PAXO_IF(lines_, "transfer.newer", newer, "{} > {}", view, values().last_normal)) {
    if (!PAXO_STEP(lines_, "transfer.together", on(Switch::V8_together), true, "")) enter_without_log(view);
    if (PAXO_STEP(lines_, "transfer.cut", on(Switch::V8_cut), values().commit != after, "{} → {}", after,
                  values().commit))
      after = values().commit;
  }
  if (!PAXO_IF(lines_, "transfer.send", now_ >= ask_at_, "")) return;
  ask_at_ = now_ + config_.resend_ticks;
  asked_after_ = after;
  send(from, GetState{view, after});
}

void Vr::handle_get_state(ServerId from, const GetState& asked) {
  PAXO_LINE(lines_, "get-state.on", "{}, {}", asked.view, asked.after);
  if (PAXO_IF(lines_, "get-state.stale",
              status_ != Status::normal || asked.view != values().view || asked.after > log().length(), ""))
    return;
  NewState state{asked.view, std::max(asked.after, log().gone()), values().commit, {}, {}};
  state.operations = log().operations.slice(state.after + 1, log().length() + 1);
  if (asked.after < log().gone()) state.snapshot = log().snapshot;
  PAXO_LINE(lines_, "get-state.reply", "{}, after {}\n{}, {}", state.view, state.after, log().length(),
            state.commit);
  send(from, state, this_write());
}

void Vr::handle_new_state(const NewState& state) {
  const bool newer = state.view > values().last_normal;
  PAXO_LINE(lines_, "new-state.on", "{}, l, {}, {}", state.view, state.after + state.operations.size(),
            state.commit);
  if (PAXO_IF(lines_, "new-state.stale", state.view < values().view || (!newer && status_ != Status::normal),
              "{} < {}, {}", state.view, values().view, status_name()))
    return;
  // A copy of an earlier answer must not release another request, whose answer would release the next.
  if (state.after >= asked_after_) ask_at_ = now_;
  Log log = storage_.log;
  if (PAXO_IF(lines_, "new-state.snapshot",
              state.snapshot && state.snapshot->index > (newer ? values().commit : log.length()), "")) {
    log.operations.reset_to(state.after);
    log.snapshot = state.snapshot;
  }
  // Within a view one log goes on where the other ends; otherwise they are the same only as far as was asked for.
  const LogIndex kept = std::max(newer ? state.after : log.length(), log.gone());
  if (PAXO_IF(lines_, "new-state.gap",
              kept > log.length() || kept < state.after || kept - state.after > state.operations.size(), ""))
    return;
  log.operations.truncate(kept);
  log.operations.append(state.operations, static_cast<uint32_t>(kept - state.after));
  note(Rule::V8, "{s} catches up by state transfer: it receives the operations after op-number {0} in view {1}", {note_index("op-number", kept), note_count("view", state.view)});
  if (PAXO_IF(lines_, "new-state.newer", newer, "{} > {}", state.view, values().last_normal))
    return enter(state.view, std::move(log), state.commit);
  PAXO_LINE(lines_, "new-state.append", "{} → {}", storage_.log.length(), log.length());
  edit_log() = std::move(log);
  if (uses(Optimization::eager_prepare_ok) ||
      PAXO_IF(lines_, "new-state.uncommitted", state.commit < storage_.log.length(), "{} < {}", state.commit, storage_.log.length())) {
    send(primary_of(state.view), PrepareOk{state.view, storage_.log.length()}, this_write());
    PAXO_LINE(lines_, "new-state.reply", "{}, {}", state.view, storage_.log.length());
  }
  PAXO_LINE(lines_, "new-state.commit", "{}, {}", values().commit, state.commit);
  learn_commit(std::min(state.commit, storage_.log.length()));
}

Result<void> Vr::compact(LogIndex index) {
  if (index == 0) index = values().commit;
  if (index > values().commit) return fail("a snapshot can cover only committed operations");
  if (index <= log().gone()) return fail("nothing has been committed since the last snapshot");
  auto snapshot = std::make_shared<Snapshot>();
  if (log().snapshot) snapshot->state = log().snapshot->state;
  for (LogIndex number = log().gone() + 1; number <= index; ++number)
    StateOf<Command>::apply(snapshot->state, number, log().at(number)->value);
  snapshot->index = index;
  for (ServerId id : servers_in(config_.members))
    if (const Origin newest = log().newest_of(id, index); newest.server != 0) snapshot->newest.push_back(newest);
  PAXO_LINE(lines_, "compact.on", "{}", index);
  PAXO_LINE(lines_, "compact.state", "");
  PAXO_LINE(lines_, "compact.drop", "{}..{}", log().gone() + 1, index);
  edit_log().snapshot = std::move(snapshot);
  edit_log().operations.trim(index);
  return {};
}

}  // namespace paxoscope::vr
