// The lecture that is open, and where the user is in it.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "lecture/lecture.h"
#include "work/work_library.h"

namespace paxoscope::ui {

/// Both count from 0.
struct LecturePlace {
  size_t part = 0;
  size_t step = 0;
};

class OpenLecture {
 public:
  /// `key` is that of its item in My work, or empty if it is not the user's own. An error changes nothing.
  Result<void> open(Lecture lecture, std::string key);

  [[nodiscard]] const Lecture& lecture() const { return lecture_; }
  [[nodiscard]] const std::string& text() const { return text_; }
  [[nodiscard]] const std::string& key() const { return key_; }
  [[nodiscard]] bool is_own() const { return !key_.empty(); }

  /// Replaces the lecture, and saves it in My work, which makes it the user's own. An error changes nothing.
  Result<void> edit(Lecture edited, WorkLibrary& library, uint64_t now_ms);

  /// `places` are Settings::lectures. These two read and write this lecture's.
  [[nodiscard]] std::optional<LecturePlace> saved_place(const std::vector<std::string>& places) const;
  void save_place(std::vector<std::string>& places, std::optional<LecturePlace> place) const;

 private:
  Lecture lecture_;
  std::string text_;
  std::string id_;  ///< A hash of the text.
  std::string key_;
};

}  // namespace paxoscope::ui
