// What the course answers, in the words that students use, and the neighbouring topics that it leaves out.
#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

namespace paxoscope::reference {

struct CommonQuestion {
  std::string_view text;  ///< Without its question mark.
  /// The point of the lesson's summary that answers it, counted from 1, or 0 for CommonQuestions::answer.
  /// Without one, the search chooses a sentence.
  std::optional<size_t> point = {};
};

struct CommonQuestions {
  std::string_view scenario;  ///< The ID of a built-in lesson or experiment.
  std::vector<CommonQuestion> questions;
  std::string_view answer = {};  ///< What the lesson shows, but does not say in a sentence.
  /// The names of the uncovered topics that lead to it, separated by commas.
  std::string_view nearest_to = {};
};

// These two come from data/search-topics.txt, and are empty until the page has fetched it.
std::span<const CommonQuestions> common_questions();
/// Each row has a topic's name and then other words for it, separated by commas.
std::span<const std::string_view> uncovered_topics();

/// If `query` names a topic that no lesson teaches, returns its name ("sharding"), and otherwise an empty
/// string.
std::string_view uncovered_topic(std::string_view query);

}  // namespace paxoscope::reference
