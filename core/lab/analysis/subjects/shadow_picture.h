// Describes a proposer's log, its shadow log and its futures, for the lab, the Futures tool and lessons.
#pragma once

#include "analysis/subjects/subject_picture.h"

namespace paxoscope {

struct ShadowRequest {
  enum class OtherLogs : uint8_t { none, each, merged };

  const FutureLife* life = nullptr;  ///< The future that the picture is about. If null, the latest to change.
  bool explains = true;              ///< Adds the comparison that decides.
  bool is_about_mark = false;        ///< That comparison is between the counters and the low-water mark.
  uint64_t sent_mark = 0;            ///< A low-water mark to show although it may not be decided yet.
  OtherLogs other_logs = OtherLogs::none;
};

/// Returns the future that a violation is about, or else the one that has changed last. Null if there is
/// none.
const FutureLife* latest_future(const Observation& seen);

/// Fills in `shadow` and `conclusion`. The picture is empty if there is no future.
SubjectPicture shadow_picture(const Observation& seen, const ShadowRequest& request);

/// Returns "Resolved" and the like, or "" for none.
const char* future_title(ShadowColumn::Future future);

}  // namespace paxoscope
