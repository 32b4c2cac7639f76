#include "analysis/causes/leader_history.h"

#include <algorithm>

namespace paxoscope {
namespace {

/// Returns whether the span only resumes an epoch that a later one has replaced, as a restarted primary may.
bool resumes_replaced_epoch(const Timeline& timeline, const LeaderSpan& span, const LeaderChange& latest) {
  return span.epoch < latest.epoch &&
         std::any_of(timeline.leaders.data(), &span, [&](const LeaderSpan& earlier) {
           return earlier.has_followers && earlier.epoch == span.epoch;
         });
}

/// Returns the span of the first election after `after`, which may be null. Spans are in the order of their
/// campaigns, which may differ from that of their elections.
const LeaderSpan* next_election(const Timeline& timeline, const LeaderChange* after) {
  const LeaderSpan* next = nullptr;
  for (const LeaderSpan& span : timeline.leaders)
    if (span.has_followers && (after == nullptr || span.elected_event > after->elected_event) &&
        (next == nullptr || span.elected_event < next->elected_event) &&
        (after == nullptr || !resumes_replaced_epoch(timeline, span, *after)))
      next = &span;
  return next;
}

const LeaderSpan& span_of(const Timeline& timeline, const LeaderChange& change) {
  return *std::find_if(timeline.leaders.begin(), timeline.leaders.end(), [&](const LeaderSpan& span) {
    return span.has_followers && span.elected_event == change.elected_event && span.server == change.leader;
  });
}

/// Returns the event at which the membership changed under `previous`, if that ended its leadership; or else
/// 0.
uint64_t reconfiguration_event(const Timeline& timeline, const LeaderChange& change,
                               const LeaderSpan& previous) {
  const auto removes_leader = [&](const LaneChange& lane) {
    return lane.server == previous.server && lane.kind == LaneKind::membership &&
           lane.membership == Membership::retired && lane.from_us >= previous.from_us &&
           lane.from_us <= change.elected_us;
  };
  if (change.epoch.configuration <= previous.epoch.configuration &&
      std::none_of(timeline.changes.begin(), timeline.changes.end(), removes_leader))
    return 0;
  for (const MarkRecord& mark : timeline.marks)
    if ((mark.kind == MarkKind::stop_sign || mark.kind == MarkKind::configuration) &&
        mark.event > previous.elected_event && mark.event <= change.elected_event)
      return mark.event;
  return change.elected_event;
}

/// Returns whether a message that a server sent after joining the epoch had reached the leader by its
/// election.
bool has_told_leader(const Timeline& timeline, const EpochChange& joined, const LeaderChange& change) {
  auto message =
      std::partition_point(timeline.arrows.begin(), timeline.arrows.end(),
                           [&](const ArrowRecord& one) { return one.sent_event < joined.from_event; });
  for (; message != timeline.arrows.end() && message->sent_event < change.elected_event; ++message)
    if (message->from == joined.server && message->to == change.leader &&
        message->family != MessageFamily::heartbeat && message->fate == MessageFate::delivered &&
        message->end_event <= change.elected_event)
      return true;
  return false;
}

/// Returns for how long before `event` no leader could decide. `leader` is the last one that was elected, and
/// `fault` the event at which it lost its quorum, or 0.
TimeUs gap_before_us(const Timeline& timeline, const LeaderSpan& leader, uint64_t fault, uint64_t event) {
  const TimeUs until_us = timeline.event_times_us[event];
  TimeUs from_us = leader.to_us >= 0 ? std::min(leader.to_us, until_us) : until_us;
  if (fault != 0) from_us = std::min(from_us, timeline.event_times_us[fault]);
  // Replies that were in flight, or a link that healed, may have let the leader decide after all.
  for (const MarkRecord& mark : timeline.marks)
    if (mark.kind == MarkKind::decided && mark.event < event) from_us = std::max(from_us, mark.time_us);
  return until_us - from_us;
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
void find_recorded_cause(const Timeline& timeline, LeaderChange& change, const LeaderSpan& previous) {
  change.cause = LeaderChange::Cause::leader_stopped;
  change.cause_event = 0;
  for (const DownSpan& down : timeline.downs)
    if (down.server == previous.server && down.from_event > previous.elected_event &&
        down.from_event < change.elected_event &&
        (previous.to_us < 0 || down.from_event <= previous.to_event))
      change.cause_event = down.from_event;
  if (change.cause_event != 0) return;
  change.cause = LeaderChange::Cause::messages_lost;
  auto message =
      std::partition_point(timeline.arrows.begin(), timeline.arrows.end(),
                           [&](const ArrowRecord& one) { return one.sent_event < change.elected_event; });
  while (message != timeline.arrows.begin() && (--message)->sent_event > previous.elected_event) {
    if (message->from != previous.server || message->to != change.leader) continue;
    if (message->fate == MessageFate::delivered) break;
    if (message->fate == MessageFate::lost) change.cause_event = message->sent_event;
  }
  if (change.cause_event != 0) return;
  change.cause = LeaderChange::Cause::unknown;
  change.cause_event = first_cause_of(timeline, change.elected_event);
}

}  // namespace

const std::vector<LeaderChange>& LeaderHistory::changes() {
  const Timeline& timeline = run_.timeline();
  // A live recording learns only after a while that messages were lost.
  for (size_t i = 1; !faults_ && i < changes_.size(); ++i)
    if (changes_[i].cause == LeaderChange::Cause::unknown)
      find_recorded_cause(timeline, changes_[i], span_of(timeline, changes_[i - 1]));
  while (const LeaderSpan* span = next_election(timeline, changes_.empty() ? nullptr : &changes_.back())) {
    LeaderChange change{.epoch = span->epoch,
                        .leader = span->server,
                        .elected_event = span->elected_event,
                        .elected_us = timeline.event_times_us[span->elected_event],
                        .cause = LeaderChange::Cause::start,
                        .supporters = server_bit(span->server)};
    for (const EpochChange& lane : timeline.lanes)
      if (lane.epoch == change.epoch && has_told_leader(timeline, lane, change))
        change.supporters |= server_bit(lane.server);
    if (!changes_.empty()) {
      const LeaderSpan& previous = span_of(timeline, changes_.back());
      change.previous = previous.server;
      find_cause(change, previous);
      const bool lost_quorum = change.cause == LeaderChange::Cause::leader_stopped ||
                               change.cause == LeaderChange::Cause::leader_cut_off;
      change.gap_us =
          gap_before_us(timeline, previous, lost_quorum ? change.cause_event : 0, change.elected_event);
    }
    changes_.push_back(change);
  }
  return changes_;
}

void LeaderHistory::find_cause(LeaderChange& change, const LeaderSpan& previous) {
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
  const uint64_t ended =
      previous.to_us >= 0 && previous.to_event <= change.elected_event ? previous.to_event : began;
  const auto is_running = [&](const Connectivity& network) { return network.is_running(previous.server); };
  const auto has_quorum = [&](const Connectivity& network) {
    return network.reaches_quorum(previous.server);
  };
  const uint64_t fault = faults().lasting_break(has_quorum, std::min(began, ended));
  if (fault > previous.elected_event) {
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
      return !network.is_running(message->from) || contains(network.heard_by(message->from), previous.server);
    };
    if (blame(Cause::rejoined, faults().last_break(hears_leader, previous.elected_event, ended))) return;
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

bool LeaderHistory::blame_failed_election(LeaderChange& change, const LeaderSpan& previous) {
  const Timeline& timeline = run_.timeline();
  for (const LeaderSpan& campaign : timeline.leaders) {
    if (campaign.from_event >= change.elected_event) break;
    if (campaign.has_followers || campaign.from_event < previous.from_event ||
        !supersedes(campaign.epoch, previous.epoch))
      continue;
    if (blame_removal(change, campaign.server, campaign.from_event)) return true;
    const uint64_t timeout = first_cause_of(timeline, campaign.from_event);
    change.timeout = faults().explain_timeout(timeout);
    if (!change.timeout) continue;
    change.cause = LeaderChange::Cause::failed_election;
    change.cause_event = change.timeout->fault_event != 0 ? change.timeout->fault_event : timeout;
    change.disturber = campaign.server;
    change.failed_epoch = campaign.epoch;
    return true;
  }
  return false;
}

TimeUs LeaderHistory::open_gap_us(const LeaderChange& last, uint64_t event) {
  const Timeline& timeline = run_.timeline();
  const uint64_t fault =
      !faults_ ? 0
               : faults_->lasting_break(
                     [&](const Connectivity& network) { return network.reaches_quorum(last.leader); }, event);
  return gap_before_us(timeline, span_of(timeline, last), fault > last.elected_event ? fault : 0, event);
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
