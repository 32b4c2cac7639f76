// What a link leaves out of the user's work on a run, as text. Saved items contain it, and so does the page's
// memory of a tab.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "lesson/draft.h"

namespace paxoscope {

struct RunMemo {
  uint64_t event = 0;
  std::vector<Branch> branches;
  size_t branch = 0;  ///< The position of the present branch.
  /// The lesson being written. Its cards have no pictures, and its task has only the text that can be edited.
  std::optional<Draft> draft;
};

/// `draft` is null unless a lesson is being made of `run`.
RunMemo run_memo_of(const Run& run, const Draft* draft);
std::string write_run_memo(RunMemo memo);
/// Returns nothing if `text` is damaged or in another format.
std::optional<RunMemo> read_run_memo(std::string_view text);

}  // namespace paxoscope
