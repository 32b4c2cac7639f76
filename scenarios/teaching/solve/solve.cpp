#include "scenarios/teaching/solve/solve.h"

#include "base/text.h"

namespace paxoscope::solve {

Result<Solution> solve_question(const Question& question, Depth depth) {
  if (question.text.size() > kMaxQuestionBytes)
    return fail(concat("the text is longer than ", kMaxQuestionBytes, " bytes; type one question at a time"));
  switch (question.kind) {
    case QuestionKind::logs:
      return solve_logs(question, depth);
    case QuestionKind::paxos:
      return solve_paxos(question, depth);
    case QuestionKind::history:
      return solve_history(question, depth);
    case QuestionKind::clocks:
      break;
  }
  return solve_clocks(question, depth);
}

}  // namespace paxoscope::solve
