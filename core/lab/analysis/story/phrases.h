// The pieces from which a story's sentences are made, in a run's own names and its protocol's terms.
#pragma once

#include <string>
#include <vector>

#include "analysis/facts/cluster_facts.h"

namespace paxoscope {

struct Phrases {
  std::vector<std::string> names;
  ProtocolWords words;
  const char* change_word = "";  ///< See SubjectCatalogue for these four.
  const char* election_word = "";
  const char* chosen_word = "";
  const char* old_leader_rule = "";

  [[nodiscard]] std::string name(ServerId id) const { return server_name(names, id); }
  /// Returns "A, B and C".
  [[nodiscard]] std::string list(ServerSet servers) const;
  /// Returns "z=3", "entry 4 (term 2)" or "the stop-sign". A command keeps its case at the start of a
  /// sentence. `which` tells two changes of the members apart: "earlier ".
  [[nodiscard]] std::string entry(const EntryName& entry, bool begins_sentence = false,
                                  const char* which = "") const;
};

/// Appends `sentences`, if there are any.
void append_sentences(std::string& text, const std::string& sentences);
/// Returns the beginning of `text`, up to the end of its first sentence.
std::string first_sentence_of(const std::string& text);

}  // namespace paxoscope
