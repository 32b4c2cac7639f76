// Which lessons a person has gone through, where they stopped, and which questions are to come again. Kept with the settings, on the
// device; a link takes it to another one.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace paxoscope::ui {

/// Questions of a kind come again a day after the first answer, and a week after that. A wrong answer begins anew.
struct Review {
  uint32_t kind = 0;     ///< exam::Kind::number
  uint32_t passed = 0;   ///< 0, 1, or 2: nothing comes again
  uint32_t day = 0;      ///< of the answer that this says, counted from 1970

  uint32_t due() const { return passed == 0 ? day + 1 : passed == 1 ? day + 7 : UINT32_MAX; }
  bool operator==(const Review&) const = default;
};

struct Progress {
  std::vector<std::string> done;  ///< ids of lessons
  std::string left;               ///< the lesson that was begun last and not finished; empty: none
  size_t step = 0, steps = 0;     ///< of it, 0-based
  std::vector<Review> reviews;    ///< one for each kind of question that was answered

  bool has(std::string_view id) const { return std::find(done.begin(), done.end(), id) != done.end(); }
  /// Somebody is at this step of that lesson. Only its end, which counts as step `of`, completes it.
  void note(const std::string& id, size_t at, size_t of) {
    const bool last = at >= of || (at + 1 == of && has(id));
    if (last && !has(id)) done.push_back(id);
    left = last ? std::string() : id;
    step = last ? 0 : at;
    steps = last ? 0 : of;
  }
  /// Somebody has answered a question of this kind. `today`: days since 1970.
  void note_answer(uint32_t kind, bool right, uint32_t today);
  /// Kinds of questions that are to come again.
  std::vector<uint32_t> due(uint32_t today) const;
  /// Takes what review_text() says; anything else is left out.
  void read_review(std::string_view text);
  /// What was done on another device counts here, too; a lesson that was left here goes before the one that was left there.
  void join(const Progress& other);
  bool operator==(const Progress&) const = default;
};

/// Combines one window's progress with the `stored` one. `base` is what the window last knew to be stored. Nothing is dropped,
/// except that a reset on either side removes what `base` has.
Progress merge_progress(const Progress& base, Progress own, Progress stored);

/// "1.0.20811": kind, how many are passed, day.
std::string review_text(const Review& review);

inline constexpr char kProgressLink[] = "#progress/";
/// "#progress/raft-one-entry,raft-leader-gone/raft-five-logs.3.8/1.0.20811": the lessons that are done; the one that was left, its
/// step and how many it has; and the reviews: kind, how many are passed, day.
std::string progress_link(const Progress& progress);
/// Of a whole address or its part from `#` on. Text from a stranger: what is not understood is left out.
Progress read_progress_link(std::string_view link);

}  // namespace paxoscope::ui
