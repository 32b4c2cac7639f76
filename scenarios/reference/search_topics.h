// What the course answers, in the words that students use, and the neighbouring topics that it leaves out.
#pragma once

#include <span>
#include <string_view>

namespace paxoscope::reference {

struct CommonQuestions {
  std::string_view scenario;   ///< The ID of a built-in lesson or experiment.
  std::string_view questions;  ///< The questions that it answers, each ending in a question mark.
};

/// These are compiled in, so that the page can answer questions before it has fetched the lessons' texts.
std::span<const CommonQuestions> common_questions();

/// If `query` names a topic that no lesson teaches, returns its name ("sharding"), and otherwise an empty
/// string.
std::string_view uncovered_topic(std::string_view query);

}  // namespace paxoscope::reference
