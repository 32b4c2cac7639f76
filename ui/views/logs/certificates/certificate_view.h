// The logs of a protocol with certificates: for one index, each server's entry and the signed votes that it
// has collected. The lab, lessons and exported figures all use it.
#pragma once

#include <string>

#include "kinds/kinds.h"
#include "ui/kit/view.h"
#include "ui/views/logs/legend/legend.h"

namespace paxoscope::ui {

struct CertificateStyle {
  LogIndex index = 0;  ///< If 0, the view shows `selected_index()`.
  float zoom = 1;      ///< Multiplies every size.
  bool notes = true;   ///< Says why a vote does not count, which would give away the answer to a question.
  bool inspectable =
      false;            ///< The user can select servers and indexes, and the footer gives the watermarks.
  bool legend = false;  ///< The footer explains the cells.
};

/// A recording of a signing protocol has no phases, because a trace reports no votes.
inline bool has_certificates(const Observation& seen) {
  return uses_certificates(kind_of(seen)) && !seen.byzantine.phases.empty();
}

/// Returns the index that the user has clicked, or else the one that the latest events concerned.
LogIndex selected_index(const Context& context);
/// Returns the index that the user has clicked, or 0.
LogIndex clicked_index(Memory& memory);
/// Returns the part of the logs that the view needs for its next frame.
LogWindow certificate_window(Memory& memory, const Observation& last);
/// Returns "the certificates for index 3", or "the ViewChange messages for view 2" during a view change.
std::string certificates_subject(const Context& context);

/// Draws the view, with fewer details the smaller `area` is. Returns the symbols that it has used.
SymbolSet draw_certificates(Context& context, const Rect& area, const CertificateStyle& style = {});

}  // namespace paxoscope::ui
