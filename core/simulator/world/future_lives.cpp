#include "world/future_lives.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "world/world.h"

namespace paxoscope {

namespace {

bool holds_attempt(const World::Host& host, LogIndex index, const ShadowEntry& entry) {
  return host.storage().attempt(index) == AttemptName{entry.proposer, entry.incarnation, entry.counter};
}

/// Returns the attempt's index in its proposer's log, or 0 if it is not there.
LogIndex accepted_index(const AttemptRecord& attempt) {
  return attempt.stages.back().kind == LifeStageKind::accepted ? attempt.stages.back().index : 0;
}

StageRecord& add_stage(const World& world, AttemptRecord& attempt, LifeStageKind kind, LogIndex index = 0) {
  return attempt.stages.emplace_back(StageRecord{kind, world.event(), world.now_us(), index});
}

/// Returns the attempt that `news` is about, which is new if its counter is.
AttemptRecord& attempt_of(const World& world, LifeRecord& life, const News<Command>& news) {
  if (life.attempts.empty() || life.attempts.back().entry.counter != news.attempt.counter) {
    StageRecord pending{LifeStageKind::pending, life.made_event, life.made_us};
    if (!life.attempts.empty()) pending = {LifeStageKind::pending, world.event(), world.now_us()};
    life.attempts.push_back(
        {{news.attempt.proposer, news.attempt.incarnation, news.attempt.counter, {}}, {pending}});
  }
  AttemptRecord& attempt = life.attempts.back();
  if (!attempt.entry.ballot && news.ballot) attempt.entry.ballot = news.ballot;
  return attempt;
}

void add_accepted(const World& world, AttemptRecord& attempt, LogIndex index) {
  StageRecord& stage = add_stage(world, attempt, LifeStageKind::accepted, index);
  stage.quorum = world.host(attempt.entry.proposer)->server->quorum(index).count;
  stage.holders =
      server_bit(attempt.entry.ballot.owner);  // The leader appended it, even if it has lost it since.
  for (const World::Host& host : world.hosts())
    if (holds_attempt(host, index, attempt.entry)) stage.holders |= server_bit(host.id);
}

/// Records that the proposer's log has lost the entry that the attempt's last stage speaks of.
void add_overwritten(const World& world, AttemptRecord& attempt) {
  const Facts& facts = world.host(attempt.entry.proposer)->facts;
  const bool waiting = attempt.stages.back().kind == LifeStageKind::accepted;
  StageRecord& stage = add_stage(world, attempt, LifeStageKind::overwritten, attempt.stages.back().index);
  if (facts.runs == attempt.entry.ballot.configuration) stage.ballot = facts.promised;
  if (waiting) add_stage(world, attempt, LifeStageKind::pending);
}

bool is_routine(const LifeRecord& life) {
  if (life.command.client == 0 || life.attempts.size() != 1) return false;
  const std::vector<StageRecord>& stages = life.attempts.front().stages;
  return stages.size() <= 3 && stages.back().kind == LifeStageKind::resolved;
}

}  // namespace

void FutureLives::begin(const World& world, uint64_t record, ServerId server, const Command& command) {
  if (is_twin(server)) return;  // An attempt names its proposer by identity, which finds the other instance.
  if (open_->size() >= (command.client == 0 ? kMaxOpen : kMaxOpen / 2)) return;
  open_.own().emplace_back(LifeRecord{record, server, command, world.event(), world.now_us(), {}});
}

void FutureLives::observe(const World& world, ServerId server, const Output<Command>& output) {
  if (is_twin(server)) return;
  if (std::exchange(writes_[server - 1], output.write) != output.write) {
    note_holder(world, server);
    note_late_overwrites(world, server);
  }
  if (open_->empty()) return;
  // Outcomes come first, because a retry is reported in the same event as the cancellation that caused it.
  for (const bool outcomes : {true, false})
    for (const News<Command>& news : output.news) {
      if ((news.fate != Fate::placed) != outcomes) continue;
      const size_t position = find_open(world, server, news.number);
      if (position == open_->size()) continue;
      if (outcomes)
        settle(world, position, news);
      else
        place(world, position, news);
    }
}

void FutureLives::lose(const World& world, ServerId server) {
  for (size_t position = 0; position < open_->size();) {
    if ((*open_)[position]->server != server) {
      ++position;
      continue;
    }
    LifeRecord& life = open_.own()[position].own();
    if (!life.attempts.empty()) add_stage(world, life.attempts.back(), LifeStageKind::lost);
    close(position);
  }
}

std::vector<const LifeRecord*> FutureLives::all() const {
  std::vector<const LifeRecord*> lives;
  for (const Lives* group : {&*open_, &*routine_, &*notable_})
    for (const Shared<LifeRecord>& life : *group) {
      if (life->attempts.empty()) continue;
      const auto later =
          std::upper_bound(lives.begin(), lives.end(), life->record,
                           [](uint64_t record, const LifeRecord* each) { return record < each->record; });
      lives.insert(later, &*life);
    }
  return lives;
}

size_t FutureLives::find_open(const World& world, ServerId server, uint64_t number) const {
  const World::Host& host = *world.host(server);
  const auto future = host.future(number);
  if (future == host.futures.end()) return open_->size();
  const auto life =
      std::lower_bound(open_->begin(), open_->end(), future->record,
                       [](const Shared<LifeRecord>& each, uint64_t record) { return each->record < record; });
  const bool found = life != open_->end() && (*life)->record == future->record;
  return found ? static_cast<size_t>(life - open_->begin()) : open_->size();
}

void FutureLives::place(const World& world, size_t position, const News<Command>& news) {
  // Most reports repeat the last one, and must not unshare the life.
  if (const LifeRecord& known = *(*open_)[position]; !known.attempts.empty()) {
    const AttemptRecord& last = known.attempts.back();
    const bool same_ballot = last.entry.ballot || !news.ballot;
    if (last.entry.counter == news.attempt.counter && same_ballot && accepted_index(last) == news.index)
      return;
  }
  AttemptRecord& attempt = attempt_of(world, open_.own()[position].own(), news);
  if (accepted_index(attempt) == news.index) return;
  if (accepted_index(attempt) != 0) add_overwritten(world, attempt);
  if (news.index != 0) add_accepted(world, attempt, news.index);
}

void FutureLives::settle(const World& world, size_t position, const News<Command>& news) {
  AttemptRecord& attempt = attempt_of(world, open_.own()[position].own(), news);
  const World::Host& host = *world.host(attempt.entry.proposer);
  const LogIndex index = accepted_index(attempt);
  if (news.fate == Fate::decided) {
    const bool in_log = holds_attempt(host, news.index, attempt.entry);
    if (in_log && index == 0) add_accepted(world, attempt, news.index);
    add_stage(world, attempt, LifeStageKind::resolved, news.index).evidence = news.index > host.facts.decided
                                                                                  ? Evidence::relay
                                                                              : in_log ? Evidence::own_log
                                                                                       : Evidence::snapshot;
  } else {
    if (index != 0 && !holds_attempt(host, index, attempt.entry)) add_overwritten(world, attempt);
    StageRecord& stage = add_stage(world, attempt, LifeStageKind::cancelled, accepted_index(attempt));
    stage.ballot = news.ended_by;
    stage.rule = news.rule;
  }
  if (!news.again) close(position);
}

void FutureLives::close(size_t position) {
  Lives& open = open_.own();
  Lives& settled = (is_routine(*open[position]) ? routine_ : notable_).own();
  if (settled.size() == kKeptPerKind) settled.erase(settled.begin());
  settled.push_back(open[position]);
  open.erase(open.begin() + static_cast<std::ptrdiff_t>(position));
}

void FutureLives::note_holder(const World& world, ServerId server) {
  const World::Host& host = *world.host(server);
  for (size_t position = 0; position < open_->size(); ++position) {
    const LifeRecord& life = *(*open_)[position];
    if (life.attempts.empty()) continue;
    const AttemptRecord& attempt = life.attempts.back();
    const LogIndex index = accepted_index(attempt);
    if (index == 0 || contains(attempt.stages.back().holders, server) ||
        !holds_attempt(host, index, attempt.entry))
      continue;
    open_.own()[position].own().attempts.back().stages.back().holders |= server_bit(server);
  }
}

/// A relay can report a cancellation before the new leader's AcceptSync arrives (F9).
void FutureLives::note_late_overwrites(const World& world, ServerId server) {
  const World::Host& host = *world.host(server);
  for (Shared<Lives>* group : {&open_, &notable_})
    for (size_t position = 0; position < (*group)->size(); ++position) {
      if ((**group)[position]->server != server) continue;
      for (size_t number = 0; number < (**group)[position]->attempts.size(); ++number) {
        const AttemptRecord& attempt = (**group)[position]->attempts[number];
        const StageRecord& last = attempt.stages.back();
        if (last.kind != LifeStageKind::cancelled || last.index == 0) continue;
        // An entry that a disabled rule cancelled may be decided instead, and is not overwritten by its
        // clean-up.
        const bool too_early = std::string_view(last.rule).find('.') != std::string_view::npos;
        if (too_early || holds_attempt(host, last.index, attempt.entry)) continue;
        add_overwritten(world, group->own()[position].own().attempts[number]);
      }
    }
}

}  // namespace paxoscope
