// The promised and the accepted ballot in front of each log, for a protocol that accepts whole logs.
#pragma once

#include <string>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Sizes are in CSS pixels.
struct BallotColumns {
  uint32_t count = 0;  ///< 0: none. 1: only the accepted ballot. 2: the promised ballot before it.
  float pitch = 0;
  float text_size = 0;

  [[nodiscard]] float width() const { return pitch * static_cast<float>(count); }
};

/// Chooses the columns for a log view that is `width` wide, and whose entries have text of `text_size`.
BallotColumns plan_ballot_columns(const Observation& seen, float text_size, float width);

// `at` is the columns' left edge, level with the middle of the text.
void draw_ballot_headings(const BallotColumns& columns, ImVec2 at);
void draw_log_ballots(const Frame& frame, const BallotColumns& columns, ImVec2 at, float max_height,
                      const ServerView& server);

/// Returns "promised 2·E, accepted ballot 1·A", or nothing if the server reports no accepted ballot.
std::string describe_log_ballots(const Observation& seen, const ServerView& server);

}  // namespace paxoscope::ui
