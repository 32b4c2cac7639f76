// Marks the servers in text that was written without marks: in files and links of 0.3.0, and in the editor.
//
// A letter is marked only if the words around it show that it is a server. Any other stays as it is, and is
// reported to the author.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/file/scenario.h"

namespace paxoscope {

/// What the words of a text may refer to.
class TextSubject {
 public:
  /// `names` has one for each server, which is its letter if it has no other. Without `uses_letters`, a bare
  /// letter is not a server that has another name.
  explicit TextSubject(std::vector<std::string> names, bool uses_letters = true)
      : names_(std::move(names)), uses_letters_(uses_letters) {}

  /// Notes that the words of `command` are keys or values.
  void add_command(std::string_view command);
  /// Returns the server that has this letter or name, or 0. Without a mark, a name does not count if
  /// it is a number or a common word, such as "a" or "on".
  [[nodiscard]] ServerId server_called(std::string_view word, bool is_marked = false) const;
  /// Returns whether `word` can stand for server `id` without a mark.
  [[nodiscard]] bool needs_no_mark(std::string_view word, ServerId id) const {
    return uses_letters_ || word == name_of(id);
  }
  [[nodiscard]] const std::string& name_of(ServerId id) const { return names_[id - 1]; }
  /// Returns whether a server's letter or name is also a key or a value.
  [[nodiscard]] bool is_value(std::string_view word) const;

 private:
  std::vector<std::string> names_;
  bool uses_letters_;
  std::vector<std::string> values_;
};

struct MarkedText {
  std::string text;
  ServerSet servers = 0;  ///< Those that `text` marks.
  /// The letters that may be servers but were not marked, each with a word beside it: "Plan B".
  std::vector<std::string> ambiguous = {};
  std::vector<std::string> articles = {};  ///< Each "A" that was taken for the article, as in "A leader".
  /// The marked letters that only follow a preposition, each as written and as shown: "in C" and "in S3".
  std::vector<std::pair<std::string, std::string>> presumed = {};
};

/// Marks the servers that `text` calls by their letters or names.
MarkedText mark_bare_servers(std::string_view text, const TextSubject& subject);
/// Does so in all of a scenario's texts, unless Scenario::marks_servers is set. It then sets that,
/// Scenario::ambiguous_letters and Scenario::letters_warning.
void mark_bare_servers(Scenario& scenario);

}  // namespace paxoscope
