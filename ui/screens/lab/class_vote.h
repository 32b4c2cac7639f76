// A lecture's vote on what will happen next in a story.
#pragma once

#include <optional>

#include "analysis/story/prediction.h"
#include "ui/views/common/question.h"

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

  /// Opens a vote, with the hands that were counted for the same question at this place before.
  void begin(Prediction prediction, const Place& place);
  /// Hides the vote until it is begun again. Its hands are kept.
  void close();
  /// Closes all votes, because the run has changed. Only unanswered questions keep their hands.
  void close_all();
  /// Ends the typing of a count, or else closes the vote.
  void cancel();
  /// Shows, reveals or hides the votes, as far as the story has moved.
  void follow(const Place& place);

  [[nodiscard]] bool is_shown() const { return !poll_.present.asked.options.empty(); }
  [[nodiscard]] bool is_open() const { return is_shown() && poll_.present.asked.open; }
  /// Returns whether hands have been counted for a question whose answer has not been revealed.
  [[nodiscard]] bool has_pending_votes() const;
  /// Counts hands as a lesson does. Returns whether the key was meant for the vote.
  bool take_key(unsigned character);
  void draw(Context& context, const Rect& area);

 private:
  struct Vote {
    Prediction prediction;
    Place asked_at;
    std::optional<Place> revealed_at = {};
    bool is_closed = false;

    [[nodiscard]] bool covers(const Place& place) const {
      return place >= asked_at && (!revealed_at || place <= *revealed_at);
    }
  };

  Poll<Vote> poll_;
};

}  // namespace paxoscope::ui
