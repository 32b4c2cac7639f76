// The students of a class, as a teacher lists them or a spreadsheet or an LMS exports them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace paxoscope::grading {

struct ListedStudent {
  std::string name = {};
  std::string number = {};  ///< The most specific of the student's IDs; may be empty.
  size_t line = 0;
  std::vector<std::string> name_words = {};  ///< As comparable_words() returns them.
  std::vector<std::string> ids = {};         ///< Each ID and login, as comparable_id() returns it.
  bool heads_list =
      false;  ///< No heading stands above it, and it has no number, so it could be the list's title.
};

/// Reads a name per line, or a table. No two students of the result have the same number, and two with the
/// same name both have one. An error is a sentence, which begins "Line 3: " if one line is at fault.
Result<std::vector<ListedStudent>> read_class_list(std::string_view text);

/// Returns the words of a name in lower case and in sorted order, so that "Li, Anna" equals "anna li".
std::vector<std::string> comparable_words(std::string_view name);
/// Returns the words of a name in lower case, and in their order.
std::string comparable_name(std::string_view name);
/// Returns an ID without case, punctuation or leading zeros, which a spreadsheet may have dropped.
std::string comparable_id(std::string_view id);

}  // namespace paxoscope::grading
