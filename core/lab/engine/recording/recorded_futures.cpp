#include "engine/recording/recorded_futures.h"

#include <algorithm>

#include "world/describe_lives.h"

namespace paxoscope::traces {
namespace {

/// How many futures are shown of each settled kind: routine ones and notable ones.
constexpr size_t kShownPerKind = 32;
constexpr size_t kShownOpenFutures = 256;
/// For this many events after it settles, even an old future is shown as if it were open.
constexpr uint64_t kRecentEvents = 32;
/// No cell of a recording has such an ID otherwise.
constexpr uint64_t kFutureIdBit = uint64_t{1} << 31U;

uint64_t open_future_key(ServerId server, uint64_t number) {
  return server * (kMaxTraceIndex + 1) + number;
}

FutureView summary_of(const FutureLife& life, TimeUs now_us) {
  // By LifeStageKind.
  constexpr FutureState kStates[] = {FutureState::pending,  FutureState::accepted,  FutureState::pending,
                                     FutureState::resolved, FutureState::cancelled, FutureState::unknown};
  const LifeStage &first = life.attempts.front().stages.front(), &last = life.last_stage();
  return {.id = life.id,
          .command = life.command,
          .server = life.server,
          .epoch = life.attempts.back().entry.ballot,
          .state = kStates[static_cast<size_t>(last.kind)],
          .index = last.index,
          .reason = last.kind == LifeStageKind::resolved ? "" : last.detail,
          .age_us = (life.waiting() ? now_us : last.time_us) - first.time_us,
          .attempt_id = life.attempt_id,
          .made_event = first.event,
          .settled_event = life.waiting() ? 0 : last.event};
}

/// Gives the future's ID to `own`, and to the copies of it whose shadow entries have been released.
void tie_cell(const FutureView& future, LogCell& own, Observation& seen) {
  for (ServerView& server : seen.servers)
    for (LogCell& cell : server.cells)
      if (cell.index == own.index && !cell.shadow && cell.attempt_id == own.attempt_id)
        cell.attempt_id = future.attempt_id;
  own.attempt_id = future.attempt_id;
  own.future = future.state;
}

void show_in_logs(const FutureLife& life, const FutureView& future, Observation& seen) {
  for (ServerView& server : seen.servers) {
    const bool is_proposer = server.id == life.server;
    if (is_proposer && future.state == FutureState::pending &&
        ++server.shadow_log.pending_count <= ShadowLogView::kMaxPending)
      server.shadow_log.pending.push_back(
          {life.attempts.back().entry, life.command, future.reason, life.attempt_id});
    for (LogCell& cell : server.cells)
      for (const LifeAttempt& attempt : life.attempts) {
        if (!cell.shadow.same_attempt(attempt.entry)) continue;
        tie_cell(future, cell, seen);
        cell.awaited = is_proposer;
      }
  }
}

}  // namespace

bool RecordedFutures::holds(ServerId server, LogIndex index, const ShadowEntry& entry, uint64_t event) const {
  return servers_.at(server).entry(index, event).shadow ==
         AttemptName{entry.proposer, entry.incarnation, entry.counter};
}

std::string RecordedFutures::add(uint64_t event, TimeUs time_us, ServerId server,
                                 const FutureReport& report) {
  const auto [open, is_new] = open_.try_emplace(open_future_key(server, report.number), lives_.size());
  if (is_new) {
    lives_.push_back({server});
    ++open_counts_[server];
  }
  const uint64_t id = kFutureIdBit | open->second;
  Life& life = lives_[open->second];
  const ServerState state = servers_.at(server).state().latest();
  if (life.label == 0)
    life.label = report.label != 0 ? report.label : servers_.at(server).entry(report.index, event).label;

  ShadowEntry entry{server, report.attempt.incarnation, report.attempt.counter, report.ballot};
  const auto add_stage = [&](LifeStageKind kind, LogIndex index) -> StageRecord& {
    if (life.steps.empty() || kind >= LifeStageKind::overwritten)
      changes_.push_back({event, kind, server, index, life.label, id});
    life.steps.push_back({entry, {kind, event, time_us, index}});
    return life.steps.back().stage;
  };
  if (is_new || !life.steps.back().entry.same_attempt(entry) ||
      (!life.steps.back().entry.ballot && entry.ballot))
    add_stage(LifeStageKind::pending, 0);
  entry.ballot = life.steps.back().entry.ballot;
  LogIndex index = life.steps.back().stage.index;
  const bool is_cancelled = report.state == FutureState::cancelled,
             is_resolved = report.state == FutureState::resolved;
  if (index != 0 && (is_cancelled ? !holds(server, index, entry, event) : index != report.index)) {
    const bool is_sealed = state.promised.configuration != entry.ballot.configuration;
    add_stage(LifeStageKind::overwritten, std::exchange(index, 0)).ballot =
        is_sealed ? Epoch{} : state.promised;
    add_stage(LifeStageKind::pending, 0);
  }
  if (index == 0 && (report.state == FutureState::accepted || holds(server, report.index, entry, event)))
    add_stage(LifeStageKind::accepted, report.index).quorum =
        state.membership != nullptr ? state.membership->quorum : 0;
  if (is_resolved)
    add_stage(LifeStageKind::resolved, report.index).evidence = report.index > state.decided ? Evidence::relay
                                                                : report.index <= state.trimmed
                                                                    ? Evidence::snapshot
                                                                    : Evidence::own_log;
  if (is_cancelled) {
    StageRecord& stage = add_stage(LifeStageKind::cancelled, index);
    stage.ballot = report.ended_by;
    if (const std::string& rule = texts_.raw(report.rule); rule == without_markup(texts_.shown(report.rule)))
      stage.rule = rule.c_str();
    life.is_notable = true;
  }
  if (is_resolved || (is_cancelled && !report.retried)) {
    life.settled_event = event;
    open_.erase(open);
    --open_counts_[server];
  }
  return texts_.shown(life.label);
}

void RecordedFutures::end_all(uint64_t event, TimeUs time_us, ServerId server, StopReason why) {
  open_counts_[server] = 0;
  for (auto open = open_.lower_bound(open_future_key(server, 0));
       open != open_.end() && lives_[open->second].server == server; open = open_.erase(open)) {
    Life& life = lives_[open->second];
    (why != StopReason::unreachable ? life.settled_event : life.hidden_event) = event;
    life.is_notable = true;
    life.steps.push_back({life.steps.back().entry, {LifeStageKind::lost, event, time_us}});
    if (why == StopReason::exit) life.steps.back().stage.rule = StageRecord::kExited;
  }
}

std::span<const RecordedFutures::Change> RecordedFutures::changes_at(uint64_t event) const {
  const auto first = std::partition_point(changes_.begin(), changes_.end(),
                                          [event](const Change& one) { return one.event < event; });
  const auto last =
      std::find_if(first, changes_.end(), [event](const Change& one) { return one.event != event; });
  return {changes_.data() + (first - changes_.begin()), static_cast<size_t>(last - first)};
}

LifeRecord RecordedFutures::record_at(const Life& life, uint64_t event) const {
  LifeRecord record;
  record.server = life.server;
  for (auto step = life.steps.begin(); step != life.steps.end() && step->stage.event <= event; ++step) {
    if (record.attempts.empty() || !record.attempts.back().entry.same_attempt(step->entry))
      record.attempts.push_back({});
    AttemptRecord& attempt = record.attempts.back();
    attempt.entry = step->entry;
    if (!attempt.stages.empty() && attempt.stages.back().kind == step->stage.kind) continue;
    StageRecord& stage = attempt.stages.emplace_back(step->stage);
    if (stage.kind != LifeStageKind::accepted) continue;
    const uint64_t end = step + 1 == life.steps.end() ? event : std::min(event, step[1].stage.event);
    stage.holders = server_bit(life.server) | server_bit(step->entry.ballot.owner);
    for (const auto& [id, history] : servers_) {
      if (holds(id, stage.index, step->entry, stage.event) || holds(id, stage.index, step->entry, end))
        stage.holders |= server_bit(id);
      // A server whose trace is missing may hold the entry too.
      if (history.state().latest().reported_us < 0) stage.quorum = 0;
    }
  }
  return record;
}

void RecordedFutures::describe(Observation& seen) const {
  const uint64_t event = seen.event.number;
  std::vector<uint64_t> shown;
  enum Kind : uint8_t { routine, notable, recent, open };
  size_t counts[open + 1] = {};
  const auto end = std::partition_point(lives_.begin(), lives_.end(), [event](const Life& life) {
    return life.steps.front().stage.event <= event;
  });
  for (auto position = static_cast<size_t>(end - lives_.begin()); position-- > 0;) {
    const Life& life = lives_[position];
    const Kind kind = life.settled_event > event                   ? open
                      : event - life.settled_event < kRecentEvents ? recent
                      : life.is_notable                            ? notable
                                                                   : routine;
    if (life.hidden_event > event && ++counts[kind] <= (kind >= recent ? kShownOpenFutures : kShownPerKind))
      shown.push_back(position);
  }
  for (auto position = shown.rbegin(); position != shown.rend(); ++position) {
    const Life& recorded = lives_[*position];
    FutureLife& life = seen.lives.emplace_back();
    life.id = shadow_name(recorded.steps.front().entry);
    life.command = recorded.label != 0 ? without_markup(texts_.shown(recorded.label)) : "?";
    life.attempt_id = kFutureIdBit | *position;
    describe_stages(record_at(recorded, event), seen, false, life);
    // A server reports only its oldest open attempts, so the retry may not be known yet.
    if (!life.waiting() && recorded.settled_event > event) {
      life.certain = false;
      life.why = "This attempt was cancelled, and the server has proposed the entry again.";
    }
    seen.futures.push_back(summary_of(life, seen.time_us));
    show_in_logs(life, seen.futures.back(), seen);
  }
}

}  // namespace paxoscope::traces
