#include "ui/cli/solve.h"

#include <algorithm>
#include <fstream>
#include <iostream>

#include "base/words.h"
#include "history/readers/text_input.h"
#include "solve/solve.h"
#include "ui/cli/command.h"
#include "ui/cli/reports/solution_report.h"

namespace paxoscope::command {
namespace {

/// Returns the text as UTF-8 with "\n" line endings. It stops once the text is too long to be a question.
Result<std::string> read_question_text(const std::string& path) {
  std::ifstream file;
  if (path != "-") file.open(path, std::ios::binary);
  std::istream& stream = path == "-" ? std::cin : file;
  histories::TextInput input(
      [&stream](char* buffer, size_t capacity) -> Result<size_t> {
        if (!stream.read(buffer, static_cast<std::streamsize>(capacity)) && !stream.eof())
          return fail("the file cannot be read");
        return static_cast<size_t>(stream.gcount());
      },
      UINT64_MAX);
  std::string text;
  while (input.peek() != histories::TextInput::kEnd && text.size() <= solve::kMaxQuestionBytes)
    text += static_cast<char>(input.get());
  if (stream.fail() && !stream.eof()) return fail(input.error());
  if (!input.error().empty()) return fail(concat("line ", input.error_line(), ": ", input.error()));
  return text;
}

/// Turns "line 3: …" into "FILE:3: …".
int refuse_question(const std::string& path, std::string_view error) {
  const char* separator = take_prefix(error, "line ") ? ":" : ": ";
  return bad_input(concat(path == "-" ? "standard input" : path, separator, error));
}

}  // namespace

int solve_file(const SolveArguments& arguments) {
  const auto* kind = std::find(std::begin(solve::kKindNames), std::end(solve::kKindNames), arguments.kind);
  if (kind == std::end(solve::kKindNames))
    return bad_input(
        concat("unknown kind of question ", quote(arguments.kind), "; use logs, paxos, history or clocks"));
  solve::Question question{.kind = static_cast<solve::QuestionKind>(kind - std::begin(solve::kKindNames)),
                           .protocol = arguments.protocol};
  if (!question.protocol.empty() && question.kind != solve::QuestionKind::logs)
    return bad_input("--protocol applies only to 'solve logs'");
  Result<std::string> text = read_question_text(arguments.file);
  if (!text) return refuse_question(arguments.file, text.error().text);
  question.text = std::move(*text);
  const Result<solve::Solution> solution = solve::solve_question(question, solve::Depth::answers);
  if (!solution) return refuse_question(arguments.file, solution.error().text);
  if (arguments.json)
    say(json_line(solution_json(question, *solution)));
  else
    print_solution(question, *solution);
  return kHeld;
}

}  // namespace paxoscope::command
