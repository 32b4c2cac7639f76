// Finds the steps in which lectures print an acceptor's history, such as "p3 a3x".
#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "notation/translator/log_words.h"

namespace paxoscope::log_syntax {

struct TypedStep {
  size_t length = 0;  ///< Its number of words; 0 if there is no step.
  uint32_t round = 0;
  std::optional<uint32_t> owner = {};  ///< The 1 of the ballot "3.1".
  std::string_view value = {};         ///< Empty for a promise.
};

/// Returns the step with which `words` begin: "p3" promises ballot 3, and "a3x" accepts x in it. With
/// `all_forms`, "P3.1", "A3.1X", "prepare(3)", "promise(3)" and "accept(3, x)" are steps too.
TypedStep step_at(std::span<const Word> words, bool all_forms);

}  // namespace paxoscope::log_syntax
