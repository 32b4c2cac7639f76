// Finds result codes in text that was copied from e-mails or a spreadsheet.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/grading/submission.h"

namespace paxoscope::grading {

struct PastedCode {
  size_t line = 0;        ///< Counted from 1.
  std::string_view text;  ///< The whole line, or both lines if the code was wrapped.
  Result<Submission> submission;
};

struct PastedCodes {
  std::vector<PastedCode> codes;
  std::vector<size_t> lines_without_code;  ///< Blank lines are not listed.
};

/// Returns everything in `text` that looks like a result code, whether or not it is valid. A code may have
/// other text around it, and may be wrapped onto the next line. A code without a name takes the other cells
/// of its spreadsheet row as its name. The result points into `text`.
PastedCodes find_codes(std::string_view text);

}  // namespace paxoscope::grading
