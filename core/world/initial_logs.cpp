#include "world/initial_logs.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "base/text.h"
#include "view/observation.h"
#include "world/action.h"

namespace paxoscope {
namespace {

Result<void> begin_initial_log(std::string_view name, std::vector<InitialLog>& logs) {
  const char letter = name[0] >= 'a' && name[0] <= 'z' ? static_cast<char>(name[0] - 'a' + 'A') : name[0];
  const auto server = parse_server(std::string(1, letter));
  if (name.size() != 1 || !server)
    return fail(concat(quote(name), " is neither a server (A to P) nor a term; write a log as 'A: 1 1 2'"));
  for (const InitialLog& log : logs)
    if (log.server == *server)
      return fail(concat("server ", server_label(*server), " has two logs; remove one"));
  logs.push_back({*server});
  return {};
}

Result<void> append_initial_term(std::string_view word, InitialLog& log) {
  uint32_t term = 0;
  const char* end = word.data() + word.size();
  const auto [rest, failure] = std::from_chars(word.data(), end, term);
  if (failure != std::errc() || rest != end || term == 0 || term > kMaxInitialTerm)
    return fail(concat("the term ", quote(word), " must be a whole number from 1 to ", kMaxInitialTerm));
  if (log.terms.size() == kMaxInitialEntries)
    return fail(concat("an initial log can have at most ", kMaxInitialEntries, " entries"));
  log.terms.push_back(term);
  return {};
}

/// Takes the server with the most entries of a term for its leader, which held all of them.
Ballot initial_ballot(const WorldConfig& config, uint32_t term) {
  Ballot ballot{term, 0, 0};
  std::ptrdiff_t most = 0;
  for (const InitialLog& log : config.initial_logs) {
    const auto held = std::count(log.terms.begin(), log.terms.end(), term);
    if (held <= most) continue;
    most = held;
    ballot.server = log.server;
  }
  return ballot;
}

}  // namespace

Result<void> parse_initial_logs(std::string_view line, std::vector<InitialLog>& logs) {
  constexpr std::string_view kSeparators = " \t\r:,;";
  const size_t before = logs.size();
  for (size_t at = line.find_first_not_of(kSeparators); at != std::string_view::npos;) {
    const size_t end = std::min(line.find_first_of(kSeparators, at), line.size());
    const std::string_view word = line.substr(at, end - at);
    const bool is_term = (word[0] >= '0' && word[0] <= '9') || word[0] == '-';
    if (is_term && logs.size() == before) return fail("a log must begin with its server, as in 'A: 1 1 2'");
    if (auto read = is_term ? append_initial_term(word, logs.back()) : begin_initial_log(word, logs); !read)
      return read;
    at = line.find_first_not_of(kSeparators, end);
  }
  return {};
}

std::string format_initial_log(const InitialLog& log) {
  std::string text = server_label(log.server) + ":";
  for (const uint32_t term : log.terms) text += concat(" ", term);
  return text;
}

bool has_initial_entries(const WorldConfig& config) {
  return std::any_of(config.initial_logs.begin(), config.initial_logs.end(),
                     [](const InitialLog& log) { return !log.terms.empty(); });
}

InitialState<Command> initial_state(const WorldConfig& config, ServerSet members, ServerId id) {
  std::vector<std::pair<uint32_t, size_t>> distinct;  // Term and position of every entry.
  for (const InitialLog& log : config.initial_logs)
    for (size_t i = 0; i < log.terms.size(); ++i) distinct.emplace_back(log.terms[i], i);
  std::sort(distinct.begin(), distinct.end());
  distinct.erase(std::unique(distinct.begin(), distinct.end()), distinct.end());

  InitialState<Command> state{members, config.first_leader, {}};
  if (!distinct.empty()) state.highest = initial_ballot(config, distinct.back().first);
  for (const InitialLog& log : config.initial_logs) {
    for (size_t i = 0; i < log.terms.size() && log.server == id; ++i) {
      const auto found = std::lower_bound(distinct.begin(), distinct.end(), std::pair(log.terms[i], i));
      const auto number = static_cast<uint32_t>(found - distinct.begin()) + 1;
      state.entries.push_back({initial_ballot(config, log.terms[i]), number,
                               Command::make(0, Command::kLastProposalNumber + number, concat("e", number))});
    }
  }
  return state;
}

}  // namespace paxoscope
