// Permalinks as the page writes them (web/link.js): #v1/<scenario>/<protocol>?seed=…&at=<event>&off=<switches>&n=<servers>
// &d=<journal>, and #v1/~/<protocol>?…&s=<source> for a scenario of one's own. Of two runs side by side &right=<protocol>
// &rseed=…&roff=<switches> say what stands on the right. They carry inputs only, never state, and are read as text from a stranger.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "replica/subjects.h"
#include "engine/run/run_inputs.h"

namespace paxoscope {

/// A link may be this long (bytes): a scenario and a journal at their bounds fit.
inline constexpr size_t kMaxLinkBytes = 640 * 1024;

/// For whoever opens a link whose version is below kLinkVersion.
inline constexpr char kOlderLink[] =
    "This link was made by an older version of Paxoscope. The run may differ, and its actions are replayed only as far as they still apply.";

/// The editions of a built-in scenario, as a link's `e` names them. A scenario has two only if scenarios/released/ has a copy of it.
inline constexpr uint32_t kReleasedEdition = 1, kCurrentEdition = 2;

/// The values of a link's `view`, in the order of Subject. web/link.js has the same list.
inline constexpr std::string_view kViewNames[] = {"election", "leader-change", "logs", "futures",
                                                  "reconfiguration"};
static_assert(std::size(kViewNames) == static_cast<size_t>(Subject::count));
inline std::string view_name(Subject view) { return std::string(kViewNames[static_cast<size_t>(view)]); }

/// What makes the run, of a scenario that comes with the program and is called `name`, or of one's own.
struct Link : RunInputs {
  std::optional<std::string> source = {};  ///< TOML text of a scenario of one's own
  std::optional<uint64_t> at = {};         ///< the event to show; none: not said
  uint64_t step = 0;                       ///< The lesson step to show, from 1; 0 if the link names none.
  uint32_t edition = 0;                    ///< 0 if the link names none; see linked_text().
  std::optional<Subject> view = {};        ///< The lab's view; none stands for Everything.
  std::optional<bool> follows = {};        ///< Whether the view follows the story; none leaves the default.
  bool operator==(const Link&) const = default;
};

/// Reads a whole address or its part from `#` on, with or without the `#`. Errors are one sentence; a newer version is one.
Result<Link> decode_link(std::string_view text);
/// The part of an address from `#` on.
std::string encode_link(const Link& link);

/// The scenario that comes with the program and has this id; empty if there is none.
std::string_view builtin_text(std::string_view id);
/// Returns the text that a built-in scenario had in earlier releases, or an empty string if it runs as it always did.
std::string_view released_text(std::string_view id);
/// Returns the text of the scenario that a link means, or an empty string if there is none. Actions and event numbers fit only
/// the text for which they were recorded, so a link that has either, but names no edition, means the released one.
std::string_view linked_text(const Link& link);
/// The run that a link means, at event 0.
Result<std::unique_ptr<Run>> open_link(const Link& link, bool uses_names = true);
/// What brings another person to the present moment of a run, which was read from `source`.
Link link_to(const Run& run, std::string_view source);

}  // namespace paxoscope
