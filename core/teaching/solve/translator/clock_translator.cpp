#include "solve/translator/clock_translator.h"

#include <algorithm>

#include "base/text.h"
#include "notation/vocabulary.h"

namespace paxoscope::solve::clocks {

void Draft::skip_unknown_words(const Statement& statement) {
  constexpr std::string_view kQuestionFillers =
      "between come comes causal vs versus or possible valid legal total ordering sequence occur we say "
      "according";
  std::string words;
  for (const Word& word : statement.words)
    if ((word.kind & (kWord | kOther | kNumber)) != 0 && !notation::is_listed(word.text, kQuestionFillers))
      append_item(words, " ", word.text);
  add_skipped(skipped, statement.line, words);
}

void Draft::warn(Reading reading, const std::string& text) {
  const uint32_t bit = 1U << static_cast<uint32_t>(reading);
  if ((warned & bit) == 0) append_item(warning, "; ", text);
  warned |= bit;
}

Result<Draft> translate_execution(std::string_view text) {
  Draft execution;
  Result<std::vector<Statement>> split = split_statements(text, execution.skipped);
  if (!split) return tl::unexpected<Error>(split.error());
  std::vector<Statement>& statements = *split;
  Result<void> done = read_events(statements, execution);
  const bool gives_vectors = execution.processes.empty() &&
                             std::any_of(statements.begin(), statements.end(), [](const Statement& one) {
                               return one.has(kVector) && !one.has(kStart | kCut);
                             });
  if (done)
    done = gives_vectors ? read_given_vectors(statements, execution) : arrange_events(statements, execution);
  if (done) done = read_facts(statements, execution);
  if (done && !gives_vectors) done = match_endpoints(execution);
  if (!done) return tl::unexpected<Error>(done.error());
  return execution;
}

}  // namespace paxoscope::solve::clocks
