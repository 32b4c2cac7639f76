#include "node/host/membership_requests.h"

#include <algorithm>
#include <string>

#include "base/assert.h"
#include "base/text.h"
#include "node/host/deadline.h"
#include "node/host/roster_version.h"
#include "node/host/snapshot_messages.h"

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
                .change = plan.change,
                .entry = make_conditional(entry_for(plan), roster_version),
                .done = std::move(done),
                .probe = QuorumProbe(plan.voters_to_probe, roster_.self()),
                .probe_number = draw_probe_number(runtime_),
                .wanted_before = roster_.wanted(),
                .learners_before = roster_.learners(),
                .timeout_ms = runtime_.now_ms() + timeouts_.probe_ms,
                .wake_ms = kImmediately};
  Request& request = requests_.emplace(id, std::move(added)).first->second;
  if (plan.voters_to_probe == 0 || request.probe.has_majority()) catch_up(id, request);
}

void MembershipRequests::probe_answered(ServerId from, std::optional<uint64_t> number) {
  for (auto& [id, request] : requests_)
    if (request.state == State::probing && number.value_or(request.probe_number) == request.probe_number)
      request.probe.record_answer(from);
}

void MembershipRequests::advance(const CurrentMembership& current, int64_t now_ms) {
  for (auto& [id, request] : requests_) {
    if (request.state == State::probing) advance_probe(id, request, now_ms);
    if (request.state == State::completing) advance_completion(request, current, now_ms);
  }
  forget_ended();
}

void MembershipRequests::advance_probe(uint64_t id, Request& request, int64_t now_ms) {
  if (is_superseded(request)) {
    paths_.count(HostPath::probe_superseded);
    end(request, {Ending::Kind::never, kRosterChanged});
  } else if (request.probe.has_majority()) {
    paths_.count(HostPath::probe_found_majority);
    catch_up(id, request);
  } else if (now_ms >= request.timeout_ms) {
    paths_.count(HostPath::probe_found_no_majority);
    end(request, {Ending::Kind::never, request.probe.refusal()});
  } else if (now_ms >= request.wake_ms) {
    for (const ServerId peer : servers_in(request.probe.silent())) send_probe_(peer, request.probe_number);
    request.wake_ms = now_ms + QuorumProbe::kResendMs;
  }
}

bool MembershipRequests::is_superseded(const Request& request) const {
  return request.wanted_before != roster_.wanted() || request.learners_before != roster_.learners();
}

/// A change of the voters names all members, so it would undo a join that this server has missed. The
/// roster's version does not always prevent that: no entry is conditional until its proposer has met every
/// member.
void MembershipRequests::catch_up(uint64_t id, Request& request) {
  PAXO_ASSERT(request.state == State::probing);
  request.state = State::catching_up;
  request.timeout_ms = request.wake_ms = kNoDeadline;
  const Wish* wish = std::get_if<Wish>(&request.change);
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
  propose_(std::move(request.entry), [this, id](Ending ending) { entry_ended(id, std::move(ending)); });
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
  if (const Wish* wish = std::get_if<Wish>(&request.change))
    return wish->leader != 0 ? current.leader == wish->leader
                             : current.members == (wish->members & ~roster_.learners());
  const auto& change = std::get<LearnerChange>(request.change);
  if (change.promote) return contains(current.members, change.server);
  // The leader stops replicating to a removed learner, so the learner never sees the new configuration.
  return change.server == roster_.self() || !contains(current.members | current.learners, change.server);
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
