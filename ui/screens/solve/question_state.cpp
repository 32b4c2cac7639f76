#include "ui/screens/solve/question_state.h"

#include <algorithm>
#include <utility>

#include "solve/solve.h"

namespace paxoscope::ui {

const solve::Answer* QuestionState::selected_answer() const {
  return error_.empty() && selected_ < solution_.answers.size() ? &solution_.answers[selected_] : nullptr;
}

void QuestionState::read(solve::Depth depth) {
  depth_ = depth;
  Result<solve::Solution> solved = solve::solve_question(question_, depth);
  error_ = solved ? "" : solved.error().text;
  if (solved) solution_ = std::move(*solved);
  revealed_.resize(solution_.answers.size());
}

void QuestionState::ask(solve::Question question) {
  if (question.text == question_.text && question.protocol == question_.protocol &&
      (question_.is_stored || !question.is_stored || error_.empty()))
    return;
  question_ = std::move(question);
  revealed_.clear();
  selected_ = 0;
  read(solve::Depth::questions);
}

void QuestionState::set_revealed(size_t answer, bool revealed) {
  if (depth_ != solve::Depth::answers) read(solve::Depth::answers);
  revealed_[answer] = revealed ? 1 : 0;
  if (revealed) selected_ = answer;
}

void QuestionState::pick_event(uint32_t item) {
  if (selected_answer() == nullptr) return;
  const bool is_cut = selected_answer()->topic == solve::Topic::cut;
  const solve::Topic topic = is_cut ? solve::Topic::cut : solve::Topic::happened_before;
  const std::vector<solve::Answer>& answers = solution_.answers;
  const auto first = std::find_if(answers.begin(), answers.end(),
                                  [&](const solve::Answer& answer) { return answer.topic == topic; });
  if (first == answers.end()) return;
  selected_ = static_cast<size_t>(first - answers.begin());
  const std::vector<solve::DiagramItem>& items = solution_.diagram.items;
  std::vector<uint32_t> picked = first->subjects;
  const bool was_picked = std::find(picked.begin(), picked.end(), item) != picked.end();
  if (is_cut) {
    std::erase_if(picked, [&](uint32_t other) { return items[other].row == items[item].row; });
    if (!was_picked) picked.push_back(item);
    question_.cut = std::move(picked);
  } else if (!picked.empty() && picked.back() != item) {
    question_.compared = {picked.back(), item};
  }
  read(depth_);
}

}  // namespace paxoscope::ui
