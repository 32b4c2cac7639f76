// Viewstamped Replication while a view goes on: the primary orders requests, backups take them (V1, V2, V9).
#include <algorithm>
#include <functional>

#include "vr/vr.h"

namespace paxoscope::vr {

Result<uint64_t> Vr::propose(const Command& value) {
  if (waiting_.size() >= kMostRequests) return fail("too many proposals are pending at this server; try again later");
  PAXO_LINE(lines_, "client.on", "{}", value);
  PAXO_LINE(lines_, "client.keep", "");
  waiting_.push_back({next_number_, value});
  offer(waiting_.back());
  return next_number_++;
}

/// To the primary, perhaps itself. While the view changes there is none. No later start may use this name, so that it is
/// durable first.
void Vr::offer(Waiting& request) {
  request.sent_at = now_;
  expect_answers();
  if (PAXO_IF(lines_, "client.send", status_ == Status::normal, ""))
    send(primary_of(values().view), Request{{config_.id, values().starts, request.number}, request.value}, 1);
}

void Vr::offer_all() {
  for (Waiting& request : waiting_) offer(request);
}

void Vr::handle_request(const Request& request) {
  PAXO_LINE(lines_, "request.on", "{}", request.value);
  if (PAXO_IF(lines_, "request.backup", !leads(), "")) return;
  bool taken = take_request(request);
  while (std::exchange(taken, false))
    for (const Request& next : std::exchange(early_, {})) taken = take_request(next) || taken;
}

/// V9: each request once, in the order of its server. False: it is known, or comes too early.
bool Vr::take_request(const Request& request) {
  const Origin& origin = request.origin;
  const auto knows = [&](const Origin& newest) {
    return std::pair(newest.incarnation, newest.number) >= std::pair(origin.incarnation, origin.number);
  };
  const Origin newest = log().newest_of(origin.server, log().length());
  const bool known = knows(newest);
  if (PAXO_IF(lines_, "request.committed", known && knows(log().newest_of(origin.server, values().commit)),
              ""))
    return false;
  if (PAXO_RULE(lines_, "request.prepared", on(Switch::V9_prepared), known, "")) return false;
  const uint64_t expected = (newest.incarnation == origin.incarnation ? newest.number : 0) + 1;
  if (PAXO_IF(lines_, "request.early", !known && origin.number != expected, "")) {
    const auto same = [&](const Request& other) { return other.origin == origin; };
    if (early_.size() < kMostRequests && std::none_of(early_.begin(), early_.end(), same)) early_.push_back(request);
    return false;
  }
  PAXO_ASSERT(leads());  // §4.1: only the primary assigns op-numbers.
  edit_log().operations.append({values().view, origin, request.value});
  const LogIndex number = log().length();
  PAXO_LINE(lines_, "request.append", "{} → {}\n{}", number - 1, number, request.value);
  PAXO_LINE(lines_, "request.persist", "");
  PAXO_LINE(lines_, "request.prepare", "{}, {}, {}\n{}", values().view, request.value, number,
            values().commit);
  PAXO_LINE(lines_, "request.own", "");
  note(Rule::V1, "{s} assigns op-number {0} in view {1} and sends Prepare", {note_index("op-number", number), note_count("view", values().view)});
  prepared_at_ = now_;
  expect_answers();
  send_to(others(), Prepare{values().view, number, *log().at(number), values().commit}, this_write());
  announced_ = values().commit;
  if (!uses(Optimization::heartbeat_message)) beat_at_ = now_ + heartbeat_ticks();  // Only an idle primary sends Commit.
  send(config_.id, PrepareOk{values().view, number}, this_write());
  return true;
}

void Vr::handle_prepare(ServerId from, const Prepare& prepare) {
  const bool here = prepare.view == values().view && status_ == Status::normal;
  const bool leaving = status_ == Status::changing && prepare.view == values().last_normal;
  PAXO_LINE(lines_, "prepare.on", "{}, {}, {}, {}", prepare.view, prepare.operation.value, prepare.number,
            prepare.commit);
  if (PAXO_RULE(lines_, "prepare.leaving", on(Switch::V1_status), leaving, "{}\n{} = {}", status_name(),
                prepare.view, values().last_normal) ||
      PAXO_IF(lines_, "prepare.other", !here && !leaving, "{} ≠ {}\n{}", prepare.view, values().view,
              status_name()))
    return hear(from, prepare.view, prepare.commit);
  if (PAXO_IF(lines_, "prepare.next", prepare.number == log().length() + 1, "{} = {}", prepare.number,
              log().length() + 1)) {
    edit_log().operations.append(prepare.operation);
    note(Rule::V1, "{s} appends operation {0} in view {1}",
         {note_index("op-number", prepare.number), note_count("view", prepare.view)});
  }
  if (PAXO_IF(lines_, "prepare.gap", prepare.number > log().length(), "{} > {}", prepare.number,
              log().length())) {
    // Without heartbeats, a busy primary's Prepares are the only sign that it is alive.
    if (here && !uses(Optimization::heartbeat_message)) wait_for_word();
    return ask_for_state(from, prepare.view);
  }
  PAXO_LINE(lines_, "prepare.persist", "");
  PAXO_LINE(lines_, "prepare.reply", "{}, {}", prepare.view, log().length());
  send(from, PrepareOk{prepare.view, log().length()}, this_write());
  if (!here) return;
  PAXO_LINE(lines_, "prepare.hear", "");
  hear(from, prepare.view, prepare.commit);
}

/// V2. The primary is one of them.
void Vr::handle_prepare_ok(ServerId from, const PrepareOk& ok) {
  PAXO_LINE(lines_, "ok.on", "{}, {}", ok.view, ok.number);
  if (PAXO_IF(lines_, "ok.stale", !leads() || ok.view != values().view, "{}\n{} ≠ {}",
              leads() ? "primary" : "not primary", ok.view, values().view))
    return;
  PAXO_LINE(lines_, "ok.keep", "{}: {} → {}", line_server(from), acknowledged(from),
            std::max(acknowledged(from), ok.number));
  acknowledged_[from - 1] = std::max(acknowledged_[from - 1], ok.number);
  std::array<LogIndex, kMaxServers> numbers = acknowledged_;
  std::nth_element(numbers.begin(), numbers.begin() + majority() - 1, numbers.end(), std::greater<>());
  // With a rule disabled, a primary can lose operations that its backups have acknowledged.
  const LogIndex reached = std::min(numbers[majority() - 1], log().length());
  PAXO_LINE(lines_, "ok.quorum", "{}", reached, majority());
  if (PAXO_IF(lines_, "ok.old", reached <= values().commit, "{} ≤ {}", reached, values().commit)) return;
  PAXO_LINE(lines_, "ok.commit", "{} → {}", values().commit, reached);
  learn_commit(reached);
  note(Rule::V2, "{s} commits up to op-number {0}: {1} replicas have prepared it in view {2}",
       {note_index("commit-number", reached), note_count("servers", majority()), note_count("view", values().view)});
  if (!uses(Optimization::commit_notice)) return;
  PAXO_LINE(lines_, "ok.announce", "{}, {}", values().view, values().commit);
  send_commit(0);
}

/// Sends Commit to the backups once `write` is durable.
void Vr::send_commit(uint64_t write) {
  const bool is_repeat = std::exchange(announced_, values().commit) == values().commit;
  send_to(others(), Commit{values().view, values().commit, is_repeat}, write);
}

/// The primary of this view is there, and all operations up to `commit` are committed.
void Vr::hear(ServerId from, View view, LogIndex commit) {
  PAXO_LINE(lines_, "hear.on", "{}, {}", view, commit);
  if (PAXO_IF(lines_, "hear.old", view < values().view, "{} < {}", view, values().view)) return;
  PAXO_LINE(lines_, "hear.timer", "");
  wait_for_word();
  if (PAXO_IF(lines_, "hear.newer", view > values().view || status_ != Status::normal, "{} > {}, {}", view,
              values().view, status_name()))
    return ask_for_state(from, view);
  PAXO_LINE(lines_, "hear.commit", "{} → {}", values().commit,
            std::max(values().commit, std::min(commit, log().length())));
  learn_commit(std::min(commit, log().length()));
  if (PAXO_IF(lines_, "hear.missing", commit > log().length(), "{} > {}", commit, log().length()))
    ask_for_state(from, view);
}

void Vr::learn_commit(LogIndex commit) {
  if (commit <= values().commit) return;
  const LogIndex before = std::exchange(edit().commit, commit);
  const auto settle = [&](const Origin& origin, LogIndex index) {
    if (origin.server != config_.id || origin.incarnation != values().starts) return;
    while (!waiting_.empty() && waiting_.front().number <= origin.number) {
      const uint64_t number = waiting_.front().number;
      if (number == origin.number && index != 0)
        settled_.push_back({.number = number, .fate = Fate::decided, .index = index, .attempt = {origin.server, origin.incarnation, number}});
      else
        settled_.push_back({.number = number, .reason = "its index was compacted into a snapshot"});
      waiting_.erase(waiting_.begin());
    }
  };
  if (before < log().gone()) settle(log().newest_of(config_.id, log().gone()), 0);
  for (LogIndex index = std::max(before, log().gone()) + 1; index <= commit; ++index) settle(log().at(index)->origin, index);
}

}  // namespace paxoscope::vr
