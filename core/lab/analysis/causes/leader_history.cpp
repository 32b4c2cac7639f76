#include "analysis/causes/leader_history.h"

#include <algorithm>
#include <utility>

namespace paxoscope {
namespace {

/// Returns the event at which the membership changed under `previous`, if that ended its leadership; or else
/// 0.
uint64_t reconfiguration_event(const Timeline& timeline, const LeaderChange& change,
                               const LeaderTenure& previous) {
  const auto removes_leader = [&](const LaneChange& lane) {
    return lane.server == previous.leader && lane.kind == LaneKind::membership &&
           lane.membership == Membership::retired && lane.from_us >= previous.began.time_us &&
           lane.from_us <= change.elected_us;
  };
  if (change.epoch.configuration <= previous.epoch.configuration &&
      std::none_of(timeline.changes.begin(), timeline.changes.end(), removes_leader))
    return 0;
  for (const MarkRecord& mark : timeline.marks)
    if ((mark.kind == MarkKind::stop_sign || mark.kind == MarkKind::configuration) &&
        mark.event > previous.began.event && mark.event <= change.elected_event)
      return mark.event;
  return change.elected_event;
}

/// Returns the last index at which two logs hold the same entry. Compacted entries are decided, so they
/// match.
LogIndex last_shared_index(const ClusterFacts& before, ServerId one, const ClusterFacts& after,
                           ServerId other) {
  const DiskFacts first = before.server(one).disk, second = after.server(other).disk;
  const LogIndex gone = std::max(first.gone, second.gone), decided = std::min(first.decided, second.decided);
  LogIndex index = std::min(first.length, second.length);
  for (; index > gone; --index) {
    const uint64_t identity = before.identity(one, index), later = after.identity(other, index);
    if (identity != 0 && later != 0 ? identity == later : index <= decided) break;
    if (identity == 0 && later == 0 && after.may_lack_entries()) return std::max(gone, decided);
  }
  return index;
}

/// A recording shows only that the previous leader stopped, or that its messages were lost.
void find_recorded_cause(const Timeline& timeline, LeaderChange& change, const LeaderTenure& previous) {
  change.cause = LeaderChange::Cause::leader_stopped;
  change.cause_event = 0;
  for (const DownSpan& down : timeline.downs)
    if (down.server == previous.leader && down.from_event > previous.began.event &&
        down.from_event < change.elected_event &&
        (previous.ended_event == 0 || down.from_event <= previous.ended_event))
      change.cause_event = down.from_event;
  if (change.cause_event != 0) return;
  change.cause = LeaderChange::Cause::messages_lost;
  auto message =
      std::partition_point(timeline.arrows.begin(), timeline.arrows.end(),
                           [&](const ArrowRecord& one) { return one.sent_event < change.elected_event; });
  while (message != timeline.arrows.begin() && (--message)->sent_event > previous.began.event) {
    if (message->from != previous.leader || message->to != change.leader) continue;
    if (message->fate == MessageFate::delivered) break;
    if (message->fate == MessageFate::lost) change.cause_event = message->sent_event;
  }
  if (change.cause_event != 0) return;
  change.cause = LeaderChange::Cause::unknown;
  change.cause_event = first_cause_of(timeline, change.elected_event);
}

}  // namespace

const Account& LeaderHistory::account() {
  if (!account_) account_.emplace(run_);
  if (account_->follow_inputs()) forget();
  account_->catch_up();
  return *account_;
}

void LeaderHistory::forget() {
  if (run_.simulation() != nullptr) faults_.emplace(*run_.simulation());
  changes_.clear();
  predecessors_.clear();
  adopted_logs_.clear();
  latest_ = taken_ = 0;
}

const std::vector<LeaderChange>& LeaderHistory::changes() {
  const std::span<const LeaderTenure> takeovers = account().takeovers();
  // A live recording learns only after a while that messages were lost.
  for (size_t i = 1; !faults_ && i < changes_.size(); ++i)
    if (changes_[i].cause == LeaderChange::Cause::unknown)
      find_recorded_cause(run_.timeline(), changes_[i], takeovers[predecessors_[i]]);
  for (; taken_ < takeovers.size(); ++taken_) {
    const LeaderTenure &takeover = takeovers[taken_], &previous = takeovers[latest_];
    if (takeover.resumes) {
      if (takeover.epoch == previous.epoch) latest_ = taken_;
      continue;
    }
    LeaderChange change{.epoch = takeover.epoch,
                        .leader = takeover.leader,
                        .elected_event = takeover.began.event,
                        .elected_us = takeover.began.time_us,
                        .cause = LeaderChange::Cause::start,
                        .supporters = takeover.supporters};
    if (!changes_.empty()) {
      change.previous = previous.leader;
      find_cause(change, previous);
    }
    if (const DecidingSpan& before =
            account_->availability().spans_until(std::max<TimeUs>(change.elected_us - 1, 0)).back();
        before.is_gap())
      change.gap_us = change.elected_us - before.from_us;
    changes_.push_back(change);
    predecessors_.push_back(std::exchange(latest_, taken_));
  }
  return changes_;
}

void LeaderHistory::find_cause(LeaderChange& change, const LeaderTenure& previous) {
  using Cause = LeaderChange::Cause;
  const Timeline& timeline = run_.timeline();
  const auto blame = [&](Cause cause, uint64_t event) {
    if (event == 0) return false;
    change.cause = cause;
    change.cause_event = event;
    return true;
  };
  if (blame(Cause::reconfiguration, reconfiguration_event(timeline, change, previous))) return;
  if (!faults_) return find_recorded_cause(timeline, change, previous);

  // The election may have begun, and the previous leadership may have ended, for different reasons.
  const uint64_t began = first_cause_of(timeline, change.elected_event);
  const uint64_t ended = previous.ended_event != 0 && previous.ended_event <= change.elected_event
                             ? previous.ended_event
                             : began;
  const auto is_running = [&](const Connectivity& network) { return network.is_running(previous.leader); };
  const auto has_quorum = [&](const Connectivity& network) {
    return network.reaches_quorum(previous.leader);
  };
  const uint64_t fault = faults().lasting_break(has_quorum, std::min(began, ended));
  if (fault > previous.began.event) {
    blame(faults().lasting_break(is_running, fault) == fault ? Cause::leader_stopped : Cause::leader_cut_off,
          fault);
    return;
  }
  if (const EventKind kind = timeline.origins[began].kind;
      kind == EventKind::action || kind == EventKind::script)
    if (blame(Cause::action, began)) return;
  for (const uint64_t event : {first_cause_of(timeline, ended), began}) {
    change.timeout = faults().explain_timeout(event);
    if (change.timeout &&
        blame(Cause::missed_message, change.timeout->fault_event != 0 ? change.timeout->fault_event : event))
      return;
  }
  if (blame_removal(change, timeline.origins[first_cause_of(timeline, ended)].server, ended)) return;
  // A leader usually steps down because of a message from the server that disturbs it.
  if (const ArrowRecord* message = timeline.arrow(timeline.origins[ended].message_id)) {
    change.disturber = message->from;
    const auto hears_leader = [&](const Connectivity& network) {
      return !network.is_running(message->from) || contains(network.heard_by(message->from), previous.leader);
    };
    if (blame(Cause::rejoined, faults().last_break(hears_leader, previous.began.event, ended))) return;
  }
  if (blame_failed_election(change, previous)) return;
  change.cause = Cause::unknown;
  change.cause_event = began;
}

bool LeaderHistory::blame_removal(LeaderChange& change, ServerId server, uint64_t event) {
  const RunState before = run_.simulation()->state_at(std::max<uint64_t>(event, 1) - 1);
  const Quorum quorum = Connectivity(before.world).quorum_for(change.previous);
  if (quorum.members == 0 || server == 0 || contains(quorum.members | quorum.outgoing, server)) return false;
  const std::vector<MarkRecord>& marks = run_.timeline().marks;
  const auto mark = std::find_if(marks.rbegin(), marks.rend(), [&](const MarkRecord& one) {
    return one.kind == MarkKind::configuration && one.event < event;
  });
  if (mark == marks.rend()) return false;
  change.cause = LeaderChange::Cause::removed_server;
  change.cause_event = mark->event;
  change.disturber = server;
  return true;
}

bool LeaderHistory::blame_failed_election(LeaderChange& change, const LeaderTenure& previous) {
  const Timeline& timeline = run_.timeline();
  const Milestones& all = account_->milestones();
  auto campaign = std::find_if(all.begin(), all.end(),
                               [&](const Milestone& one) { return one.event > previous.began.event; });
  for (; campaign != all.end() && campaign->event < change.elected_event; ++campaign) {
    if ((campaign->stage != Stage::campaign && campaign->stage != Stage::rival_campaigns) ||
        campaign->epoch == change.epoch || !supersedes(campaign->epoch, previous.epoch))
      continue;
    if (blame_removal(change, campaign->server, campaign->event)) return true;
    const uint64_t timeout = first_cause_of(timeline, campaign->event);
    change.timeout = faults().explain_timeout(timeout);
    if (!change.timeout) continue;
    change.cause = LeaderChange::Cause::failed_election;
    change.cause_event = change.timeout->fault_event != 0 ? change.timeout->fault_event : timeout;
    change.disturber = campaign->server;
    change.failed_epoch = campaign->epoch;
    return true;
  }
  return false;
}

const AdoptedLog& LeaderHistory::adopted_log(size_t position) {
  const auto [known, is_new] = adopted_logs_.try_emplace(position);
  AdoptedLog& adopted = known->second;
  const LeaderChange& change = changes_[position];
  if (!is_new) return adopted;
  const uint64_t before_event = std::max<uint64_t>(change.elected_event, 1) - 1;
  const uint64_t began = std::min(first_cause_of(run_.timeline(), change.elected_event), before_event);
  const std::unique_ptr<ClusterFacts> campaign = run_.facts_at(began), before = run_.facts_at(before_event),
                                      after = run_.facts_at(change.elected_event);
  if (!contains(campaign->servers(), change.leader)) return adopted;
  adopted.length = adopted.own_length = campaign->server(change.leader).disk.length;
  const LogIndex kept = last_shared_index(*campaign, change.leader, *after, change.leader);
  LogIndex best = kept == adopted.own_length ? kept + 1 : kept;
  for (const ServerId id : servers_in(change.supporters & before->servers() & ~server_bit(change.leader))) {
    const LogIndex shared = last_shared_index(*before, id, *after, change.leader);
    // A log that replaces the leader's own may be shorter, but then it has been adopted whole.
    if (shared < best || (shared == kept && shared < before->server(id).disk.length)) continue;
    adopted.donors = (shared > best ? 0 : adopted.donors) | server_bit(id);
    adopted.length = best = shared;
  }
  return adopted;
}

std::optional<std::vector<FutureRecord>> futures_open_at(const LeaderChange& change, const World& world) {
  const FutureTable& table = world.futures();
  const TimeUs from_us = change.elected_us - change.gap_us;
  if (table.first() > 1 && table.at(table.first()).made_us >= from_us) return std::nullopt;
  std::vector<FutureRecord> open;
  for (uint64_t number = table.first(); number <= table.made(); ++number) {
    const FutureRecord& future = table.at(number);
    const bool is_settled_before = future.settled_event != 0 && future.settled_event < change.elected_event &&
                                   future.settled_us <= from_us;
    if (future.made_event <= change.elected_event && !is_settled_before) open.push_back(future);
  }
  return open;
}

}  // namespace paxoscope
