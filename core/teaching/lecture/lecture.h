// A lecture: an ordered list of title slides, lessons and runs. Its text is what links and My work store.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "engine/run/run_inputs.h"

namespace paxoscope {

inline constexpr size_t kMaxLectureParts = 40, kMaxLectureTitleBytes = 120, kMaxRemarkBytes = 500;
/// In a lesson that was made from a story, this stands for a title or a text that the story gives again.
inline constexpr char kDerivedWords[] = "=";

struct LecturePart {
  enum class Kind : uint8_t {
    slide,
    builtin,  ///< A built-in lesson or comparison.
    run,      ///< An experiment, a comparison or a demonstration, whose story is told.
    lesson,   ///< A lesson of the lecturer's own.
  };

  Kind kind = Kind::slide;
  std::string title = {};
  std::string remark = {};  ///< A slide's text. Any other part but a built-in lesson begins with it.
  std::string source = {};  ///< The scenario of a run or a lesson.
  RunInputs inputs = {};    ///< Those of a run. A built-in part has only the name.
  bool is_derived = false;  ///< The lesson's steps have kDerivedWords.
  bool has_vote = false;    ///< The class votes on what a run's last action leads to.
};

struct Lecture {
  std::string title = {};
  std::vector<LecturePart> parts = {};
  bool shows_futures = true;
};

/// Returns whether `text` is meant to be a lecture, rather than a scenario.
bool is_lecture_text(std::string_view text);
/// Fails if the lecture is larger than a link may be.
Result<std::string> write_lecture(const Lecture& lecture);
/// Fails, with the reason, unless every part is whole.
Result<Lecture> read_lecture(std::string_view text);

}  // namespace paxoscope
