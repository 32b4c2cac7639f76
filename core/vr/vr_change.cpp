// Viewstamped Replication between two views: who wants the next one, and which log it begins with (V3 to V5).
#include <algorithm>

#include "vr/vr.h"

namespace paxoscope::vr {

/// V3. The last normal view stays what it was: it says from when the log is.
void Vr::change_to(View view) {
  note(Rule::V3, "{s} starts a view change from view {0} to view {1}", {note_count("view", values().view), note_count("next view", view)});
  edit().view = view;
  if (!on(Switch::V3_normal)) edit().last_normal = view;
  view_write_ = this_write();
  status_ = Status::changing;
  asked_by_ = server_bit(config_.id);
  told_primary_ = false;
  told_.clear();
  early_.clear();
  wait_for_word();
  beat();
  if (count_of(asked_by_) >= majority() || !on(Switch::V3_wait)) tell_primary();
}

/// V3, before each heartbeat. A primary sends Prepare only after its own write, so with a stalled disk it commits
/// nothing. It withholds its heartbeats, and the backups start a view change as if it had crashed.
bool Vr::disk_has_stalled() {
  const bool before = watchdog_.stalled();
  if (!watchdog_.check(heartbeat_ticks(), written(), storage_.state.durable()) || !on(Switch::V3_disk)) return false;
  if (!before)
    note(Rule::V3, "{s} stops sending heartbeats in view {0}: its disk has stalled, so it lets the backups replace it",
         {note_count("view", values().view)});
  return true;
}

void Vr::handle_start_view_change(ServerId from, const StartViewChange& change) {
  if (change.view > values().view) change_to(change.view);
  if (change.view != values().view || status_ != Status::changing) return;
  asked_by_ |= server_bit(from);
  if (count_of(asked_by_) >= majority() && !told_primary_) tell_primary();
}

void Vr::tell_primary() {
  told_primary_ = true;
  send(primary_of(values().view), DoViewChange{values().view, values().last_normal, values().commit, log()}, this_write());
}

/// V4: from a majority, the new primary among it.
void Vr::handle_do_view_change(ServerId from, const DoViewChange& told) {
  handle_start_view_change(from, {told.view});
  if (told.view != values().view || status_ != Status::changing || primary_of(told.view) != config_.id) return;
  std::erase_if(told_, [&](const auto& old) { return old.server == from; });
  told_.push_back({from, told});
  if (told_.size() >= majority() && contains(told_by(), config_.id)) start_view();
}

void Vr::start_view() {
  const auto newer = [&](const auto& a, const auto& b) {
    const std::pair<uint64_t, uint64_t> of_a{a.answer.last_normal, a.answer.log.length()}, of_b{b.answer.last_normal, b.answer.log.length()};
    return on(Switch::V4_order) ? of_a < of_b : std::pair(of_a.second, of_a.first) < std::pair(of_b.second, of_b.first);
  };
  const From<DoViewChange> best = *std::max_element(told_.begin(), told_.end(), newer);
  LogIndex commit = 0;
  for (const auto& told : told_) commit = std::max(commit, told.answer.commit);
  note(Rule::V4, "{s} starts view {0} with {1}'s log: it is the most recent of the {4} logs received (last normal view {3}, op-number {2})",
       {note_count("view", values().view), note_server("server", best.server), note_count("operations", best.answer.log.length()),
        note_count("last normal view", best.answer.last_normal), note_count("logs", told_.size())});
  enter(values().view, best.answer.log, commit);
  send_to(others(), StartView{values().view, values().commit, log()}, this_write());
}

/// V5: view, last normal view and log in one write.
void Vr::enter(View view, Log log, LogIndex commit) {
  const LogIndex known = std::min(std::max(commit, values().commit), log.length()), gone = storage_.log.gone();
  if (gone > log.gone() && gone <= log.length()) {  // what it has summed up is committed, and stays so
    log.operations.trim(gone);
    log.snapshot = storage_.log.snapshot;
  }
  edit_log() = std::move(log);
  edit().view = edit().last_normal = view;
  edit().commit = std::min(values().commit, known);
  status_ = Status::normal;
  asked_by_ = 0;
  told_.clear();
  answers_.clear();
  acknowledged_.fill(0);
  prepared_at_ = now_;
  learn_commit(known);
  if (!leads())
    note(Rule::V5, "{s} enters view {0} with op-number {1}", {note_count("view", view), note_count("operations", storage_.log.length())});
  send(primary_of(view), PrepareOk{view, storage_.log.length()}, this_write());
  view_write_ = this_write();
  wait_for_word();
  beat_at_ = leads() ? now_ + heartbeat_ticks() : kNever;  // StartView says that it is there
  expect_answers();
  offer_all();
}

}  // namespace paxoscope::vr
