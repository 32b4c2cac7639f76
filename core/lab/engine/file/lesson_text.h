// What a program can see of a lesson's wording: lengths, words of other protocols, names and numbers that no claim covers, and
// phrases that answer a question before it is asked.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "engine/file/scenario.h"

namespace paxoscope {

/// The most words that a step's text, a title and a question may have.
inline constexpr size_t kMaxLessonTextWords = 55, kMaxLessonTitleWords = 8, kMaxLessonQuestionWords = 30;

/// Returns a sentence for each thing that is wrong.
/// Narrated step i may also mention the names, values and numbers in `on_screen[i]` without claiming them.
std::vector<std::string> check_wording(const Scenario& scenario, const std::vector<std::set<std::string>>& on_screen);

/// Returns `text` without the characters that mark **bold** and `code`.
std::string without_marks(std::string text);
/// "step 4 (Done)": a told step, counted from 0.
std::string step_name(const Scenario& scenario, size_t told);
/// The told steps, as positions in the scenario's.
std::vector<size_t> told_steps(const Scenario& scenario);
/// The first phrase of `phrases` that `text` has, in whatever case; "" if it has none.
std::string phrase_in(const std::string& text, const std::vector<std::string>& phrases);

}  // namespace paxoscope
