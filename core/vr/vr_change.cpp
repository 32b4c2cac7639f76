// Viewstamped Replication between two views: who wants the next one, and which log it begins with (V3 to V5).
#include <algorithm>

#include "vr/vr.h"

namespace paxoscope::vr {

/// V3. The last normal view stays what it was: it says from when the log is.
void Vr::change_to(View view) {
  PAXO_ASSERT(view > values().view);  // §4.2: the view-number only grows.
  note(Rule::V3, "{s} starts a view change from view {0} to view {1}", {note_count("view", values().view), note_count("next view", view)});
  PAXO_LINE(lines_, "change.on", "{}", view);
  adapt_timeout();
  PAXO_LINE(lines_, "change.view", "{} → {}", values().view, view);
  edit().view = view;
  if (!PAXO_STEP(lines_, "change.normal", on(Switch::V3_normal), true, "{}", values().last_normal))
    edit().last_normal = view;
  PAXO_LINE(lines_, "change.persist", "");
  view_write_ = this_write();
  status_ = Status::changing;
  asked_by_ = server_bit(config_.id);
  told_primary_ = false;
  told_.clear();
  early_.clear();
  wait_for_word();
  PAXO_LINE(lines_, "change.votes", "{}", line_servers(asked_by_));
  PAXO_LINE(lines_, "change.send", "{}", view);
  beat();
  if (!PAXO_RULE(lines_, "change.wait", on(Switch::V3_wait), count_of(asked_by_) < majority(), "{} < {}",
                 count_of(asked_by_), majority()))
    tell_primary();
}

/// V3. A message is late if it is the first of its kind for a view that this replica has already abandoned.
/// Retransmissions do not count, because a replica without a quorum receives them too.
///
/// With one slow link, only its receiver sees late votes, and the others keep ending views too early. Once it has
/// lengthened its own timeout, it therefore answers a late vote by repeating its own vote for that view. This arrives
/// after its votes for newer views, which tells the others that it was late too.
void Vr::notice_late_message(ServerId from, const Body& body) {
  const auto is_first = [](View& newest, View view) { return view > std::exchange(newest, std::max(newest, view)); };
  const auto failed = [&](View view) { return view < values().view && view > values().last_normal; };
  bool late = false;
  if (const auto* change = std::get_if<StartViewChange>(&body)) {
    const bool overtaken = change->view < newest_vote_[from - 1];
    const bool first = is_first(newest_vote_[from - 1], change->view);
    late = (first || overtaken) && failed(change->view);
    if (late && first && backoff_.factor() > 1) {
      PAXO_LINE(lines_, "vote.late", "\n\n{}", change->view);
      send_to(others(), StartViewChange{change->view}, view_write_);
    }
  }
  if (const auto* told = std::get_if<DoViewChange>(&body))
    late = is_first(newest_log_[from - 1], told->view) && failed(told->view);
  if (const auto* start = std::get_if<StartView>(&body)) late = failed(start->view);
  const auto is_from_suspect = [&](const auto* message) { return message != nullptr && message->view == suspected_view_; };
  if (uses(Optimization::heartbeat_message) ? is_from_suspect(std::get_if<Heartbeat>(&body))
                                            : is_from_suspect(std::get_if<Commit>(&body)) || is_from_suspect(std::get_if<Prepare>(&body))) {
    late = true;
    suspected_view_ = 0;
  }
  if (late) backoff_.record_late_reply();
}

/// V3, on leaving a view. One that is left long before the timeout says nothing about it: another replica has ended
/// the view, or this one is catching up.
void Vr::adapt_timeout() {
  const uint64_t lasted = now_ - std::exchange(view_began_at_, now_);
  backoff_.interrupt_stability();
  if (2 * lasted < backoff_.timeout_ticks() || !backoff_.record_failure(on(Switch::V3_backoff))) return;
  if (!PAXO_STEP(lines_, "change.backoff", on(Switch::V3_backoff), true, "\n× {}", backoff_.factor())) return;
  note(Rule::V3, "{s} doubles its view-change timeout: messages keep arriving after it has abandoned their view",
       {note_count("timeout factor", backoff_.factor())});
}

/// V3, before each heartbeat. A primary sends Prepare only after its own write, so with a stalled disk it commits
/// nothing. It withholds its heartbeats, and the backups start a view change as if it had crashed.
bool Vr::disk_has_stalled() {
  const bool before = watchdog_.stalled();
  const bool stalled = watchdog_.check(heartbeat_ticks(), written(), storage_.state.durable());
  if (!PAXO_RULE(lines_, "beat.disk", on(Switch::V3_disk), stalled, "")) return false;
  if (!before)
    note(Rule::V3, "{s} stops sending heartbeats in view {0}: its disk has stalled, so it lets the backups replace it",
         {note_count("view", values().view)});
  return true;
}

void Vr::handle_start_view_change(ServerId from, const StartViewChange& change) {
  PAXO_LINE(lines_, "vote.on", "{}", change.view);
  if (PAXO_IF(lines_, "vote.newer", change.view > values().view, "{} > {}", change.view, values().view))
    change_to(change.view);
  if (PAXO_IF(lines_, "vote.stale", change.view != values().view || status_ != Status::changing,
              "{} ≠ {}\n{}", change.view, values().view, status_name()))
    return;
  asked_by_ |= server_bit(from);
  PAXO_LINE(lines_, "vote.count", "{}", line_servers(asked_by_));
  if (!PAXO_IF(lines_, "vote.quorum", count_of(asked_by_) >= majority() && !told_primary_, "{} ≥ {}{}",
               count_of(asked_by_), majority(), told_primary_ ? ", again" : ""))
    return;
  PAXO_LINE(lines_, "vote.send", "{}, log\n{}, {}\n{}", values().view, values().last_normal,
            log().length(), values().commit);
  tell_primary();
}

void Vr::tell_primary() {
  // §4.2: DoViewChange follows f StartViewChange messages from other replicas.
  PAXO_ASSERT(status_ == Status::changing && (told_primary_ || count_of(asked_by_) >= majority() || !on(Switch::V3_wait)));
  told_primary_ = true;
  send(primary_of(values().view), DoViewChange{values().view, values().last_normal, values().commit, log()}, this_write());
}

/// V4: from a majority, the new primary among it.
void Vr::handle_do_view_change(ServerId from, const DoViewChange& told) {
  PAXO_LINE(lines_, "collect.on", "{}, l, {}, {}, {}", told.view, told.last_normal, told.log.length(),
            told.commit);
  if (uses(Optimization::do_view_change_vote)) {
    PAXO_LINE(lines_, "collect.vote", "");
    handle_start_view_change(from, {told.view});
  } else if (PAXO_IF(lines_, "collect.newer", told.view > values().view, "{} > {}", told.view, values().view)) {
    change_to(told.view);
  }
  const bool expected =
      told.view == values().view && status_ == Status::changing && primary_of(told.view) == config_.id;
  if (PAXO_IF(lines_, "collect.stale", !expected, "")) return;
  std::erase_if(told_, [&](const auto& old) { return old.server == from; });
  told_.push_back({from, told});
  PAXO_LINE(lines_, "collect.keep", "{}", line_servers(told_by()));
  if (!PAXO_IF(lines_, "collect.quorum", told_.size() < majority() || !contains(told_by(), config_.id),
               "{} < {}, {}", told_.size(), majority(), line_servers(told_by())))
    start_view();
}

void Vr::start_view() {
  // §4.2: the new primary has f + 1 DoViewChange messages, including its own.
  PAXO_ASSERT(primary_of(values().view) == config_.id && contains(told_by(), config_.id) && count_of(told_by()) >= majority());
  const auto highest = [&](bool view_first) {
    const auto rank = [&](const From<DoViewChange>& told) {
      const uint64_t view = told.answer.last_normal;
      const uint64_t length = told.answer.log.length();
      return view_first ? std::pair(view, length) : std::pair(length, view);
    };
    return std::max_element(told_.begin(), told_.end(),
                            [&](const auto& a, const auto& b) { return rank(a) < rank(b); });
  };
  const From<DoViewChange> best =
      *highest(PAXO_STEP(lines_, "collect.rank", on(Switch::V4_order), highest(true) != highest(false), ""));
  PAXO_LINE(lines_, "collect.best", "{}: {}, length {}", line_server(best.server), best.answer.last_normal,
            best.answer.log.length());
  LogIndex commit = 0;
  for (const auto& told : told_) commit = std::max(commit, told.answer.commit);
  note(Rule::V4, "{s} starts view {0} with {1}'s log: it is the most recent of the {4} logs received (last normal view {3}, op-number {2})",
       {note_count("view", values().view), note_server("server", best.server), note_count("operations", best.answer.log.length()),
        note_count("last normal view", best.answer.last_normal), note_count("logs", told_.size())});
  PAXO_LINE(lines_, "collect.commit", "{}", commit);
  PAXO_LINE(lines_, "collect.enter", "");
  enter(values().view, best.answer.log, commit);
  PAXO_LINE(lines_, "collect.start", "{}, log\n{}, {}", values().view, log().length(), values().commit);
  announced_ = values().commit;
  send_to(others(), StartView{values().view, values().commit, log()}, this_write());
}

void Vr::handle_start_view(const StartView& start) {
  PAXO_LINE(lines_, "start.on", "{}, l, {}, {}", start.view, start.log.length(), start.commit);
  if (PAXO_IF(lines_, "start.old", start.view < values().view, "{} < {}", start.view, values().view)) return;
  const bool entered = start.view == values().view && status_ != Status::changing;
  if (PAXO_RULE(lines_, "start.late", on(Switch::V5_late), entered, "{} = {}, {}", start.view, values().view,
                status_name()))
    return;
  PAXO_LINE(lines_, "start.enter", "");
  enter(start.view, start.log, start.commit);
}

/// V5: view, last normal view and log in one write.
void Vr::enter(View view, Log log, LogIndex commit) {
  PAXO_ASSERT(view >= values().view || !has_all_rules());  // §8.1: a replica never returns to an earlier view.
  const LogIndex known = std::min(std::max(commit, values().commit), log.length()), gone = storage_.log.gone();
  if (gone > log.gone() && gone <= log.length()) {  // what it has summed up is committed, and stays so
    log.operations.trim(gone);
    log.snapshot = storage_.log.snapshot;
  }
  PAXO_LINE(lines_, "enter.on", "{}, length {}, {}", view, log.length(), commit);
  PAXO_LINE(lines_, "enter.log", "{} → {}", storage_.log.length(), log.length());
  PAXO_LINE(lines_, "enter.view", "{} → {}", values().last_normal, view);
  PAXO_LINE(lines_, "enter.status", "");
  PAXO_LINE(lines_, "enter.commit", "{} → {}", values().commit, known);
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
  PAXO_LINE(lines_, "enter.persist", "");
  if (uses(Optimization::eager_prepare_ok) ||
      PAXO_IF(lines_, "enter.uncommitted", commit < storage_.log.length(), "{} < {}", commit, storage_.log.length())) {
    PAXO_LINE(lines_, "enter.reply", "{}, {}", view, storage_.log.length());
    send(primary_of(view), PrepareOk{view, storage_.log.length()}, this_write());
  }
  view_write_ = this_write();
  wait_for_word();
  beat_at_ = leads() ? now_ + heartbeat_ticks() : kNever;  // StartView says that it is there
  expect_answers();
  offer_all();
}

}  // namespace paxoscope::vr
