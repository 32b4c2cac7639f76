#include "model/trace_steps.h"

#include <algorithm>
#include <utility>

namespace paxoscope::testing {
namespace {

bool is_link_event(const Event& event) {
  return event.type == EventType::link_cut || event.type == EventType::link_healed;
}

class StepGrouper {
 public:
  explicit StepGrouper(const Transcript& transcript)
      : transcript_(transcript),
        steps_(1),
        latest_(transcript.servers + 1),
        sent_in_(transcript.messages.size() + 1) {}

  /// Puts the event into a step, and returns that step's position.
  size_t add(EventIndex index, size_t earliest) {
    const Event& event = transcript_.events[index];
    size_t step = continued_step(event);
    if (step == kNone || step < earliest || !is_same_instant(step, event)) step = begin_step(event);
    steps_[step].events.push_back(index);
    if (event.type == EventType::sent) sent_in_[event.message] = step;
    return step;
  }

  size_t begin_step(const Event& event) {
    const bool by_network = is_link_event(event) || event.type == EventType::lost ||
                            event.type == EventType::held || event.type == EventType::duplicated;
    const ServerId server = by_network ? 0 : event.server;
    if (server != 0) latest_[server] = steps_.size();
    steps_.push_back({event.time_us, server});
    return steps_.size() - 1;
  }

  std::vector<TraceStep>& steps() { return steps_; }

 private:
  static constexpr size_t kNone = SIZE_MAX;
  static constexpr TimeUs kReactionUs = 10'000;

  /// In real time, what a server does comes a little later than its cause. Only the last step can be
  /// continued then, since the steps must stay in the order of their events.
  [[nodiscard]] bool is_same_instant(size_t step, const Event& event) const {
    const TimeUs delay_us = event.time_us - steps_[step].time_us;
    return delay_us == 0 || (!transcript_.front_end.exact && step != 0 && step + 1 == steps_.size() &&
                             delay_us <= kReactionUs);
  }

  /// Returns the step that the event would continue if that is at the same instant.
  [[nodiscard]] size_t continued_step(const Event& event) const {
    const std::vector<EventIndex>& last = steps_.back().events;
    switch (event.type) {
      case EventType::delivered:
      case EventType::crashed:
      case EventType::aborted:
      case EventType::invoked:
      case EventType::gave_up:
      case EventType::operation_began:
      case EventType::operation_returned:
      case EventType::call_delivered:
        return kNone;
      case EventType::started:
        return latest_[event.server] == 0 ? 0 : kNone;
      case EventType::proposed:
        return event.accepted && (latest_[event.server] == 0 || has_cause(steps_[latest_[event.server]]))
                   ? kNone
                   : latest_[event.server];
      case EventType::lost:
      case EventType::held:
      case EventType::duplicated:
        return sent_in_[event.message];
      case EventType::link_cut:
      case EventType::link_healed:
        return steps_.size() > 1 && !last.empty() && is_link_event(transcript_.events[last.front()])
                   ? steps_.size() - 1
                   : kNone;
      default:
        return latest_[event.server];
    }
  }

  /// A server may print and send before its answer to a proposal is known, and those belong to the proposal.
  [[nodiscard]] bool has_cause(const TraceStep& step) const {
    return std::any_of(step.events.begin(), step.events.end(), [this](EventIndex index) {
      const Event& event = transcript_.events[index];
      return event.type == EventType::delivered || event.type == EventType::started ||
             (event.type == EventType::proposed && event.accepted);
    });
  }

  const Transcript& transcript_;
  std::vector<TraceStep> steps_;
  std::vector<size_t> latest_;   ///< By server: its latest step.
  std::vector<size_t> sent_in_;  ///< By message: the step that sent it.
};

}  // namespace

std::vector<TraceStep> trace_steps(const Transcript& transcript, const std::vector<StoryStep>& story) {
  StepGrouper grouper(transcript);
  auto next = story.begin();
  size_t last_told = 0;
  for (EventIndex index = 0; index < transcript.events.size(); ++index) {
    // A story step that names no event is told at the last one.
    const auto tells = [&] {
      return next != story.end() && (next->event <= index || index + 1 == transcript.events.size());
    };
    size_t step = grouper.add(index, tells() ? last_told + 1 : 0);
    for (; tells(); ++next) {
      if (step <= last_told) step = grouper.begin_step(transcript.events[index]);
      grouper.steps()[step].story = &*next;
      last_told = step;
    }
  }
  return std::move(grouper.steps());
}

}  // namespace paxoscope::testing
