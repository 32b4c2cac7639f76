#include "engine/file/answer_claim.h"

#include <algorithm>

#include "base/text.h"
#include "kinds/kinds.h"
#include "world/initial_logs.h"

namespace paxoscope {
namespace {

struct AnswerForm {
  std::string_view pattern;  ///< A word in capitals stands for an argument.
  AnswerKind kind;
  bool negated = false;
};

constexpr AnswerForm kAnswerForms[] = {
    {"only NAMES can win", AnswerKind::only_winners},
    {"NAME can win", AnswerKind::can_win},
    {"NAME cannot win", AnswerKind::can_win, true},
    {"NAME can win in term TERM", AnswerKind::can_win},
    {"NAME cannot win in term TERM", AnswerKind::can_win, true},
    {"NAME votes for NAME", AnswerKind::votes_for},
    {"NAME refuses NAME", AnswerKind::votes_for, true},
    {"OWNER log can be adopted", AnswerKind::log_adopted},
    {"OWNER log cannot be adopted", AnswerKind::log_adopted, true},
    {"safe up to INDEX", AnswerKind::safe_up_to},
    {"entry ENTRY is safe", AnswerKind::entry_lost, true},
    {"entry ENTRY can be lost", AnswerKind::entry_lost},
    {"entry ENTRY cannot be lost", AnswerKind::entry_lost, true},
    {"entry ENTRY can be committed", AnswerKind::entry_committed},
    {"entry ENTRY cannot be committed", AnswerKind::entry_committed, true},
    {"value NAME is chosen", AnswerKind::value_chosen},
    {"value NAME is not chosen", AnswerKind::value_chosen, true},
    {"value NAME can be chosen", AnswerKind::value_possible},
    {"value NAME cannot be chosen", AnswerKind::value_possible, true},
    {"no value is chosen", AnswerKind::nothing_chosen},
    {"any value can be chosen", AnswerKind::any_value},
    {"only NAMES can be chosen", AnswerKind::only_values},
    {"logs are possible", AnswerKind::logs_possible},
    {"logs are impossible", AnswerKind::logs_possible, true},
};

/// Stores `word` in `claim` if `slot` stands for an argument. Returns whether the word fits.
bool fill_slot(std::string_view slot, std::string_view word, AnswerClaim& claim) {
  const auto number = [](std::string_view digits) { return read_number(digits, UINT32_MAX); };
  if (slot == "NAME") {
    claim.names.emplace(claim.names.begin(), word);
  } else if (slot == "OWNER") {
    if (!word.ends_with("'s")) return false;
    claim.names.emplace_back(word.substr(0, word.size() - 2));
  } else if (slot == "NAMES") {
    for (size_t begin = 0; begin <= word.size(); begin += claim.names.back().size() + 1)
      claim.names.emplace_back(word.substr(begin, word.find(',', begin) - begin));
    return std::find(claim.names.begin(), claim.names.end(), "") == claim.names.end();
  } else if (slot == "INDEX") {
    claim.index = number(word).value_or(0);
    return number(word).has_value();
  } else if (slot == "TERM") {
    claim.term = number(word).value_or(0);
    return claim.term != 0;
  } else if (slot == "ENTRY") {
    const size_t dot = word.find('.');
    claim.index = number(word.substr(0, dot)).value_or(0);
    claim.term = dot == std::string_view::npos ? 0 : number(word.substr(dot + 1)).value_or(0);
    return claim.index != 0 && claim.term != 0;
  } else {
    return slot == word;
  }
  return true;
}

bool is_about_values(AnswerKind kind) {
  return kind >= AnswerKind::value_chosen && kind <= AnswerKind::only_values;
}

}  // namespace

bool begins_answer_claim(const WordReader& words) {
  const auto is_one_of = [](std::string_view word, std::initializer_list<std::string_view> all) {
    return std::find(all.begin(), all.end(), word) != all.end();
  };
  return is_one_of(words.peek(), {"only", "safe", "entry", "value", "logs"}) ||
         words.peek().ends_with("'s") ||
         is_one_of(words.peek(1), {"can", "cannot", "votes", "refuses", "value"});
}

Result<AnswerClaim> parse_answer_claim(std::string_view text) {
  const std::vector<std::string_view> words = split_words(text);
  for (const AnswerForm& form : kAnswerForms) {
    const std::vector<std::string_view> slots = split_words(form.pattern);
    AnswerClaim claim{form.kind, form.negated};
    bool fits = slots.size() == words.size();
    for (size_t i = 0; fits && i < slots.size(); ++i) fits = fill_slot(slots[i], words[i], claim);
    if (fits) return claim;
  }
  return fail(
      "expected a claim such as 'A can win', 'only A,B can win', 'B votes for A', 'safe up to 2', "
      "'entry 3.2 can be lost' (index.term), 'value x can be chosen' or 'any value can be chosen'");
}

bool applies_to(const AnswerClaim& claim, const ProtocolInfo& protocol) {
  const ProtocolTraits& traits = protocol.traits;
  if (traits.decides_one_value) return is_about_values(claim.kind) || claim.kind == AnswerKind::logs_possible;
  if (is_about_values(claim.kind) || !traits.has_log || !traits.keeps_disks ||
      !kind_of(protocol).elects_leaders || leaders_may_lack_entries(protocol))
    return false;
  if (claim.kind == AnswerKind::votes_for || (claim.kind == AnswerKind::can_win && claim.term != 0))
    return traits.leader_per_number;
  return claim.kind != AnswerKind::log_adopted || !traits.has_gaps;
}

Result<void> check_claimed_servers(const AnswerClaim& claim, const WorldConfig& world) {
  if (is_about_values(claim.kind)) return {};
  for (const std::string& name : claim.names)
    if (!contains(set_of(world.servers), find_named_server(world.initial_logs, name).value_or(0)))
      return fail(concat("there is no server ", quote(name), " in this cluster"));
  return {};
}

}  // namespace paxoscope
