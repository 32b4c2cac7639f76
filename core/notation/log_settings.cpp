#include "notation/log_settings.h"

#include <algorithm>

#include "base/text.h"
#include "base/words.h"

namespace paxoscope::log_syntax {
namespace {

constexpr std::string_view kSizeWords = "n size servers nodes replicas";
constexpr std::string_view kOtherSettings = "quorum majority faults failures";

/// A name and a single number.
struct Assignment {
  std::string_view name;
  uint32_t number = 0;
  bool has_equals = false;
};

std::optional<Assignment> assignment_in(const Line& line) {
  const std::vector<Token>& tokens = line.tokens;
  if (tokens.empty() || tokens.size() > 2 || tokens.back().bracket != 0) return std::nullopt;
  std::string_view rest = tokens[0].text;
  const std::string_view name = take_until(rest, '=');
  if (tokens.size() == 2 && (!rest.empty() || !tokens[0].has_colon)) return std::nullopt;
  const std::optional<uint32_t> number = whole_number(tokens.size() == 2 ? tokens[1].text : rest);
  if (!number) return std::nullopt;
  return Assignment{name, *number, tokens.size() == 1 || tokens[1].follows_equals};
}

/// Returns whether two names are neighbours in the alphabet, or belong to one series such as S1, S2.
bool are_siblings(std::string_view a, std::string_view b) {
  const auto first = numbered_name(a), second = numbered_name(b);
  if (first && second) return first->prefix == second->prefix;
  const ServerId letter = lettered_server(a), other = lettered_server(b);
  return letter != 0 && other != 0 && (letter + 1 == other || other + 1 == letter);
}

bool is_setting(const Assignment& assignment, const Line& line, const std::vector<Line>& logs) {
  bool has_others = false, excludes_letter_f = false, others_use_equals = false;
  for (const Line& other : logs) {
    if (&other == &line || other.tokens.empty()) continue;
    if (are_siblings(assignment.name, other.tokens[0].text)) return false;
    const std::optional<Assignment> own = assignment_in(other);
    if (own && (is_listed(own->name, kSizeWords) || is_listed(own->name, "f"))) continue;
    has_others = true;
    // Beside a long name, "F: 1" may be a follower, but "f = 1" counts faults.
    excludes_letter_f |= numbered_name(other.tokens[0].text).has_value() ||
                         (assignment.name == "f" && assignment.has_equals && other.tokens[0].text.size() > 1);
    others_use_equals |= other.text.substr(0, other.text.find(':')).find('=') != std::string_view::npos;
  }
  return has_others &&
         (is_listed(assignment.name, kSizeWords) || is_listed(assignment.name, kOtherSettings) ||
          (is_listed(assignment.name, "f") && excludes_letter_f) ||
          (assignment.has_equals && !others_use_equals));
}

}  // namespace

std::optional<ClusterSize> take_cluster_size(std::vector<Line>& logs) {
  std::optional<ClusterSize> size;
  auto size_line = logs.end();
  // More lines than this are refused anyway.
  const auto end = logs.begin() + std::min<ptrdiff_t>(std::ssize(logs), 2 * ptrdiff_t{kMaxServers});
  for (auto line = logs.begin(); line != end; ++line) {
    const std::optional<Assignment> assignment = assignment_in(*line);
    if (!assignment || !is_setting(*assignment, *line, logs)) continue;
    // Beside "P: 1", "N: 2" may as well be a log.
    const bool is_letter_among_letters =
        assignment->name.size() == 1 && !assignment->has_equals &&
        std::any_of(logs.begin(), end, [&](const Line& other) {
          return &other != &*line && !other.tokens.empty() && other.tokens[0].text.size() == 1;
        });
    if (is_listed(assignment->name, kSizeWords) && !size && !is_letter_among_letters) {
      size = {assignment->number, line->place};
      size_line = line;
    } else {
      line->error = concat(quote(line->text), " could be a setting or a log; put '# ' before it, ",
                           "or write a log of one entry in brackets, as in 'A: [", assignment->number, "]'");
    }
  }
  if (size) logs.erase(size_line);
  return size;
}

}  // namespace paxoscope::log_syntax
