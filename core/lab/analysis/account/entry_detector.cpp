#include "analysis/account/entry_detector.h"

#include <algorithm>
#include <utility>

#include "base/address.h"
#include "view/lookup.h"
#include "world/connectivity.h"
#include "world/world.h"

namespace paxoscope {
namespace {

using EntryKind = EntryName::Kind;

/// Returns whether the entry is known to be the one that is chosen at `index`.
bool is_chosen_at(const RunReplay& replay, LogIndex index, uint64_t identity) {
  const std::optional<ChosenEntry> chosen = replay.chosen_at(index);
  return chosen && chosen->identity == identity;
}

/// Returns whether another entry is known to be chosen there.
bool is_displaced_at(const RunReplay& replay, LogIndex index, uint64_t identity) {
  const std::optional<ChosenEntry> chosen = replay.chosen_at(index);
  return chosen && chosen->identity != 0 && chosen->identity != identity;
}

/// Returns whether the log of server `id` has an attempt of the request at any index.
bool has_request(const ClusterFacts& facts, ServerId id, uint64_t request) {
  const DiskFacts disk = facts.server(id).disk;
  for (LogIndex index = disk.length; request != 0 && index > disk.gone; --index)
    if (facts.entry(id, index).request == request) return true;
  return false;
}

/// Makes a loss of `lost`, by noting what server `id` has in place of its entry.
void note_successor(const ClusterFacts& facts, ServerId id, Milestone& lost, uint64_t count = 1) {
  const EntryDetail entry = lost.as<EntryDetail>();
  lost.detail = LossDetail{
      entry, facts.identity(id, entry.index) != 0,
      entry.name.kind == EntryKind::change && facts.entry(id, entry.index).kind == EntryKind::change, count};
}

}  // namespace

Milestone EntryDetector::milestone_of(Stage stage, const FollowedEntry& entry, ServerId server,
                                      ServerSet servers) {
  return {.stage = stage,
          .server = server,
          .servers = servers,
          .detail = EntryDetail{entry.name, entry.index, entry.is_routine}};
}

void EntryDetector::conclude(const ClusterChange& change, const Epoch& leader, Milestones& found,
                             LogChanges& logs) {
  const FactsStep& step = change.step;
  const ClusterFacts& facts = change.facts();
  const bool is_new_leader = leader_ != leader;
  if (is_new_leader || (step.is_action && !(step.action && step.action->kind == ActionKind::propose)))
    awaits_client_ = true;
  const size_t followed_before = followed_.size();
  observe_futures(change, found);
  const auto observe_log = [&](ServerId id) {
    const ServerFacts* running = change.running(id);
    const ServerFacts server = running != nullptr ? *running : facts.server(id);
    // A log with gaps is compared slot by slot, which is worth it only after a write.
    const bool has_same_write = std::exchange(logs_[id].write, server.write) == server.write;
    if (has_same_write && server.write != 0 && !step.is_action && facts.world()->traits().has_gaps) return;
    observe_losses(change, server, found, logs);
    observe_prefix(change, server, logs);
    observe_additions(change, server, found, logs);
  };
  for (const ServerId id : servers_in(step.touched != 0 ? step.touched & facts.servers() : 0))
    observe_log(id);
  for (const ServerId id : servers_in(step.touched_twins)) observe_log(twin_address(id));
  leader_ = leader;
  for (size_t i = 0; is_new_leader && i < followed_before; ++i) {
    FollowedEntry& entry = followed_[i];
    const ServerSet holders = facts.holders(entry.index, entry.identity);
    entry.is_left_out = !contains(holders, leader.owner);
    if (!entry.is_left_out) entry.is_stuck = false;
    // A leader that has proposed the request again at another index neither keeps nor lacks it.
    if (!entry.is_decided && !entry.is_routine && holders != 0 &&
        !(entry.is_left_out && has_request(facts, leader.owner, entry.name.request)))
      found.push_back(
          milestone_of(contains(holders, leader.owner) ? Stage::entry_kept : Stage::entry_left_out, entry,
                       leader.owner, holders));
  }

  std::vector<FollowedEntry> open;
  for (FollowedEntry& entry : followed_) {
    if (!observe_fate(change, entry, found)) continue;
    if (!entry.is_chosen && !entry.is_stuck && facts.world() != nullptr)
      observe_obstacle(change, entry, found);
    // An entry that is decided everywhere implies that the earlier ones are.
    if (entry.is_decided)
      std::erase_if(open, [](const FollowedEntry& earlier) { return earlier.is_decided && !earlier.mark; });
    open.push_back(std::move(entry));
  }
  followed_ = std::move(open);
}

bool EntryDetector::admits(const ClusterChange& change, const EntryName& name) {
  constexpr TimeUs kPauseUs = 500'000;
  constexpr size_t kMaxAdmitted = 8;
  if (change.facts().world() != nullptr || name.kind == EntryKind::change)
    return name.kind == EntryKind::command || name.kind == EntryKind::change;
  if (std::find(admitted_.begin(), admitted_.end(), name.label) != admitted_.end()) return true;
  if (std::exchange(latest_label_, name.label) == name.label) return false;
  const TimeUs now_us = change.facts().now_us();
  const bool follows_pause = now_us - std::exchange(latest_us_, now_us) >= kPauseUs;
  if (follows_pause || std::exchange(awaits_client_, false)) admitted_.clear();
  if (admitted_.size() == kMaxAdmitted) return false;
  admitted_.push_back(name.label);
  return true;
}

void EntryDetector::observe_futures(const ClusterChange& change, Milestones& found) {
  // By FutureChange::Kind.
  constexpr Stage kStages[] = {Stage::proposed,      Stage::future_overwritten, Stage::future_resolved,
                               Stage::read_answered, Stage::future_cancelled,   Stage::future_retried,
                               Stage::future_lost};
  using Kind = FutureChange::Kind;
  for (const FutureChange& future : change.step.futures) {
    const bool is_followed =
        future.kind == Kind::proposed || change.facts().world() != nullptr
            ? admits(change, future.entry)
            : std::find(admitted_.begin(), admitted_.end(), future.entry.label) != admitted_.end();
    if (is_followed && future.kind == Kind::proposed)
      proposals_[future.entry.identity] = {future.server, leader_};
    if (future.kind >= Kind::resolved && future.kind != Kind::retried)
      proposals_.erase(future.entry.identity);
    // A simulation's reads are told with their results, by the RequestDetector.
    if (future.kind == Kind::read && change.facts().world() != nullptr) continue;
    if (is_followed || future.kind == Kind::cancelled || future.kind == Kind::retried)
      found.push_back({.stage = kStages[static_cast<size_t>(future.kind)],
                       .server = future.server,
                       .epoch = future.ended_by,
                       .detail = FutureDetail{
                           {future.entry, future.index, !is_followed}, future.cause, future.is_premature}});
  }
}

void EntryDetector::observe_losses(const ClusterChange& change, const ServerFacts& server, Milestones& found,
                                   LogChanges& logs) {
  const ClusterFacts& facts = change.facts();
  std::map<LogIndex, HeldEntry>& entries = logs_[server.id].entries;
  Milestone routine{.stage = Stage::entry_overwritten, .server = server.id, .servers = server_bit(server.id)};
  uint64_t routine_count = 0;
  for (auto held = entries.end(); held != entries.begin();) {
    const auto& [index, entry] = *--held;
    const uint64_t now = facts.identity(server.id, index);
    // Where logs have no gaps, an entry that is still there vouches for those before it.
    if (now == entry.identity && change.catalogue.log_order != LogOrder::per_index) break;
    if (now == entry.identity) continue;
    const bool is_hidden =
        now == 0 && (index <= server.disk.gone || (facts.may_lack_entries() && index <= server.disk.length));
    const bool is_lost =
        !is_twin(server.id) && (is_hidden ? is_displaced_at(change.replay, index, entry.identity)
                                          : !is_chosen_at(change.replay, index, entry.identity));
    const auto followed = std::find_if(followed_.begin(), followed_.end(), [&](const FollowedEntry& one) {
      return one.index == held->first && one.identity == held->second.identity;
    });
    if (is_lost && followed != followed_.end() && !followed->is_routine) {
      followed->losers = (followed->losers | server_bit(server.id)) & ~facts.holders(index, entry.identity);
      found.push_back(milestone_of(Stage::entry_overwritten, *followed, server.id, followed->losers));
      note_successor(facts, server.id, found.back());
    } else if (is_lost && facts.world() != nullptr && admits(change, entry.name)) {
      found.push_back(
          milestone_of(Stage::entry_overwritten, {entry.name, index}, server.id, server_bit(server.id)));
      note_successor(facts, server.id, found.back());
    } else if (is_lost && entry.name.kind != EntryKind::no_op) {
      routine.detail = EntryDetail{entry.name, index, true};
      ++routine_count;
    }
    if (!is_hidden) logs.push_back({LogChange::Kind::removed, server.id, facts.event(), index, index});
    held = entries.erase(held);
  }
  if (routine_count == 0) return;
  note_successor(facts, server.id, routine, routine_count);
  found.push_back(routine);
}

void EntryDetector::observe_prefix(const ClusterChange& change, const ServerFacts& server, LogChanges& logs) {
  using Kind = LogChange::Kind;
  const ClusterFacts& facts = change.facts();
  const DiskFacts& disk = server.disk;
  OpenLog& log = logs_[server.id];
  const auto note = [&](Kind kind, LogIndex first, LogIndex last) {
    if (first <= last) logs.push_back({kind, server.id, facts.event(), first, last});
  };
  note(Kind::compacted, log.compacted + 1, disk.gone);
  note(Kind::decided, log.decided + 1, disk.decided);
  note(Kind::removed, disk.length + 1, std::max(log.decided, std::exchange(log.compacted, disk.gone)));
  // Only a disabled rule lets a server replace what it has decided. Its whole log is news then.
  if (facts.world() != nullptr && log.decided > disk.gone && log.decided <= disk.length &&
      facts.identity(server.id, log.decided) != log.last_decided)
    for (LogIndex index = disk.gone + 1; index <= log.decided; ++index)
      logs.push_back(
          {Kind::stored, server.id, facts.event(), index, index, facts.identity(server.id, index)});
}

void EntryDetector::observe_additions(const ClusterChange& change, const ServerFacts& server,
                                      Milestones& found, LogChanges& logs) {
  const ClusterFacts& facts = change.facts();
  OpenLog& log = logs_[server.id];
  LogIndex first = std::max(std::min(log.decided, server.disk.decided), server.disk.gone) + 1;
  if (!log.entries.empty() && change.catalogue.log_order != LogOrder::per_index)
    first = std::max(first, log.entries.rbegin()->first + 1);
  // An entry that a follower gets when it is decided already has no way left to follow.
  const LogIndex first_open =
      !server.facts.leads || contains(change.step.introduced, server.id) ? server.disk.decided + 1 : 0;
  if (facts.world() == nullptr) first = change.first_known(server, std::max(first, first_open));
  for (LogIndex index = first; index <= server.disk.length; ++index) {
    const uint64_t identity = facts.identity(server.id, index);
    if (identity == 0 || log.entries.contains(index)) continue;
    logs.push_back({LogChange::Kind::stored, server.id, facts.event(), index, index, identity});
    if (index < first_open) continue;
    const EntryName& name = (log.entries[index] = {identity, facts.entry(server.id, index)}).name;
    auto followed = std::find_if(followed_.begin(), followed_.end(), [&](const FollowedEntry& one) {
      return one.index == index && one.identity == identity;
    });
    if (is_twin(server.id)) continue;
    if (!server.facts.leads) {
      // A leader that has promised a higher ballot still proposes entries, but does not accept them itself.
      if (followed == followed_.end() && facts.world() != nullptr &&
          change.catalogue.log_order == LogOrder::per_index && proposals_.contains(name.identity) &&
          facts.holders(index, identity) == server_bit(server.id) &&
          !is_displaced_at(change.replay, index, identity))
        followed_.push_back({name, index, identity});
      continue;
    }
    if (followed != followed_.end()) {
      // Its proposer may send it again to a leader that lacks it.
      if (server.facts.leads != leader_ || !std::exchange(followed->is_left_out, false)) continue;
    } else {
      // A leader also gets entries by adopting them.
      if (facts.holders(index, identity) != server_bit(server.id)) continue;
      const bool is_routine = name.kind == EntryKind::client_command;
      if (is_routine ? !std::exchange(awaits_client_, false) : !admits(change, name)) continue;
      followed = followed_.insert(followed, {name, index, identity, is_routine});
    }
    if (followed->is_routine || name.kind == EntryKind::change) continue;
    found.push_back(milestone_of(Stage::appended, *followed, server.id, 0));
    if (const auto proposal = proposals_.find(name.identity);
        proposal != proposals_.end() && proposal->second.leader &&
        supersedes(server.facts.leads, proposal->second.leader))
      found.back().other = proposal->second.server;
  }
  log.decided = server.disk.decided;
  log.last_decided = log.decided != 0 ? facts.identity(server.id, log.decided) : 0;
  log.entries.erase(log.entries.begin(), log.entries.upper_bound(log.decided));
}

bool EntryDetector::observe_fate(const ClusterChange& change, FollowedEntry& entry, Milestones& found) {
  const ClusterFacts& facts = change.facts();
  const std::optional<ChosenEntry> chosen = change.replay.chosen_at(entry.index);
  if (!chosen || (chosen->by == 0 && facts.world() != nullptr)) return true;
  if (is_displaced_at(change.replay, entry.index, entry.identity)) {
    const ServerSet holders = facts.holders(entry.index, entry.identity);
    if (entry.is_routine || entry.losers != 0 || holders == 0) return false;
    // A server that has accepted the other entry may have lost its log since.
    ServerSet witnesses = 0;
    for (const ServerId id : servers_in(chosen->by & facts.servers()))
      if (facts.server(id).disk.length >= entry.index) witnesses |= server_bit(id);
    if (witnesses == 0 && chosen->by != 0) return true;
    found.push_back(milestone_of(Stage::entry_displaced, entry, first_of(witnesses), holders));
    note_successor(facts, first_of(witnesses), found.back());
    return false;
  }
  // A reconfiguration has stages of its own.
  if (entry.name.kind == EntryKind::change) return false;
  if (!std::exchange(entry.is_chosen, true) && !entry.is_routine && chosen->by != 0) {
    found.push_back(milestone_of(Stage::chosen, entry, 0, chosen->by));
    observe_mark(change, first_of(chosen->by), entry, found);
  }

  const ServerSet deciders = change.running_where([&](const ServerFacts& server) {
    const uint64_t identity = facts.identity(server.id, entry.index);
    return server.facts.decided >= entry.index && (identity == entry.identity || identity == 0);
  });
  if (deciders == 0) return true;
  const ServerId first = first_of(deciders);
  if (!std::exchange(entry.is_decided, true)) {
    found.push_back(milestone_of(entry.is_routine ? Stage::client_served : Stage::decided, entry, first, 0));
    found.back().epoch = change.running(first)->facts.promised;
  }
  const ServerSet members =
      change.running(first)->disk.members & change.running_where([](const ServerFacts&) { return true; });
  if (entry.is_routine) return false;
  if (members == 0 || (members & ~deciders) != 0) return true;
  found.push_back(milestone_of(Stage::decided_everywhere, entry, 0, members));
  if (entry.mark) {
    found.push_back(*entry.mark);
    found.back().stage = Stage::shadow_cleaned;
    found.back().servers = members;
  }
  return false;
}

void EntryDetector::observe_mark(const ClusterChange& change, ServerId holder, FollowedEntry& entry,
                                 Milestones& found) {
  constexpr uint32_t kMaxSearched = 64;
  if (!change.has_stage(Stage::mark_replicated)) return;
  const auto count = static_cast<uint32_t>(std::min<LogIndex>(entry.index, kMaxSearched));
  const Observation seen = change.facts().observe({entry.index + 1 - count, count});
  const std::vector<LogCell>& cells = server_of(seen, holder)->cells;
  if (cells.empty() || cells.back().index != entry.index || !cells.back().shadow) return;
  const LowWaterMark mark{cells.back().shadow.proposer, cells.back().shadow.incarnation,
                          cells.back().low_water_mark};
  LowWaterMark& told = marks_[mark.proposer];
  if (told.incarnation != mark.incarnation) told = {};
  const auto is_released = [&](const LogCell& cell) {
    return !cell.cleaned_up && cell.shadow.proposer == mark.proposer &&
           cell.shadow.incarnation == mark.incarnation && cell.shadow.counter >= told.counter &&
           cell.shadow.counter < mark.counter;
  };
  if (std::none_of(cells.begin(), cells.end(), is_released)) return;
  told = mark;
  entry.mark = milestone_of(Stage::mark_replicated, entry, 0, 0);
  entry.mark->other = mark.proposer;
  entry.mark->detail = MarkDetail{{entry.name, entry.index}, mark.counter};
  found.push_back(*entry.mark);
}

void EntryDetector::observe_obstacle(const ClusterChange& change, FollowedEntry& entry, Milestones& found) {
  const ClusterFacts& facts = change.facts();
  const World& world = *facts.world();
  const ServerSet holders = facts.holders(entry.index, entry.identity);
  const World::Host* leader = nullptr;
  for (const ServerId id : servers_in(holders))
    if (const World::Host* host = world.host(id);
        host->status == ServerStatus::up && host->facts.leads &&
        (leader == nullptr || supersedes(host->facts.leads, leader->facts.leads)))
      leader = host;
  if (leader == nullptr || change.is_busy(server_bit(leader->id), 0)) return;
  ServerSet able = 0;
  for (const ServerId id : servers_in(facts.servers())) {
    const World::Host& host = *world.host(id);
    const bool may_get_it = host.status == ServerStatus::up &&
                            (&host == leader || link_works(world, leader->id, id)) &&
                            !supersedes(host.facts.promised, leader->facts.leads);
    if ((contains(holders, id) || may_get_it) && host.disk.state() != DiskState::full) able |= server_bit(id);
  }
  if (facts.quorum_among(leader->id, QuorumUse::accepting, able) != 0) return;
  entry.is_stuck = true;
  found.push_back(milestone_of(Stage::entry_stuck, entry, leader->id, holders));
  found.back().epoch = leader->facts.leads;
}

}  // namespace paxoscope
