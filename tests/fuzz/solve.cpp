// libFuzzer target: any bytes as an exam question. A first line such as "# logs vr" selects the kind and the
// protocol; without one, the first byte does.
// Seeds: tests/fuzz/corpus/solve. Run: fuzz-solve -max_len=4096 tests/fuzz/corpus/solve
#include "solve/solve.h"

#include <algorithm>
#include <cstdlib>
#include <string>

#include "base/words.h"
#include "solve/solution_runs.h"

namespace {

using namespace paxoscope;
using solve::Diagram;

void require(bool holds) {
  if (!holds) std::abort();
}

solve::Question question_in(std::string_view text) {
  const size_t first = text.empty() ? 0 : static_cast<unsigned char>(text[0]);
  const std::vector<solve::LogProtocol> protocols = solve::log_protocols();
  const size_t kinds = std::size(solve::kKindNames);
  WordReader heading(take_until(text, '\n'));
  heading.take("#");
  size_t kind = first % kinds;
  for (size_t i = 0; i < kinds; ++i)
    if (heading.peek() == solve::kKindNames[i]) kind = i;
  const std::string protocol =
      heading.peek(1).empty() ? protocols[first / kinds % protocols.size()].id : std::string(heading.peek(1));
  return {static_cast<solve::QuestionKind>(kind), std::string(text), protocol};
}

void check_line(const std::string& text) {
  require(
      std::none_of(text.begin(), text.end(), [](char c) { return static_cast<unsigned char>(c) < 0x20; }));
}

void check_arrows(const std::vector<solve::DiagramArrow>& arrows, const Diagram& diagram) {
  for (const solve::DiagramArrow& arrow : arrows)
    require(std::max(arrow.from, arrow.to) < diagram.items.size());
}

void check_diagram(const Diagram& diagram) {
  const solve::DiagramItem* previous = nullptr;
  for (const solve::DiagramItem& item : diagram.items) {
    require(item.row < diagram.rows.size() && item.begin < item.end);
    require(previous == nullptr || previous->row < item.row ||
            (previous->row == item.row && previous->end <= item.begin));
    check_line(item.label);
    previous = &item;
  }
  for (const solve::DiagramRow& row : diagram.rows) check_line(row.name);
  check_arrows(diagram.messages, diagram);
}

void check_evidence(const solve::Evidence& evidence, const Diagram& diagram) {
  require(evidence.notes.empty() || evidence.notes.size() == diagram.rows.size());
  require(evidence.timestamps.empty() || evidence.timestamps.size() == diagram.items.size());
  require(evidence.cut.empty() || evidence.cut.size() == diagram.rows.size());
  for (const solve::ItemMark& mark : evidence.marks) require(mark.item < diagram.items.size());
  check_arrows(evidence.arrows, diagram);
  for (const uint32_t item : evidence.order)
    require(item < diagram.items.size() &&
            std::count(evidence.order.begin(), evidence.order.end(), item) == 1);
  std::vector<uint32_t> lengths(diagram.rows.size());
  for (const solve::DiagramItem& item : diagram.items) ++lengths[item.row];
  for (size_t row = 0; row < evidence.cut.size(); ++row) require(evidence.cut[row] <= lengths[row]);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const solve::Question question = question_in({reinterpret_cast<const char*>(data), size});
  const auto asked = solve::solve_question(question, solve::Depth::questions);
  const auto answered = solve::solve_question(question, solve::Depth::answers);
  require(asked.has_value() == answered.has_value());
  if (!asked) {
    const std::string& error = asked.error().text;
    require(!error.empty() && !error.ends_with('.') && error == answered.error().text);
    check_line(error);
    return 0;
  }
  require(!asked->understood.empty() && asked->understood == answered->understood);
  require(asked->diagram.items.size() == answered->diagram.items.size() &&
          asked->answers.size() == answered->answers.size());
  check_line(asked->understood + asked->warning);
  require(!asked->plain.empty() && asked->plain == answered->plain);
  for (const std::string& line : asked->plain) check_line(line);
  for (const notation::SkippedText& skipped : asked->skipped) check_line(skipped.text);
  check_diagram(asked->diagram);
  check_diagram(answered->diagram);
  for (size_t i = 0; i < asked->answers.size(); ++i) {
    const solve::Answer &hidden = asked->answers[i], &answer = answered->answers[i];
    require(hidden.question == answer.question && hidden.verdict.empty() && hidden.reason.empty() &&
            hidden.runs.empty());
    require(!answer.verdict.empty());
    check_line(answer.question + answer.verdict + answer.reason);
    for (const std::string& detail : answer.details) check_line(detail);
    for (const uint32_t item : answer.subjects) require(item < answered->diagram.items.size());
    check_evidence(answer.evidence, answered->diagram);
  }
  return 0;
}
