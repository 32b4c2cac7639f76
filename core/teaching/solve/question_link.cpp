#include "solve/question_link.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "base/utf8.h"
#include "base/words.h"
#include "engine/link/url_text.h"
#include "solve/solution_runs.h"
#include "solve/solve.h"

namespace paxoscope::solve {
namespace {

/// Removes the text up to `separator`, or all of it, from `rest` and returns it.
std::string_view take_link_part(std::string_view& rest, char separator) {
  const std::string_view part = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(part.size() + 1, rest.size()));
  return part;
}

constexpr std::string_view kStrictPart = "strict/";

bool is_refused_for_doubt(Question question) {
  if (std::exchange(question.is_stored, true)) return false;
  const Result<Solution> solution = solve_question(question, Depth::questions);
  return solution && !solution->doubts.empty();
}

}  // namespace

std::string question_link(const Question& question) {
  return concat(kQuestionLinkStart, kKindNames[static_cast<size_t>(question.kind)],
                question.protocol.empty() ? "" : ".", question.protocol,
                question.text.empty() ? ""
                                      : concat("/", is_refused_for_doubt(question) ? kStrictPart : "",
                                               question.text.size(), "/"),
                to_base64url(question.text));
}

Result<Question> read_question_link(std::string_view link) {
  const size_t start = link.find(kQuestionLinkStart);
  std::string_view rest =
      start == std::string_view::npos ? "" : link.substr(start + kQuestionLinkStart.size());
  std::string_view protocol = take_link_part(rest, '/');
  const auto* kind = std::find(std::begin(kKindNames), std::end(kKindNames), take_link_part(protocol, '.'));
  bool is_known = protocol.empty();
  for (const LogProtocol& known : log_protocols()) is_known |= known.id == protocol;
  if (kind == std::end(kKindNames) || !is_known)
    return fail("The link names a kind of question or a protocol that Solve does not have.");
  Question question{.kind = static_cast<QuestionKind>(kind - std::begin(kKindNames))};
  if (question.kind == QuestionKind::logs) question.protocol = protocol;
  if (rest.empty()) return question;

  question.is_stored = !take_prefix(rest, kStrictPart);
  const std::string_view length = take_link_part(rest, '/');
  if (rest.size() > 2 * kMaxQuestionBytes)
    return fail(concat("The link's question is longer than ", kMaxQuestionBytes, " bytes."));
  bool is_cut_off = false;
  std::optional<std::string> text = from_base64url(rest, &is_cut_off);
  if (!text || concat(text->size()) != length || !is_utf8(*text) || text->find('\0') != std::string::npos)
    return fail("The link's question is damaged or incomplete. Copy the whole link again.");
  question.text = std::move(*text);
  return question;
}

}  // namespace paxoscope::solve
