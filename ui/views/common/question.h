// A question with options, which one person answers or a class votes on: its state, keys and drawing.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/file/scenario.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// What was asked, what a person or a class said, and what the run said.
struct Asked {
  struct Option {
    std::string words;
    uint32_t hands = 0;
  };

  std::string words;  ///< Empty if a heading shows the question.
  std::vector<Option> options;
  std::optional<size_t> given, right;
  std::string because;  ///< Explains the verdict.
  bool open = true;
  Topics about = {};         ///< See Question::about.
  std::string entry = {};    ///< See Question::entry.
  size_t typing = SIZE_MAX;  ///< The option whose number of hands the lecturer is typing.

  /// Takes the texts of `question`, and keeps the hands that have been counted.
  void read(const Question& question);
  /// Returns what to say once the question is closed, with **bold** spans. It is empty while the question is
  /// open, or if there is neither a given nor a right answer.
  [[nodiscard]] std::string verdict() const;

  /// Returns whether the options have numbers as keys, which they do unless one is a number itself.
  [[nodiscard]] bool numbered() const;
  /// Returns the option that a key stands for, which may not exist. An option that is this digit comes first.
  [[nodiscard]] size_t option_of(unsigned character) const;
  [[nodiscard]] uint32_t all_hands() const;
  /// Counts one hand more, or one less, if the question is open and has the option.
  void vote(size_t option, bool more);
  /// A digit counts a hand or continues a typed number, and with Shift it removes a hand. Returns whether
  /// `character` is one of these.
  bool take_vote_key(unsigned character);
  /// Handles Backspace and Enter while a number is typed. Call it once in each frame.
  void take_typing_keys();
  /// Returns whether a number was being typed, in which case Esc does nothing else.
  bool stop_typing() { return std::exchange(typing, SIZE_MAX) != SIZE_MAX; }
};

/// The question that stands at present, and the hands of those that stood before. `Origin` says where a
/// question comes from.
template <class Origin>
struct Poll {
  struct Tally {
    Origin origin = {};
    Asked asked = {};
  };

  Tally present;              ///< It has no options while nothing is asked.
  std::vector<Tally> others;  ///< Only those that have hands, the latest first.

  /// Leaves no present question.
  void set_aside() {
    present.asked.stop_typing();
    if (present.asked.all_hands() > 0) others.insert(others.begin(), std::move(present));
    present = {};
  }
  /// Sets the present question aside, and takes up the latest tally that `matches`, if there is one.
  template <class Predicate>
  bool take_up(const Predicate& matches) {
    set_aside();
    const auto found = std::find_if(others.begin(), others.end(), matches);
    if (found == others.end()) return false;
    present = std::move(*found);
    others.erase(found);
    return true;
  }
};

/// How options look. The sizes are in CSS pixels.
struct OptionStyle {
  float words = 14;
  float height = 40, pitch = 48;
  float margin = 0;           ///< At both sides.
  bool counts_hands = false;  ///< In a lecture, whose heading is the question.
  /// In one of the lab's tools, the number keys mean something else, short options stand side by side, and an
  /// answer keeps the keyboard focus.
  bool is_in_tool = false;
};

/// Returns the height of the question and its options.
float options_height(const OptionStyle& style, const Asked& asked, float width);
/// Returns the option that was pressed, if the question is open. A press on a count of hands begins typing.
std::optional<size_t> draw_options(Context& context, const Rect& area, const OptionStyle& style,
                                   Asked& asked);
/// Draws only the options, in one row that fills `row`, each as wide as its text needs.
std::optional<size_t> draw_option_row(Context& context, const Rect& row, const OptionStyle& style,
                                      Asked& asked);

}  // namespace paxoscope::ui
