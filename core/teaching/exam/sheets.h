// Questions on paper.
#pragma once

#include <string>

#include "exam/exam.h"

namespace paxoscope::exam {

/// One HTML page to print: `copies` sheets with `plan.count` questions each, all of them different, and the answers behind them.
std::string write_sheets(const Plan& plan, uint32_t copies);

/// Like write_sheets(), but safe to hand to a student who is taking the exam `plan`: the sheets have its kinds, level and length,
/// but none of its questions. A sheet is shorter if too few other questions exist.
std::string write_other_sheets(const Plan& plan, uint32_t copies);

}  // namespace paxoscope::exam
