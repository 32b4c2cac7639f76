#include "notation/titled_names.h"

#include <algorithm>

#include "base/ascii.h"
#include "notation/vocabulary.h"

namespace paxoscope::notation {
namespace {

/// A title and its name, or a name alone that begins a process's line.
struct Mention {
  Line* line = nullptr;
  size_t at = 0;
  std::string title = {};    ///< Its first letters, in lower case, so that a processor is a process.
  std::string process = {};  ///< The short name, in lower case.
  bool begins_line = false;
  bool has_colon = false;
  bool is_numbered = false;
};

/// Prose may call one process a node and a site. Two lines that begin like that are about two processes.
bool are_distinct(const Mention& a, const Mention& b) {
  if (a.process != b.process || a.title == b.title) return false;
  if (a.title.empty() || b.title.empty()) {
    const Mention& titled = a.title.empty() ? b : a;
    // As in "Server 1 sends m to P1".
    const bool shares_line = std::any_of(titled.line->tokens.begin(), titled.line->tokens.end(),
                                         [&](const Token& token) { return token.is(titled.process); });
    return (titled.has_colon || shares_line) && titled.is_numbered && titled.title[0] != titled.process[0];
  }
  const bool may_be_synonyms = is_listed(a.title, "proc node") || is_listed(b.title, "proc node");
  const bool is_client_and_server = is_listed(a.title, "clie user") != is_listed(b.title, "clie user") &&
                                    (a.line == b.line || (a.title != "proc" && b.title != "proc"));
  return (a.has_colon && b.has_colon) || (a.begins_line && b.begins_line && !may_be_synonyms) ||
         is_client_and_server;
}

}  // namespace

void separate_titled_names(std::vector<Line>& lines, ShortName short_name) {
  std::vector<Mention> mentions;
  for (Line& line : lines) {
    if (line[1].is(":")) mentions.push_back({&line, 0, "", ascii_lowercase(line[0].text), true, true});
    for (size_t at = 0; at + 1 < line.tokens.size(); ++at) {
      const std::string& name = line[at + 1].text;
      if (!line[at].is(kProcessTitles) || line[at + 1].kind == TokenKind::mark ||
          (name.size() > 1 && !is_ascii_digit(name.back()) && name[0] == ascii_lower(name[0])))
        continue;
      mentions.push_back({&line, at, ascii_lowercase(line[at].text.substr(0, 4)),
                          ascii_lowercase(short_name(line[at], line[at + 1])), at == 0, line[at + 2].is(":"),
                          line[at + 1].kind == TokenKind::number});
    }
  }
  std::vector<std::string> shared;
  for (const Mention& mention : mentions)
    if (std::any_of(mentions.begin(), mentions.end(),
                    [&](const Mention& other) { return are_distinct(mention, other); }))
      shared.push_back(mention.process);
  for (auto mention = mentions.rbegin(); mention != mentions.rend(); ++mention) {
    if (mention->title.empty() || std::find(shared.begin(), shared.end(), mention->process) == shared.end())
      continue;
    std::vector<Token>& tokens = mention->line->tokens;
    const auto title = tokens.begin() + static_cast<ptrdiff_t>(mention->at);
    title->text[0] = static_cast<char>(ascii_lower(title->text[0]) - 'a' + 'A');
    title->text += title[1].text;
    title->end = title[1].end;
    tokens.erase(title + 1);
  }
}

}  // namespace paxoscope::notation
