// The strip under a comparison, which shows when each side had a leader that could decide.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "analysis/story/comparison_outcome.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

struct DecisionStrip {
  struct Lane {
    std::string name;
    std::vector<DecidingSpan> spans;     ///< Those that have begun.
    std::vector<TimeUs> steps;           ///< Those that have been passed.
    const Timeline* timeline = nullptr;  ///< It gives the epochs their colours.
  };

  std::array<Lane, 2> lanes;
  std::vector<TimeUs> actions;
  std::string last_action;
  TimeUs from_us = 0;
  TimeUs now_us = 0;
  TimeUs filled_us = 0;  ///< The lanes are drawn up to here, which at rest is after the present.
  TimeUs to_us = 0;
};

/// Describes the moment of a player with two sides. While their accounts are being worked out again, the
/// strip keeps the past that it has shown `before`.
DecisionStrip describe_decisions(const StoryPlayer& player, const SideNames& names,
                                 const DecisionStrip& before);
void draw_decision_strip(Context& context, const Rect& area, const DecisionStrip& strip);

}  // namespace paxoscope::ui
