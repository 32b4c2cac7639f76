// describe_clerk_stall() of endings.h.
#include <algorithm>

#include "base/quantity.h"
#include "checks/deadlock.h"
#include "checks/endings.h"
#include "checks/stall_scene.h"
#include "checks/store_failure.h"

namespace paxoscope::testing {
namespace checks {
namespace {

/// A thread that has done nothing for this long is not merely slow.
constexpr TimeUs kStuckUs = 8'000'000;

class ClerkStall {
 public:
  ClerkStall(const Transcript& transcript, TimeUs calm_since_us, TimeUs waited_us,
             const std::vector<BlockedThread>& blocked)
      : transcript_(transcript), calm_since_us_(calm_since_us), waited_us_(waited_us), blocked_(blocked) {}

  [[nodiscard]] Failure describe(ServerSet connected, ServerId oversized, ServerId lagging) const {
    const auto open = std::ranges::find_if(
        transcript_.clerk_operations,
        [this](const ClerkOperation& operation) { return !operation.returned && is_old(operation.invoked); });
    if (auto failure = spinning_applier()) return std::move(*failure);
    if (auto failure = blocked_applier()) return std::move(*failure);
    if (auto failure = find_deadlock(transcript_, blocked_, calm_since_us_ + waited_us_))
      return std::move(*failure);
    if (auto failure = stalled_raft(connected, lagging)) {
      failure->layer = Layer::raft;
      return std::move(*failure);
    }
    if (open == transcript_.clerk_operations.end())
      return lagging != 0     ? lagging_service(lagging)
             : oversized != 0 ? oversized_state(oversized)
                              : unexplained(nullptr);
    if (auto failure = single_server(*open)) return std::move(*failure);
    if (auto failure = waiting_handler(*open)) return std::move(*failure);
    return unexplained(&*open);
  }

 private:
  [[nodiscard]] bool is_old(EventIndex event) const {
    return calm_since_us_ + waited_us_ - transcript_.events[event].time_us >= kStuckUs;
  }

  [[nodiscard]] EventIndex last_event(EventType type, ServerId server = 0) const {
    for (auto i = static_cast<EventIndex>(transcript_.events.size()); i-- > 0;)
      if (transcript_.events[i].type == type && (server == 0 || transcript_.events[i].server == server))
        return i;
    return kNever;
  }

  [[nodiscard]] bool receives_entries(ServerId server) const {
    const EventIndex last = last_event(EventType::applied, server);
    return last != kNever && !is_old(last);
  }

  [[nodiscard]] bool others_finish() const {
    const EventIndex last = last_event(EventType::operation_returned);
    return last != kNever && !is_old(last);
  }

  [[nodiscard]] std::string stuck_text(const ClerkOperation& operation) const {
    return concat(operation.text(transcript_.front_end.clerks), " did not return in the ",
                  span_text(waited_us_), " after the last fault");
  }

  /// Finds a service whose applier runs, or may be waiting for, a busy loop that holds a lock.
  [[nodiscard]] std::optional<Failure> spinning_applier() const {
    using enum BlockedThread::Reason;
    for (const BlockedThread& applier : blocked_) {
      if (!applier.reads_applies || receives_entries(applier.server)) continue;
      const auto loop = std::ranges::find_if(blocked_, [&](const BlockedThread& thread) {
        return thread.server == applier.server && thread.reason == locked_loop &&
               (&thread == &applier || applier.reason == lock);
      });
      if (loop == blocked_.end()) continue;
      const EventIndex last = last_event(EventType::applied, applier.server);
      if (last != kNever)
        return describe_locked_loop(transcript_, transcript_.name(loop->server) + "'s service", last, *loop);
    }
    return std::nullopt;
  }

  [[nodiscard]] std::optional<Failure> blocked_applier() const {
    for (const BlockedThread& thread : blocked_) {
      const bool sends = thread.reason == BlockedThread::Reason::channel_send;
      const EventIndex last = last_event(EventType::applied, thread.server);
      // If it waits for a lock, the cause is whoever holds that.
      if (!thread.reads_applies || !sends || last == kNever || !is_old(last)) continue;
      const std::string name = transcript_.name(thread.server);
      FailureBuilder failure(transcript_, FailureKind::deadlock, thread.server);
      failure.verdict(name, "'s service has not read applyCh since entry ", transcript_.events[last].index,
                      ": its goroutine is blocked sending on a channel (", thread.location, ").");
      failure.location(thread.location, "");
      failure.step(last, concat(name, "'s service receives entry ", transcript_.events[last].index),
                   "It receives nothing after this.");
      return finish_as(failure, StoreBug::blocked_applier);
    }
    return std::nullopt;
  }

  /// Explains the stall by Raft's own messages, if they show no stable leader or a follower that never
  /// catches up.
  [[nodiscard]] std::optional<Failure> stalled_raft(ServerSet connected, ServerId lagging) const {
    // A service can hold up its Raft, by not reading applyCh or by keeping a lock.
    const auto is_held_up = [](const BlockedThread& thread) {
      return thread.reason == BlockedThread::Reason::channel_send ||
             thread.reason == BlockedThread::Reason::lock;
    };
    const bool has_stopped = !receives_entries(0) && !others_finish();
    if ((!has_stopped && lagging == 0) || std::ranges::any_of(blocked_, is_held_up)) return std::nullopt;
    StallScene scene(transcript_, calm_since_us_, waited_us_, false, connected);
    scene.symptom = has_stopped ? "The Clerks stopped making progress"
                                : concat(scene.name(lagging), "'s service did not catch up");
    if (auto failure = diagnose_elections(scene)) return failure;
    for (const ServerId follower : servers_in(has_stopped ? connected : server_bit(lagging)))
      if (auto failure = diagnose_follower(scene, follower)) return failure;
    return std::nullopt;
  }

  [[nodiscard]] std::vector<const ClerkCall*> recent_calls(const ClerkOperation& operation) const {
    std::vector<const ClerkCall*> calls;
    for (const ClerkCall& call : transcript_.clerk_calls)
      if (&transcript_.clerk_operations[call.operation] == &operation &&
          transcript_.events[call.sent].time_us >= calm_since_us_)
        calls.push_back(&call);
    return calls;
  }

  [[nodiscard]] std::optional<Failure> single_server(const ClerkOperation& operation) const {
    constexpr size_t kEnoughCalls = 5;
    const std::vector<const ClerkCall*> calls = recent_calls(operation);
    const auto is_futile = [&](const ClerkCall* call) {
      return call->server == calls[0]->server && (!call->ended || call->failed || call->was_refused());
    };
    if (calls.size() < kEnoughCalls || !others_finish() || !std::ranges::all_of(calls, is_futile))
      return std::nullopt;
    const std::string name = transcript_.name(calls[0]->server);
    FailureBuilder failure(transcript_, FailureKind::stall, 0);
    failure.verdict(stuck_text(operation), ": the Clerk sent all of its ", calls.size(), " requests to ",
                    name, ".");
    ClerkSteps(transcript_, failure).began(operation);
    const bool was_refused =
        std::ranges::any_of(calls, [](const ClerkCall* call) { return call->ended && !call->failed; });
    failure.step(calls.back()->sent, concat("C", operation.clerk, " calls ", name, " once more"),
                 was_refused ? "Earlier calls were refused." : "The earlier calls got no reply.");
    Failure finished = finish_as(failure, StoreBug::clerk_stays);
    if (was_refused)
      finished.advice = "Try another server when one refuses a request, as with ErrWrongLeader.";
    return finished;
  }

  [[nodiscard]] std::optional<Failure> waiting_handler(const ClerkOperation& operation) const {
    for (size_t position = 0; position < transcript_.clerk_calls.size() && others_finish(); ++position) {
      const ClerkCall& call = transcript_.clerk_calls[position];
      if (&transcript_.clerk_operations[call.operation] != &operation || !call.delivered || call.answered ||
          call.ended || !is_old(*call.delivered))
        continue;
      const auto thread = std::ranges::find(blocked_, std::optional(position), &BlockedThread::call);
      const std::string location = thread != blocked_.end() ? thread->location : "",
                        name = transcript_.name(call.server);
      FailureBuilder failure(transcript_, FailureKind::stall, call.server);
      failure.verdict(stuck_text(operation), ", although other operations did: ", name,
                      "'s handler still waits", location.empty() ? "" : concat(" (", location, ")"), ".");
      failure.location(location, "");
      ClerkSteps(transcript_, failure).delivered(call, "It never replies.");
      for (EventIndex i = *call.delivered; i < transcript_.events.size(); ++i) {
        const Event& event = transcript_.events[i];
        if (event.type != EventType::state || event.server != call.server || event.state->leads != false)
          continue;
        failure.step(i, concat(name, " is a follower in term ", event.state->term.value_or(0)),
                     "The handler goes on waiting.");
        break;
      }
      if (const EventIndex restored = last_event(EventType::snapshot_restored, call.server);
          restored != kNever && restored > *call.delivered)
        failure.step(
            restored,
            concat(name, "'s service gets a snapshot up to index ", transcript_.events[restored].index),
            "It will not receive the entries that this covers.");
      Failure finished = finish_as(failure, StoreBug::handler_waits);
      if (!receives_entries(call.server)) finished.layer = Layer::unknown;
      return finished;
    }
    return std::nullopt;
  }

  [[nodiscard]] Failure lagging_service(ServerId server) const {
    const std::string name = transcript_.name(server);
    FailureBuilder failure(transcript_, FailureKind::stall, server);
    failure.verdict(name, "'s service did not catch up with the others in the ", span_text(waited_us_),
                    " after the last fault.");
    failure.advice(
        "Test the Raft directory first. If it passes, check that the service keeps reading applyCh, on "
        "followers too.");
    if (const EventIndex last = last_event(EventType::applied, server); last != kNever)
      failure.step(last, concat(name, "'s service receives entry ", transcript_.events[last].index),
                   "It is the last one.");
    failure.step(static_cast<EventIndex>(transcript_.events.size() - 1), "The test stops waiting");
    return failure.finish();
  }

  [[nodiscard]] Failure oversized_state(ServerId server) const {
    const EventIndex last = last_event(EventType::sizes, server);
    const std::string name = transcript_.name(server);
    FailureBuilder failure(transcript_, FailureKind::stall, server);
    failure.verdict(name, "'s Raft state still had ", transcript_.events[last].index, " bytes ",
                    span_text(waited_us_), " after the last fault.");
    failure.rule(concat("With a maxraftstate of 1000, the lab allows ", kMaxRaftStateBytes, " bytes."));
    failure.lesson(lessons::kSnapshots);
    const EventIndex snapshot = last_event(EventType::snapshot_taken, server);
    if (snapshot != kNever)
      failure.step(snapshot,
                   concat(name, "'s service calls Snapshot(", transcript_.events[snapshot].index, ")"),
                   "That is its last call.");
    failure.step(last, concat(name, " persists ", transcript_.events[last].index, " bytes"));
    Failure finished = finish_as(failure, StoreBug::state_size);
    if (snapshot != kNever) finished.layer = Layer::unknown;  // Raft may have kept the entries.
    return finished;
  }

  [[nodiscard]] Failure unexplained(const ClerkOperation* operation) const {
    const bool applies = receives_entries(0);
    FailureBuilder failure(transcript_, FailureKind::stall, 0);
    failure.verdict(operation != nullptr ? stuck_text(*operation)
                                         : concat("The Clerks did not finish three operations in the ",
                                                  span_text(waited_us_), " after the last fault"),
                    applies ? ", although Raft kept delivering entries." : ".");
    failure.advice(applies ? "Check that a handler is told when its entry is applied, also if it is a "
                             "duplicate, and that the Clerk accepts the reply."
                           : "Test the Raft directory first. If it passes, check that the service reads "
                             "applyCh and calls Start, and that the Clerk tries every server.");
    if (operation != nullptr)
      ClerkSteps(transcript_, failure)
          .began(*operation, concat("It makes ", quantity(recent_calls(*operation).size(), "call"),
                                    " after the last fault."));
    failure.step(static_cast<EventIndex>(transcript_.events.size() - 1), "The test stops waiting");
    return failure.finish();
  }

  const Transcript& transcript_;
  const TimeUs calm_since_us_, waited_us_;
  const std::vector<BlockedThread>& blocked_;
};

}  // namespace
}  // namespace checks

Failure describe_clerk_stall(const Transcript& transcript, TimeUs calm_since_us, TimeUs waited_us,
                             const std::vector<BlockedThread>& blocked, ServerSet connected,
                             ServerId oversized, ServerId lagging) {
  Failure failure = checks::ClerkStall(transcript, calm_since_us, waited_us, blocked)
                        .describe(connected, oversized, lagging);
  failure.stack = checks::waiting_places(transcript, blocked);
  return failure;
}

}  // namespace paxoscope::testing
