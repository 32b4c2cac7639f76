// Formats ballots, sets of servers and shadow entries with the servers' names. `names` are those of A, B, C…;
// without any, the servers have their letters. See also server_name().
#pragma once

#include <span>
#include <string>
#include <vector>

#include "base/rules.h"
#include "base/text.h"
#include "view/describe_text.h"
#include "view/observation.h"

namespace paxoscope {

/// Returns "5·S1". It is epoch_label() with names.
std::string ballot_name(const std::vector<std::string>& names, const Epoch& epoch);

/// Returns "S1, S2", or "" if there are no servers.
template <class Servers>
std::string name_list(const std::vector<std::string>& names, const Servers& servers,
                      const char* separator = ", ") {
  std::string text;
  for (const ServerId id : servers) append_item(text, separator, server_name(names, id));
  return text;
}
std::string name_list(const std::vector<std::string>& names, ServerSet servers, const char* separator = ", ");
/// Returns "S1", "S1 and S2" or "S1, S2 and S3".
std::string listed_names(const std::vector<std::string>& names, ServerSet servers);

/// Returns "S2#3". It is shadow_name() with names.
std::string shadow_entry_name(const std::vector<std::string>& names, const ShadowEntry& entry);
/// Returns "S2#3 · 1·S1", or only the name while the entry has no ballot.
std::string shadow_entry_label(const std::vector<std::string>& names, const ShadowEntry& entry);
/// Describes the hand-over in a few words: "follows 2·S2".
std::string hand_over_summary(const std::vector<std::string>& names, const ElectionView& election);
/// Returns what render_note() does, with names.
NoteView render_named_note(const std::vector<std::string>& names, const Note& note,
                           std::span<const RuleInfo> rules);

}  // namespace paxoscope
