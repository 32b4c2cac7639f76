// Finds the tuples in which exams print an acceptor's state, such as "(20, x)".
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "notation/translator/log_layout.h"

namespace paxoscope::log_syntax {

/// Returns `text` with a word in each pair of empty brackets, which would otherwise leave no word.
std::string with_empty_tuples(std::string_view text);

/// Returns `text` with the usual keywords for rarer ones, such as "n_h" and "nothing". These are also valid
/// names and values, so the result is only for text that cannot be read as it is.
std::string with_usual_keywords(std::string_view text);

/// Returns whether `word` stands for no ballot or no value: "⊥", "null" or "-1".
bool is_absent(const Word& word);

/// Returns the number of words, 2 or 3, of the tuple with which `words` begin; otherwise 0. At most one of
/// them is neither a number nor absent.
size_t tuple_length(std::span<const Word> words);

/// Returns one line for each acceptor, named A, B and so on, if `lines` list their states without names.
/// Otherwise the result has no logs.
Layout name_acceptors(std::span<const Row> lines);

}  // namespace paxoscope::log_syntax
