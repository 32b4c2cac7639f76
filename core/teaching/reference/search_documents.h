// What the search looks through: the reference pages and the built-in scenarios, as documents.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/pages.h"
#include "reference/passages.h"
#include "scenarios/builtin.h"

namespace paxoscope::reference {

/// The groups of search results, in their default order.
enum class ResultGroup : uint8_t {
  glossary,
  lessons,
  experiments,
  rules,
  messages,
  sheets,
  practice,
  features
};

/// Returns the heading of `group`: "Glossary".
std::string_view group_title(ResultGroup group);

/// The screens that a result can open.
enum class TargetScreen : uint8_t {
  practice,
  course,
  lab,
  exam_setup,
  assignment_setup,
  marking,
  // The tabs of the Solve screen, in their order.
  solve_logs,
  solve_paxos,
  solve_history,
  solve_clocks,
  clock_example,  ///< The lab, with its example of vector clocks.
  two_proposers,  ///< The lab, ready for a duel.
  atlas,
  comparison,  ///< The book's comparison of the protocols.
  count,
};

/// What a search result opens: a page of the reference, or else a scenario, or else a screen.
struct SearchTarget {
  Location location = {};
  std::string scenario = {};        ///< The ID of a built-in scenario.
  std::optional<size_t> step = {};  ///< The zero-based step of a lesson. If unset, it opens at its beginning.
  TargetScreen screen = TargetScreen::practice;
};

struct SearchDocument {
  ResultGroup group = ResultGroup::glossary;
  std::string title;
  std::string protocol;  ///< The protocol to which it belongs, or with which it is played. May be empty.
  std::string code;      ///< A rule's code. Empty for other documents.
  SearchTarget target;
  std::vector<NormalizedText> names = {};  ///< The title, followed by its aliases.
  std::vector<Passage> passages = {};      ///< The first one describes the document. Never empty.
  std::vector<std::string> headings = {};  ///< Its aliases, and the questions that it answers.
  /// By heading: the position of the passage that answers it, or 0. It may be shorter than `headings`.
  std::vector<size_t> answers = {};
  bool is_about_protocol = true;     ///< False if the protocol only supplies a lesson's run.
  std::string_view nearest_to = {};  ///< See CommonQuestions.
};

/// Returns the document for something that the app can do, and that starts on `screen`.
SearchDocument feature_document(const std::string& title, TargetScreen screen, std::string_view description);

/// Returns a document for every page and row of the reference, the practice questions and the main features.
std::vector<SearchDocument> reference_documents();

/// Returns the document for a built-in scenario. If `toml` is empty or invalid, it has no captions.
SearchDocument scenario_document(const BuiltinScenario& entry, std::string_view toml);

}  // namespace paxoscope::reference
