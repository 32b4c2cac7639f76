#include "testing/simulation/state_difference.h"

#include <algorithm>
#include <map>
#include <span>

#include "base/hex.h"
#include "base/quantity.h"
#include "base/text.h"
#include "trace/text_pool.h"
#include "view/describe_text.h"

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

/// A row's name and its two values.
struct RowPair {
  std::string name;
  std::optional<std::string> one, other;
};

/// Pairs the rows by name, and omits the common beginning of long values that differ.
std::vector<RowPair> pair_rows(const StatePair& states) {
  std::map<std::string, RowPair> by_name;
  for (const auto& [name, value] : states.one.state.rows) by_name[name].one = value;
  for (const auto& [name, value] : states.other.state.rows) by_name[name].other = value;
  std::vector<RowPair> rows;
  for (auto& [name, row] : by_name) {
    const size_t omitted =
        row.one && row.other && row.one != row.other ? common_beginning(*row.one, *row.other) : 0;
    if (omitted != 0)
      for (std::string* value : {&*row.one, &*row.other}) value->replace(0, omitted, "…");
    rows.push_back({name, std::move(row.one), std::move(row.other)});
  }
  return rows;
}

/// Returns a few bytes of both snapshots in hexadecimal, from shortly before their first difference.
RowPair pair_snapshots(const StatePair& states) {
  constexpr size_t kShownBytes = 16, kContextBytes = 4;
  std::string one, other;
  for (const std::string& part : states.one.state.snapshot) one += part;
  for (const std::string& part : states.other.state.snapshot) other += part;
  const size_t same =
      one == other ? 0 : static_cast<size_t>(std::ranges::mismatch(one, other).in1 - one.begin());
  const size_t first = same - std::min(same, kContextBytes);
  const auto shown = [first](const std::string& bytes) {
    std::string text = first != 0 ? "…" : "";
    for (const char byte : bytes.substr(first, kShownBytes))
      append_item(text, " ", to_hex(static_cast<uint8_t>(byte), 2));
    return bytes.size() > first + kShownBytes ? text + " …" : text;
  };
  return {"(snapshot)", shown(one), shown(other)};
}

/// A phone's column is too narrow for "In the restored copy".
std::string heading(const LocatedState& state) {
  constexpr std::string_view kOmitted = "in the ";
  return capital(state.where.substr(state.where.starts_with(kOmitted) ? kOmitted.size() : 0));
}

}  // namespace

std::string in_quotes(std::string_view text) {
  traces::TextPool texts;
  return concat("“", texts.shown(texts.intern(text)), "”");
}

std::vector<std::string> state_difference(const StatePair& states) {
  constexpr size_t kMaxListed = 6;
  const auto shown = [](const std::optional<std::string>& value, const LocatedState& state) {
    return concat(value ? in_quotes(*value) : "missing", " ", state.where);
  };
  std::vector<std::string> sentences;
  size_t differing = 0;
  for (const RowPair& row : pair_rows(states))
    if (row.one != row.other && ++differing <= kMaxListed)
      sentences.push_back(concat(in_quotes(row.name), " is ", shown(row.one, states.one), ", but ",
                                 shown(row.other, states.other), "."));
  if (differing > kMaxListed)
    sentences.push_back(quantity(differing - kMaxListed, "more row differs", "more rows differ") + ".");
  return sentences;
}

std::vector<std::array<std::string, 3>> state_table(const StatePair& states) {
  constexpr size_t kMaxRows = 12;  // The failure's story is below the table.
  if (states.one.where.empty()) return {};
  std::vector<RowPair> rows = pair_rows(states);
  // Clang 14 cannot compile std::ranges::stable_partition.
  std::stable_partition(rows.begin(), rows.end(), [](const RowPair& row) { return row.one != row.other; });
  if (rows.empty() || rows.front().one == rows.front().other)
    rows.insert(rows.begin(), pair_snapshots(states));
  if (states.one.answer && states.other.answer && states.one.answer != states.other.answer)
    rows.insert(rows.begin(), {"(answer)", states.one.answer, states.other.answer});

  std::vector<std::array<std::string, 3>> table = {{"", heading(states.one), heading(states.other)}};
  for (const RowPair& row : std::span(rows).first(std::min(rows.size(), kMaxRows)))
    table.push_back({row.name, row.one.value_or("(missing)"), row.other.value_or("(missing)")});
  if (rows.size() > kMaxRows) table.push_back({quantity(rows.size() - kMaxRows, "more row"), "…", "…"});
  return table;
}

}  // namespace paxoscope::simulation
