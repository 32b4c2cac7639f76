// Marks the servers in text that was written without marks: in files and links of 0.3.0, and in the editor.
//
// A letter is marked only if the words around it show that it is a server. Any other stays as it is, and is
// reported to the author.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/file/scenario.h"

namespace paxoscope {

/// What the words of a text may refer to.
struct TextSubject {
  std::vector<std::string> names;     ///< One for each server. It is its letter if it has no other.
  std::vector<std::string> commands;  ///< A word in one of these may be a key or a value.
};

struct MarkedText {
  std::string text;
  ServerSet servers = 0;  ///< Those that `text` marks.
  /// The letters that may be servers but were not marked, each with a word beside it: "Plan B".
  std::vector<std::string> ambiguous = {};
  std::vector<std::string> articles = {};  ///< Each "A" that was taken for the article, as in "A leader".
};

/// Marks the servers that `text` calls by their letters or names. Doing it again changes nothing.
MarkedText mark_bare_servers(std::string_view text, const TextSubject& subject);
/// Does so in all of a scenario's texts, unless Scenario::marks_servers is set. Returns what is ambiguous.
std::vector<std::string> mark_bare_servers(Scenario& scenario);

}  // namespace paxoscope
