// The strip under a comparison, which shows when each side could decide entries.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "engine/run/run.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

struct DecisionStrip {
  struct Span {
    TimeUs from_us = 0;
    TimeUs to_us = 0;
    ServerId leader = 0;  ///< 0 while no leader can decide.
    Epoch epoch = {};
  };
  struct Lane {
    std::string name;
    std::vector<Span> spans;
    std::vector<TimeUs> steps;           ///< Those that have been passed.
    const Timeline* timeline = nullptr;  ///< It gives the epochs their colours.
  };

  std::array<Lane, 2> lanes;
  std::vector<TimeUs> actions;
  std::string last_action;
  TimeUs from_us = 0;
  TimeUs now_us = 0;
  TimeUs to_us = 0;
};

/// Returns the spans of one side up to its current event, the last of which lasts until `now_us`.
std::vector<DecisionStrip::Span> deciding_spans(const Run& side, TimeUs now_us);
void draw_decision_strip(Context& context, const Rect& area, const DecisionStrip& strip);

}  // namespace paxoscope::ui
