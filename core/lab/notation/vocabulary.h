// The words that mean the same in every kind of question. Each list is in lower case, with single spaces.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace paxoscope::notation {

/// A sentence that begins with one of these is a question, even without a question mark.
inline constexpr std::string_view kQuestionWords = "which who what why how explain";
/// A sentence with one of these is a question if it ends with a question mark.
inline constexpr std::string_view kAuxiliaryVerbs =
    "is are was were can could will would must may might should do does did has have";
inline constexpr std::string_view kProcessTitles =
    "process processor node server site client thread machine replica host user cpu core";
/// "Question: …" asks, and states nothing.
inline constexpr std::string_view kQuestionLabels = "question query claim exercise problem task prove verify";
inline constexpr std::string_view kDownWords = "down crashed crashes failed offline dead";
/// These say what became of a message or an operation, and are therefore no values.
inline constexpr std::string_view kOutcomeWords =
    "rejected refused ignored lost dropped chosen unknown pending timeout error fail fails failed";

/// Returns the name with this number in the series of `first`, which ends in digits: "S3" for "S1", "e03" for
/// "e01".
std::string series_name(std::string_view first, uint64_t number);
/// Returns whether `word` is one of `words`. Case is ignored.
bool is_listed(std::string_view word, std::string_view words);
bool equal_ignoring_case(std::string_view a, std::string_view b);
/// Case is ignored.
bool is_among(const std::vector<std::string>& names, std::string_view name);

}  // namespace paxoscope::notation
