#include "scenarios/lesson/step_observation.h"

#include <utility>

namespace paxoscope {
namespace {

/// Adds the newest message that the subject names and that has been lost by now, if there is one.
void add_lost_message(const StepSubject& subject, const Timeline& timeline, Observation& seen) {
  MessageView message;
  message.deliver_us = kNeverDelivered;  // This also keeps it beside its sender.
  for (auto arrow = timeline.arrows.rbegin(); arrow != timeline.arrows.rend(); ++arrow) {
    const bool lost = arrow->fate == MessageFate::lost || arrow->fate == MessageFate::dropped;
    if (!lost || arrow->end_event > seen.event.number) continue;
    message.id = arrow->message_id;
    message.from = arrow->from;
    message.to = arrow->to;
    message.name = arrow->name;
    message.type = arrow->type;
    if (!subject.matches(message)) continue;
    seen.messages.push_back(std::move(message));
    return;
  }
}

}  // namespace

void add_emphasized(const Emphasis& emphasis, const Run& run, Observation& seen) {
  for (const StepSubject& subject : emphasis.subjects)
    if (subject.kind == StepSubject::Kind::lost_message) add_lost_message(subject, run.timeline(), seen);
}

}  // namespace paxoscope
