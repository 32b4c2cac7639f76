#include "solve/solve.h"

#include "base/plain_line.h"
#include "base/text.h"
#include "notation/translator/log_reader.h"

namespace paxoscope::solve {
namespace {

Result<Solution> solve_by_kind(const Question& question, Depth depth) {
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

/// Says how to type what a skipped sentence states, in the order of QuestionKind.
constexpr std::string_view kFactAdvice[] = {
    kStateAdvice,
    "give every acceptor a line, such as 'E: empty' or 'E: (3, x) down', or list them as in 'acceptors: K, "
    "L, M'",
    "type every operation as in 'P1: write(x,1) 0-2', and an initial value as in 'initially x = 0'",
    "give every process a line, such as 'P1: a b', and type every message as in 'a -> d'"};

}  // namespace

Result<Solution> solve_question(const Question& question, Depth depth) {
  if (question.text.size() > kMaxQuestionBytes)
    return fail(concat("the text is longer than ", kMaxQuestionBytes, " bytes; type one question at a time"));
  Result<Solution> solution = solve_by_kind(question, depth);
  if (!solution) return solution;
  std::vector<std::string> names;
  names.reserve(solution->diagram.rows.size());
  for (const DiagramRow& row : solution->diagram.rows) names.push_back(row.name);
  std::vector<notation::Doubt>& doubts = solution->doubts;
  doubt_skipped_facts(solution->skipped, names, kFactAdvice[static_cast<size_t>(question.kind)], doubts);
  const auto describe = [](const notation::Doubt& doubt) {
    return concat("line ", doubt.line, ": ", plain_line(doubt.text));
  };
  if (!doubts.empty() && !question.is_stored) return fail(describe(first_doubt(doubts)));
  for (const notation::Doubt& doubt : doubts)
    if (solution->warning.find(plain_line(doubt.text)) == std::string::npos)
      append_item(solution->warning, "; ", describe(doubt));
  return solution;
}

}  // namespace paxoscope::solve
