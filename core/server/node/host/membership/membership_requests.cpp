#include "node/host/membership/membership_requests.h"

#include <algorithm>
#include <string>

#include "base/assert.h"
#include "base/text.h"
#include "node/host/common/deadline.h"
#include "node/host/state/roster_version.h"
#include "node/host/storage/snapshot_messages.h"

namespace paxoscope::native {

namespace {

std::string list_of_ids(ServerSet servers) {
  std::string text;
  for (const ServerId id : servers_in(servers)) text += concat(text.empty() ? "" : " ", id);
  return text;
}

std::string entry_for(const MembershipPlan& plan) {
  if (const Wish* wish = std::get_if<Wish>(&plan.change)) return encode_entry(kWish, *wish);
  return encode_entry(kLearnerChange, std::get<LearnerChange>(plan.change));
}

}  // namespace

void MembershipRequests::start(const MembershipPlan& plan, std::optional<uint64_t> roster_version,
                               NodeCore::Done done) {
  const uint64_t id = next_id_++;
  Request added{.state = State::probing,
                .plan = plan,
                .roster_version = roster_version,
                .done = std::move(done),
                .answered = server_bit(roster_.self()),
                .heard = 0,
                .silent_joiners = 0,
                .probe_number = draw_probe_number(runtime_),
                .wanted_before = roster_.wanted(),
                .learners_before = roster_.learners(),
                .began_ms = runtime_.now_ms(),
                .timeout_ms = kNoDeadline,
                .wake_ms = kImmediately};
  Request& request = requests_.emplace(id, std::move(added)).first->second;
  if (plan.joiners == 0 && has_majority(request)) catch_up(id, request);
}

void MembershipRequests::probe_answered(ServerId from, uint64_t number) {
  for (auto& [id, request] : requests_)
    if (request.state == State::probing && number == request.probe_number)
      request.answered |= server_bit(from);
}

void MembershipRequests::heard_from(ServerId from) {
  for (auto& [id, request] : requests_) request.heard |= server_bit(from);
}

void MembershipRequests::advance(const CurrentMembership& current, int64_t now_ms) {
  members_ = current.members;
  for (auto& [id, request] : requests_) {
    if (request.state == State::probing) advance_probe(id, request, now_ms);
    if (request.state == State::completing) advance_completion(request, current, now_ms);
  }
  forget_ended();
}

void MembershipRequests::advance_probe(uint64_t id, Request& request, int64_t now_ms) {
  if (now_ms >= request.began_ms + kJoinerWaitMs) skip_silent_joiners(request);
  if (is_superseded(request)) {
    paths_.count(HostPath::probe_superseded);
    return end(request, {Ending::Kind::never, kRosterChanged});
  }
  const bool awaits_joiner = awaited_joiners(request) != 0;
  request.timeout_ms = request.began_ms + (awaits_joiner ? kJoinerWaitMs : timeouts_.probe_ms);
  if (!awaits_joiner && has_majority(request)) {
    paths_.count(HostPath::probe_found_majority);
    catch_up(id, request);
  } else if (now_ms >= request.timeout_ms) {
    paths_.count(HostPath::probe_found_no_majority);
    const Wish* wish = std::get_if<Wish>(&request.plan.change);
    const bool is_transfer = wish != nullptr && wish->leader != 0;
    end(request,
        {Ending::Kind::never,
         is_transfer ? concat("server ", wish->leader, " is unreachable; start it, or choose another leader")
                     : quorum_of(request).refusal()});
  } else if (now_ms >= request.wake_ms) {
    const ServerSet silent = (request.plan.voters_to_probe | request.plan.joiners) & ~request.answered;
    for (const ServerId peer : servers_in(silent)) send_probe_(peer, request.probe_number);
    request.wake_ms = now_ms + QuorumProbe::kResendMs;
  }
}

QuorumProbe MembershipRequests::quorum_of(const Request& request) const {
  QuorumProbe probe(request.plan.voters_to_probe, roster_.self());
  for (const ServerId id : servers_in(request.answered)) probe.record_answer(id);
  return probe;
}

bool MembershipRequests::has_majority(const Request& request) const {
  return request.plan.voters_to_probe == 0 || quorum_of(request).has_majority();
}

ServerSet MembershipRequests::awaited_joiners(const Request& request) {
  return request.plan.joiners & ~request.answered & ~request.heard & ~request.silent_joiners;
}

/// The change goes ahead without their votes. Their joins stay in the log, and finish once they answer.
void MembershipRequests::skip_silent_joiners(Request& request) {
  const ServerSet silent = awaited_joiners(request);
  if (silent == 0) return;
  paths_.count(HostPath::joiner_silent);
  request.silent_joiners = silent;
  request.plan.voters_to_probe &= ~silent;
}

/// If this server lags, a joiner that it leaves out of the majority may have become a voter.
bool MembershipRequests::is_superseded(const Request& request) const {
  return request.wanted_before != roster_.wanted() || request.learners_before != roster_.learners() ||
         (request.silent_joiners & members_) != 0;
}

/// A change of the voters names all members, so it would undo a join that this server has missed. The
/// roster's version does not always prevent that: a log may hold unconditional joins of earlier releases.
void MembershipRequests::catch_up(uint64_t id, Request& request) {
  PAXO_ASSERT(request.state == State::probing);
  request.state = State::catching_up;
  request.timeout_ms = request.wake_ms = kNoDeadline;
  const Wish* wish = std::get_if<Wish>(&request.plan.change);
  if (wish == nullptr || wish->leader != 0) return replicate(id, request);
  catch_up_([this, id](Ending ending) { caught_up(id, std::move(ending)); });
}

void MembershipRequests::caught_up(uint64_t id, Ending ending) {
  Request& request = requests_.at(id);
  if (ending.kind == Ending::Kind::done && !is_superseded(request)) return replicate(id, request);
  if (ending.kind == Ending::Kind::done) ending = {Ending::Kind::never, kRosterChanged};
  if (ending.kind == Ending::Kind::unknown) ending.kind = Ending::Kind::never;  // Nothing was proposed.
  end(request, std::move(ending));
  forget_ended();
}

void MembershipRequests::replicate(uint64_t id, Request& request) {
  PAXO_ASSERT(request.state == State::catching_up);
  request.state = State::replicating;
  const std::string entry = entry_for(request.plan);
  propose_(request.roster_version ? make_conditional(entry, *request.roster_version) : entry,
           [this, id](Ending ending) { entry_ended(id, std::move(ending)); });
}

void MembershipRequests::entry_ended(uint64_t id, Ending ending) {
  Request& request = requests_.at(id);
  PAXO_ASSERT(request.state == State::replicating);
  // The reply is empty unless the entry was skipped.
  if (ending.kind == Ending::Kind::done && !ending.text.empty()) ending.kind = Ending::Kind::never;
  if (ending.kind != Ending::Kind::done) {
    end(request, std::move(ending));
    return forget_ended();
  }
  request.state = State::completing;
  request.timeout_ms = runtime_.now_ms() + timeouts_.completion_ms;
  request.wake_ms = kImmediately;
}

void MembershipRequests::advance_completion(Request& request, const CurrentMembership& current,
                                            int64_t now_ms) {
  request.wake_ms = kNoDeadline;
  if (is_complete(request, current)) return end(request, {Ending::Kind::done, list_of_ids(current.members)});
  if (now_ms < request.timeout_ms) return;
  paths_.count(HostPath::membership_timed_out);
  end(request, {Ending::Kind::unknown,
                "the change has not completed yet; the current members are " + list_of_ids(current.members)});
}

bool MembershipRequests::is_complete(const Request& request, const CurrentMembership& current) const {
  if (current.changing) return false;
  if (const Wish* wish = std::get_if<Wish>(&request.plan.change)) {
    if (wish->leader != 0) return current.leader == wish->leader;
    // The request does not wait for joiners, which it has only left alone. Nor does it wait for the other
    // servers that a later entry has added or removed, because the leader may make both changes in one step.
    const ServerSet own_changes = request.wanted_before ^ wish->members;
    const ServerSet ignored = request.plan.joiners | ((roster_.wanted() ^ wish->members) & ~own_changes);
    return ((current.members ^ (wish->members & ~roster_.learners())) & ~ignored) == 0;
  }
  const auto& change = std::get<LearnerChange>(request.plan.change);
  if (change.promote) return contains(current.members, change.server);
  // The leader stops replicating to a removed learner, so the learner never sees the new configuration.
  return change.server == roster_.self() || !contains(current.members | current.learners, change.server);
}

void MembershipRequests::confirm_own_removal() {
  for (auto& [id, request] : requests_) {
    const Wish* wish = std::get_if<Wish>(&request.plan.change);
    if (request.state == State::completing && wish != nullptr && wish->leader == 0 &&
        !contains(wish->members, roster_.self()))
      end(request,
          {Ending::Kind::done, list_of_ids(wish->members & ~roster_.learners() & ~request.plan.joiners)});
  }
}

void MembershipRequests::shut_down() {
  for (auto& [id, request] : requests_) {
    if (request.state == State::probing) end(request, {Ending::Kind::never, kShuttingDown});
    if (request.state == State::completing) end(request, {Ending::Kind::unknown, kShuttingDown});
  }
  forget_ended();
}

int64_t MembershipRequests::deadline_ms() const {
  int64_t deadline = kNoDeadline;
  for (const auto& [id, request] : requests_)
    deadline = std::min({deadline, request.timeout_ms, request.wake_ms});
  return deadline;
}

void MembershipRequests::end(Request& request, Ending ending) {
  PAXO_ASSERT(request.state != State::ended);
  request.state = State::ended;
  replies_.push(std::move(request.done), std::move(ending));
}

void MembershipRequests::forget_ended() {
  std::erase_if(requests_, [](const auto& entry) { return entry.second.state == State::ended; });
}

}  // namespace paxoscope::native
