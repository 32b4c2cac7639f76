#include "testing/simulation/state_difference.h"

#include <algorithm>
#include <set>

#include "base/quantity.h"
#include "base/text.h"
#include "trace/text_pool.h"

namespace paxoscope::simulation {
namespace {

/// Returns how many leading bytes to omit so that a shortened value still shows the first difference.
size_t common_beginning(const std::string& one, const std::string& other) {
  constexpr size_t kContextBytes = 24;
  size_t same = static_cast<size_t>(std::ranges::mismatch(one, other).in1 - one.begin());
  if (same <= 2 * kContextBytes) return 0;
  same -= kContextBytes;
  const auto continues_character = [](char byte) { return (static_cast<uint8_t>(byte) & 0xC0U) == 0x80U; };
  while (same > 0 && continues_character(one[same])) --same;
  return same;
}

}  // namespace

std::string in_quotes(std::string_view text) {
  traces::TextPool texts;
  return concat("“", texts.shown(texts.intern(text)), "”");
}

std::vector<std::string> state_difference(const LocatedState& one, const LocatedState& other) {
  constexpr size_t kMaxListed = 6;
  std::set<std::string> names;
  for (const StateDescription* rows : {&one.rows, &other.rows})
    for (const auto& row : *rows) names.insert(row.first);

  std::vector<std::string> sentences;
  size_t differing = 0;
  for (const std::string& name : names) {
    const auto left = one.rows.find(name), right = other.rows.find(name);
    const bool has_both = left != one.rows.end() && right != other.rows.end();
    if ((has_both && left->second == right->second) || ++differing > kMaxListed) continue;
    const size_t omitted = has_both ? common_beginning(left->second, right->second) : 0;
    const auto shown = [&](const LocatedState& state, StateDescription::const_iterator row) {
      if (row == state.rows.end()) return "missing " + state.where;
      return concat(in_quotes(concat(omitted != 0 ? "…" : "", row->second.substr(omitted))), " ",
                    state.where);
    };
    sentences.push_back(
        concat(in_quotes(name), " is ", shown(one, left), ", but ", shown(other, right), "."));
  }
  if (differing > kMaxListed)
    sentences.push_back(quantity(differing - kMaxListed, "more row differs", "more rows differ") + ".");
  return sentences;
}

}  // namespace paxoscope::simulation
