// Groups the events of a transcript into the steps that the lab shows.
#pragma once

#include <vector>

#include "model/failure.h"
#include "model/transcript.h"

namespace paxoscope::testing {

/// What one server does at one instant in response to one cause, or a change in the network.
struct TraceStep {
  TimeUs time_us = 0;
  ServerId server = 0;
  std::vector<EventIndex> events = {};
  const StoryStep* story = nullptr;
};

/// Returns the steps in order. The first is the initial state, in which the servers start. Each part of
/// `story` gets a step of its own, in the story's order. No message is delivered before the step that sends
/// it.
std::vector<TraceStep> trace_steps(const Transcript& transcript, const std::vector<StoryStep>& story);

}  // namespace paxoscope::testing
