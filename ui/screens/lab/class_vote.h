// A lecture's vote on what will happen next in a story.
#pragma once

#include <optional>

#include "scenarios/analysis/story/prediction.h"
#include "ui/screens/lesson/parts.h"

namespace paxoscope::ui {

/// The height of the question with its options, in CSS pixels.
inline constexpr float kClassVoteHeight = 104;

/// It is open at the step at which it is asked. The tally then stays until the step after the answer.
class ClassVote {
 public:
  /// Where the story stands. Rest comes after a step that shares its event.
  struct Place {
    uint64_t event = 0;
    uint64_t right_event = 0;
    bool is_at_rest = false;

    auto operator<=>(const Place&) const = default;
  };

  void begin(Prediction prediction, const Place& place);
  void end() { prediction_.reset(); }
  /// Ends the typing of a count, or else the vote.
  void cancel() { asked_.is_typing() ? asked_.stop_typing() : end(); }
  /// Closes, reveals or ends the vote, as far as the story has moved.
  void follow(const Place& place);

  [[nodiscard]] bool is_shown() const { return prediction_.has_value(); }
  [[nodiscard]] bool is_open() const { return is_shown() && asked_.open; }
  /// Counts hands as a lesson does. Returns whether the key was meant for the vote.
  bool take_key(unsigned character);
  void draw(Context& context, const Rect& area);

 private:
  std::optional<Prediction> prediction_;
  Place asked_at_;
  std::optional<Place> revealed_at_;
  Asked asked_;
};

}  // namespace paxoscope::ui
