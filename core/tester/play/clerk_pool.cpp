#include "play/clerk_pool.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/hash.h"
#include "base/rng.h"

namespace paxoscope::testing {
namespace {

/// Solutions take IDs from the clock, so two Clerks never start in the same millisecond.
constexpr TimeUs kInvocationGapUs = 1'100;
/// A call on a broken link fails within this time, as in the course.
constexpr TimeUs kMaxCallFailureUs = 100'000;

}  // namespace

ClerkPool::ClerkPool(const TestCase& test_case, Cluster& cluster, Transcript& transcript,
                     const ClusterStatus& status, const TimeUs& now_us, Planner after)
    : case_(test_case),
      cluster_(cluster),
      transcript_(transcript),
      status_(status),
      now_us_(now_us),
      after_(std::move(after)),
      max_latency_us_(test_case.max_latency_us),
      state_bytes_(test_case.servers) {}

void ClerkPool::observe(EventIndex index) {
  const Event& event = transcript_.events[index];
  const auto position = static_cast<size_t>(event.index);
  switch (event.type) {
    case EventType::operation_returned:
      transcript_.clerk_operations[position].returned = index;
      open_operations_.erase(position);
      return finish(transcript_.clerk_operations[position]);
    case EventType::call_sent:
      transcript_.clerk_calls[position].sent = index;
      open_calls_.insert(position);
      return route(position, false);
    case EventType::call_answered:
      transcript_.clerk_calls[position].answered = index;
      if (open_calls_.contains(position)) route(position, true);
      return;
    case EventType::crashed:
      return fail_calls_at(event.server);
    case EventType::sizes:
      state_bytes_[event.server - 1] = event.index;
      return;
    default:
      return;
  }
}

void ClerkPool::enqueue(uint32_t clerk, ClerkAction action, std::string key, bool repeats) {
  if (action == ClerkAction::append && transcript_.front_end.clerks == ClerkInterface::versions)
    action = ClerkAction::put;
  std::deque<Planned>& planned = clerks_[clerk].planned;
  planned.push_back({action, std::move(key), repeats});
  if (planned.size() == 1) plan_invocation(clerk);
}

bool ClerkPool::is_idle(uint32_t clerk) const {
  const auto found = clerks_.find(clerk);
  return found == clerks_.end() || found->second.planned.empty();
}

const ClerkOperation* ClerkPool::oldest_open() const {
  return open_operations_.empty() ? nullptr : &transcript_.clerk_operations[*open_operations_.begin()];
}

void ClerkPool::plan_invocation(uint32_t clerk) {
  last_invocation_us_ = std::max(last_invocation_us_ + kInvocationGapUs, now_us_ + 1);
  after_(last_invocation_us_ - now_us_, [this, clerk] { invoke(clerk); });
}

void ClerkPool::invoke(uint32_t id) {
  Clerk& clerk = clerks_[id];
  const Planned& planned = clerk.planned.front();
  const size_t position = transcript_.clerk_operations.size();
  ClerkOperation operation{.clerk = id,
                           .action = planned.action,
                           .key = planned.key,
                           .invoked = static_cast<EventIndex>(transcript_.events.size())};
  if (operation.writes()) operation.value = clerk_value(position + 1);
  if (operation.action == ClerkAction::append) {
    std::string& last = clerk.last_appended[operation.key];
    if (planned.repeats && !last.empty()) operation.value = last;
    last = operation.value;
  }
  // A late Put with a version from the future could rightly succeed, so only versions that were seen are
  // sent.
  if (operation.writes()) {
    operation.version = versions_[operation.key].number;
    operation.replaces = versions_[operation.key].value;
  }
  record(EventType::operation_began, 0, position);
  open_operations_.insert(position);
  cluster_.invoke(position, transcript_.clerk_operations.emplace_back(std::move(operation)));
}

void ClerkPool::finish(ClerkOperation& operation) {
  std::deque<Planned>& planned = clerks_[operation.clerk].planned;
  PAXO_ASSERT(!planned.empty());
  planned.pop_front();
  if (!planned.empty()) plan_invocation(operation.clerk);
  if (transcript_.front_end.clerks != ClerkInterface::versions ||
      operation.outcome() != ClerkOperation::Outcome::ok)
    return;
  Version shown = operation.writes() ? Version{operation.version + 1, operation.value}
                                     : Version{operation.result.version, operation.result.value};
  // A faulty service can return any version, but there cannot be more than there are operations.
  if (Version& known = versions_[operation.key];
      shown.number > known.number && shown.number <= std::ssize(transcript_.clerk_operations))
    known = std::move(shown);
}

void ClerkPool::route(size_t position, bool is_reply) {
  const ClerkCall& call = transcript_.clerk_calls[position];
  const ClerkOperation& operation = transcript_.clerk_operations[call.operation];
  // Every value is drawn whether or not it is used, so that none depends on the rates of loss and lateness.
  Rng rng(hash_of(case_.seed, "clerk", operation.clerk, ++clerks_[operation.clerk].messages));
  const TimeUs delay_us = rng.between(max_latency_us_ / 4, max_latency_us_);
  const TimeUs failure_delay_us = rng.between(kMaxCallFailureUs / 4, kMaxCallFailureUs);
  const TimeUs lateness_us =
      rng.between(kMaxCallFailureUs, kMaxCallFailureUs + 3 * case_.election_timeout_us);
  const bool lost = rng.below(1000) < case_.loss_permille && faulty_;
  const bool late = rng.below(1000) < case_.late_permille && faulty_;

  const Fate fate = rule_ ? rule_(call, operation, is_reply) : Fate::pass;
  if (fate == Fate::pass ? lost || late : !std::exchange(rule_counted_, true)) ++faults_;
  if (fate == Fate::hold && !is_reply) held_.push_back(position);
  if (fate != Fate::pass || lost) return end_call(position, failure_delay_us, false);
  if (is_reply) return end_call(position, late ? lateness_us : delay_us, true);
  if (late) end_call(position, failure_delay_us, false);
  after_(late ? lateness_us : delay_us,
         [this, position, failure_delay_us] { deliver(position, failure_delay_us); });
}

void ClerkPool::deliver(size_t position, TimeUs failure_delay_us) {
  // Handlers take IDs from the clock too.
  if (last_delivery_us_ == now_us_) return after_(1, [=, this] { deliver(position, failure_delay_us); });
  ClerkCall& call = transcript_.clerk_calls[position];
  if (!status_[call.server].up) return end_call(position, failure_delay_us, false);
  PAXO_ASSERT(!call.delivered);
  last_delivery_us_ = now_us_;
  call.delivered = static_cast<EventIndex>(transcript_.events.size());
  record(EventType::call_delivered, call.server, position);
  cluster_.deliver_call(position);
}

void ClerkPool::end_call(size_t position, TimeUs delay_us, bool with_reply) {
  if (open_calls_.erase(position) == 0) return;
  after_(delay_us, [this, position, with_reply] {
    ClerkCall& call = transcript_.clerk_calls[position];
    call.ended = static_cast<EventIndex>(transcript_.events.size());
    call.failed = !with_reply;
    record(EventType::call_ended, call.server, position);
    cluster_.end_call(position, with_reply);
  });
}

void ClerkPool::fail_calls_at(ServerId server) {
  for (const size_t position : std::set(open_calls_))
    if (const ClerkCall& call = transcript_.clerk_calls[position]; call.server == server && call.delivered)
      end_call(position, kMaxCallFailureUs / 4, false);
}

void ClerkPool::set_rule(Rule rule) {
  rule_ = std::move(rule);
  rule_counted_ = false;
}

void ClerkPool::release_held(size_t count) {
  for (; count > 0 && !held_.empty(); --count, held_.pop_front())
    after_(1, [this, position = held_.front()] { deliver(position, 0); });
}

void ClerkPool::record(EventType type, ServerId server, size_t position) {
  transcript_.events.push_back(
      {.type = type, .time_us = now_us_, .server = server, .index = static_cast<int64_t>(position)});
}

}  // namespace paxoscope::testing
