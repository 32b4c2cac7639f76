// The table of prepared certificates that goes with a question about PBFT's NewView.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "exam/exam.h"
#include "exam/kind_numbers.h"

namespace paxoscope::exam {

/// The certificate that one ViewChange holds for one index.
struct ReportedCertificate {
  std::string request;  ///< "x=1", or "null".
  uint64_t view = 0;    ///< 0 if the ViewChange has no certificate for the index.
};

struct ViewChangeRow {
  ServerId sender = 0;
  std::vector<ReportedCertificate> by_index;  ///< From index 1. All rows have the same length.
};

/// Returns a row for each ViewChange that the new primary has or is about to receive. `run` must stand at the
/// moment of a question of kind kNewViewKind.
std::vector<ViewChangeRow> view_change_table(const Run& run);

/// Returns the part of Question::detail to show beside the question's picture. The whole detail also lists
/// the certificates, for readers who have only the text.
std::string detail_beside_picture(const Question& question);

}  // namespace paxoscope::exam
