// Compares the text of a lesson step with its picture.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "engine/file/scenario.h"
#include "view/observation.h"

namespace paxoscope {

/// The names of things in a text or a picture, such as "x=1", "index 2", "term 3" and "Prepare".
struct NamedThings {
  std::set<std::string> entries;
  std::set<std::string> epochs;
  std::set<std::string> messages;
};

/// Returns what `text` names. `sides` are the runs that it is about, whose protocols have the words.
NamedThings things_named_in(std::string_view text, const std::vector<Observation>& sides);

/// Plays the lesson with its own seed. Returns a sentence for each entry, ballot or message that a step names
/// but does not show, and for each subject that it emphasizes in vain. Steps that are never reached are left
/// to check_lesson().
std::vector<std::string> check_pictures(const Scenario& scenario);

/// Returns whether `text` contains `words`, other than inside a longer word or number.
bool has_whole_words(std::string_view text, std::string_view words);

}  // namespace paxoscope
