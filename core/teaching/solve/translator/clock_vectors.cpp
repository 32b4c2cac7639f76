// Reads a question that gives vector timestamps, such as "f: (2,7,1)", instead of an execution.
#include <algorithm>
#include <optional>

#include "base/quantity.h"
#include "base/text.h"
#include "notation/vocabulary.h"
#include "solve/translator/clock_translator.h"

namespace paxoscope::solve::clocks {
namespace {

constexpr const char* kVectorForm = "give each timestamp a line, as in 'f: [2,7,1]'";

/// Returns the name before the vector at `at`: the f of "f: [1,0]", "f [1,0]" or "V(f) = [1,0]". It erases
/// the name's words.
std::string take_name_before(Statement& statement, size_t& at) {
  const size_t colon = at - (statement.is(at - 1, kAssignment) ? 1 : 0);
  const bool is_call = statement.matches({kAnyName, kOpen, kAnyName, kClose}, colon - 4);
  if (!is_call && !statement.is(colon - 1, colon < at && !statement.is_question ? kAnyName : kName))
    return {};
  std::string name = statement.words[colon - (is_call ? 2 : 1)].text;
  for (const size_t first = colon - (is_call ? 4 : 1); at > first;) statement.erase(--at);
  return name;
}

/// Returns whether a question asks if the second vector precedes the first, or nothing if that is unclear.
/// They stood at `first` and `second`. The direction comes from a relation between them, or from one that
/// relates the word "second", which is then erased.
std::optional<bool> asks_in_reverse(Statement& statement, size_t first, size_t second) {
  const auto find_word = [&](std::string_view words, size_t at) {
    while (at < statement.size() && !notation::is_listed(statement.words[at].text, words)) ++at;
    return at;
  };
  // An unknown word may be a relation, as in "[1,0] is preceded by [1,1]", unless it labels a vector.
  for (size_t at = first; at < second; ++at)
    if (statement.is(at, kOther | kWord) && !statement.is(at + 1, kAssignment) &&
        !notation::is_listed(statement.words[at].text, "versus or equal equals come comes occur occurs"))
      return std::nullopt;
  constexpr std::string_view kRelations = "before after precede precedes ≺ < > -> <-";
  const size_t relation = find_word(kRelations, first);
  if (relation < second) {
    // Opposite relations are clear in "before or after", but not in "before the one after".
    for (size_t at = relation, next = 0; (next = find_word(kRelations, at + 1)) < second; at = next)
      if (statement.reverses_order(at, at + 1) != statement.reverses_order(next, next + 1) &&
          !equal_ignoring_case(statement.words[next - 1].text, "or") &&
          (statement.words[next - 1].text != "," || next != at + 2))
        return std::nullopt;
    return statement.reverses_order(first, second);
  }
  const size_t latter = find_word("second latter", second);
  // Neither a request to compare the two nor "before or after" has a direction.
  const bool only_compares =
      latter == statement.size() && statement.mentions("compare concurrent relation relationship related ||");
  if (relation == statement.size() || only_compares) return false;
  if (find_word(kRelations, relation + 1) < statement.size())
    return find_word("or", relation) == relation + 1 ? std::optional(false) : std::nullopt;
  // As in "Given [1,0] and [1,1], does the second happen after the first?"
  if (latter == statement.size() || statement.is(latter - 1, kAt) || find_word("or", latter) < relation)
    return std::nullopt;
  const bool is_reversed = statement.reverses_order(relation, relation + 1) != (latter < relation);
  statement.erase(latter);
  return is_reversed;
}

/// Returns whether the statement has ≤ or ≥, in any spelling.
bool has_or_equal(const Statement& statement) {
  for (size_t at = 0; at < statement.size(); ++at)
    if ((statement.is(at + 1, kEquals) && notation::is_listed(statement.words[at].text, "< >")) ||
        (statement.is(at - 1, kEquals) && statement.is(at + 1, kVector) && statement.words[at].text == "<"))
      return true;
  return statement.mentions("≤ ≥ <= >=");
}

Result<void> read_vectors(Statement& statement, Draft& execution) {
  std::vector<Event>& events = execution.events;
  const size_t before = events.size();
  size_t named = 0, first_place = 0, last_place = 0;
  statement.drop(kEventNoun | kHas | kCondition);
  for (size_t at = 0; (at = statement.find(kVector, at)) < statement.size(); statement.erase(at)) {
    Event event{.name = take_name_before(statement, at), .line = statement.line};
    event.clock.counters = statement.words[at].numbers;
    if (events.size() == before) first_place = at;
    last_place = at;
    named += event.name.empty() ? 0 : 1;
    if (event.name.empty()) event.name = concat("v", events.size() + 1);
    if (!events.empty() && events[0].clock.counters.size() != event.clock.counters.size())
      return refuse(statement.line, concat(vector_text(event.clock), " has ",
                                           quantity(event.clock.counters.size(), "component"), ", but ",
                                           vector_text(events[0].clock), " has ",
                                           events[0].clock.counters.size(), "; give all the same length"));
    if (Result<void> added = execution.add_event(std::move(event)); !added) return added;
  }
  const size_t count = events.size() - before;
  const bool compares = statement.is_question || statement.has(kCompare) || statement.mentions("vs versus");
  const Kinds allowed = compares ? ~(kName | kNumber | kStart | kCut | kVerb) : kSeparator | kOpen | kClose;
  if ((named != 0 && named != count) || statement.has(~allowed) ||
      (!compares && statement.has(kOpen) != statement.has(kClose)))
    return refuse(statement.line, concat("cannot read ", quote(statement.text), "; ", kVectorForm));
  if (compares && count == 2 && execution.compared.size() < size_t{2} * kMaxQuestions) {
    const auto first = static_cast<uint32_t>(before);
    const std::optional<bool> is_reversed = asks_in_reverse(statement, first_place, last_place);
    if (!is_reversed)
      return refuse(statement.line,
                    "it is unclear which vector should be the earlier; ask as in 'Is [1,0] < [1,1]?'");
    const uint32_t swap = *is_reversed ? 1 : 0;
    execution.compared.insert(execution.compared.end(), {first + swap, first + 1 - swap});
  }
  execution.skip_unknown_words(statement);
  statement.words.clear();
  return {};
}

}  // namespace

Result<void> read_given_vectors(std::vector<Statement>& statements, Draft& execution) {
  execution.has_given_vectors = true;
  execution.processes = {{.name = "", .start = {0, {0}}}};
  if (const auto found = std::find_if(statements.begin(), statements.end(), has_or_equal);
      found != statements.end())
    return refuse(found->line, "compare with < or >; the answer also says whether the vectors are equal");
  for (Statement& statement : statements)
    if (Result<void> read = statement.has(kVector) ? read_vectors(statement, execution) : Result<void>();
        !read)
      return read;
  std::vector<Event>& events = execution.events;
  if (events.size() < 2) return refuse(events[0].line, concat("there is only one timestamp; ", kVectorForm));
  execution.asks_for_concurrent_pairs = true;
  return {};
}

}  // namespace paxoscope::solve::clocks
