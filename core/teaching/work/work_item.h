// One thing in My work, and the text in which it is stored.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/types.h"

namespace paxoscope {

inline constexpr size_t kMaxWorkNameBytes = 80;  ///< The limit on a name that the user types.

/// The numbers are part of the format.
enum class WorkKind : uint8_t { experiment, lesson, assignment, lecture };
/// Returns whether a lecture can contain such an item.
constexpr bool can_be_part(WorkKind kind) {
  return kind == WorkKind::experiment || kind == WorkKind::lesson;
}

/// The cluster in an item's thumbnail.
struct ClusterSketch {
  struct Server {
    ServerId id = 0;
    std::string name = {};
    bool leads = false;
    bool is_down = false;
  };
  struct CutLink {
    ServerId from = 0;
    ServerId to = 0;
  };
  std::vector<Server> servers;
  std::vector<CutLink> cut_links;  ///< Pairs of servers between which at least one direction is cut.
};

/// What the list shows of an item, so that it never has to replay a run.
struct WorkSummary {
  /// A hash of everything that the user has made, but not of their position in the run. Every edit
  /// therefore gives another key, and two windows can never overwrite each other's work.
  std::string key = {};
  WorkKind kind = WorkKind::experiment;
  std::string name = {};
  std::string protocol = {};
  uint32_t steps = 0;          ///< A lesson's steps, or a lecture's parts.
  uint64_t changed_ms = 0;     ///< Milliseconds since 1970.
  bool is_handed_out = false;  ///< An assignment's link or package has been made, so edits go to a copy.
  uint32_t namesakes = 0;  ///< How many earlier items had this name. The list shows the second as "Hub (2)".
  ClusterSketch sketch = {};
};

struct WorkItem {
  WorkSummary summary;
  std::string body;  ///< See saved_run.h, saved_assignment.h and saved_lecture.h.
};

/// Returns the item with a version mark and a checksum.
std::string write_work_item(WorkItem item);
/// Fails if the text is damaged, or comes from a newer version.
Result<WorkItem> read_work_item(std::string_view text);

/// The error for a body that cannot be read.
inline constexpr char kDamagedItem[] = "This item is damaged, so it cannot be opened.";

}  // namespace paxoscope
