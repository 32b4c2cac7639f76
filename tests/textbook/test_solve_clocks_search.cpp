// Prints random executions in several notations, and compares Solve's answers with a brute force that knows
// only the graph of events.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "base/rng.h"
#include "base/text.h"
#include "base/words.h"
#include "solve/solve.h"
#include "tests/effort.h"

namespace paxoscope::test::solve_clocks_search_test {

using paxoscope::solve::Answer;
using paxoscope::solve::Depth;
using paxoscope::solve::Diagram;
using paxoscope::solve::DiagramArrow;
using paxoscope::solve::DiagramItem;
using paxoscope::solve::QuestionKind;
using paxoscope::solve::Solution;
using paxoscope::solve::solve_clocks;
using paxoscope::solve::Timestamp;

constexpr size_t kNoEvent = SIZE_MAX;

struct Step {
  size_t process = 0;
  size_t sender = kNoEvent;
  bool sends = false;
  size_t item = 0;  ///< Its position in the diagram.
};

/// The steps are in the order in which they ran.
struct Sample {
  std::vector<Step> steps;
  std::vector<std::vector<size_t>> rows;
  std::vector<uint64_t> starts;  ///< Each process's first Lamport time, and its own first counter.

  [[nodiscard]] bool has_edge(size_t a, size_t b) const {
    return a < b && (steps[a].process == steps[b].process || steps[b].sender == a);
  }
  [[nodiscard]] bool reaches(size_t a, size_t b) const {
    for (size_t next = a + 1; next <= b; ++next)
      if (has_edge(a, next) && (next == b || reaches(next, b))) return true;
    return false;
  }
  [[nodiscard]] uint64_t longest_chain(size_t last) const {
    uint64_t longest = starts[steps[last].process];
    for (size_t earlier = 0; earlier < last; ++earlier)
      if (has_edge(earlier, last)) longest = std::max(longest, longest_chain(earlier));
    return longest + 1;
  }
  [[nodiscard]] std::string counted_predecessors(size_t step) const {
    std::string text;
    for (size_t row = 0; row < rows.size(); ++row) {
      uint64_t count = 0;
      for (const size_t other : rows[row]) count += other == step || reaches(other, step) ? 1 : 0;
      append_item(text, ",", count == 0 ? 0 : starts[row] + count);
    }
    return "[" + text + "]";
  }
};

Sample random_sample(Rng& rng) {
  Sample sample;
  sample.rows.resize(1 + rng.below(4));
  const bool has_starts = rng.below(4) == 0;
  for (size_t row = 0; row < sample.rows.size(); ++row)
    sample.starts.push_back(has_starts ? rng.below(6) : 0);
  for (size_t at = 0, count = 1 + rng.below(12); at < count; ++at) {
    Step step{rng.below(sample.rows.size())};
    for (int tries = 0; tries < 3 && at > 0; ++tries) {
      const size_t sender = rng.below(at);
      bool is_new = sample.steps[sender].sends && sample.steps[sender].process != step.process;
      for (const size_t earlier : sample.rows[step.process])
        is_new = is_new && sample.steps[earlier].sender != sender;
      if (is_new) step.sender = sender;
    }
    step.sends = step.sender == kNoEvent && rng.below(3) != 0;
    sample.rows[step.process].push_back(at);
    sample.steps.push_back(step);
  }
  size_t item = 0;
  for (const std::vector<size_t>& row : sample.rows)
    for (const size_t step : row) sample.steps[step].item = item++;
  return sample;
}

std::string any_of(Rng& rng, const std::vector<std::string>& choices) {
  return choices[rng.below(choices.size())];
}

/// Writes a sample in one of five notations, with random spellings.
class Printer {
 public:
  Printer(const Sample& sample, Rng& rng)
      : sample_(sample),
        rng_(rng),
        notation_(rng.below(5)),
        has_letters_(rng.below(2) == 0),
        naming_(rng.below(3)) {}

  [[nodiscard]] std::string process(size_t row) const {
    return has_letters_ ? std::string(1, static_cast<char>('A' + row)) : concat("P", row + 1);
  }

  /// Returns the name by which a question can refer to a step.
  [[nodiscard]] std::string name(size_t step) const {
    const size_t row = sample_.steps[step].process;
    const size_t ordinal = sample_.steps[step].item - sample_.steps[sample_.rows[row][0]].item + 1;
    if (notation_ >= 3) return concat(process(row), has_letters_ ? "" : ".", ordinal);
    if (naming_ == 0) return {static_cast<char>('a' + step)};
    return naming_ == 1 ? concat("e", row + 1, ordinal) : concat("e_", row + 1, "^", ordinal);
  }

  std::string text() {
    std::string text = any_of(rng_, {"", "", "Exercise 2: Logical time\n", "Consider this execution.\n"});
    const std::string separator = any_of(rng_, {" ", ", ", "; ", " -> ", " → "});
    const size_t rows = sample_.rows.size();
    for (size_t count = 0, first = rng_.below(rows); count < rows; ++count) {
      const size_t row = (first + count) % rows;
      if (notation_ == 4 && !sample_.rows[row].empty()) continue;
      std::string list;
      for (const size_t step : sample_.rows[row])
        append_item(list, separator.c_str(),
                    notation_ < 2    ? name(step)
                    : notation_ == 2 ? name(step) + "=" + action(step)
                                     : action(step));
      text += process(row) + ": " + list + "\n";
    }
    for (size_t step = 0; step < sample_.steps.size(); ++step) {
      if (notation_ == 4) text += sentence(step);
      if (notation_ < 2 && sample_.steps[step].sender != kNoEvent) text += message(step);
    }
    text += "\n";
    for (size_t row = 0; row < rows; ++row) {
      if (sample_.starts[row] == 0) continue;
      std::string vector;
      for (size_t other = 0; other < rows; ++other)
        append_item(vector, ", ", other == row ? sample_.starts[row] : 0);
      text += concat(process(row), " starts at [", vector, "] and ", sample_.starts[row], "\n");
    }
    return text;
  }

 private:
  std::string action(size_t step) {
    const Step& event = sample_.steps[step];
    if (event.sends) return any_of(rng_, {concat("send(m", step, ")"), concat("send m", step)});
    if (event.sender == kNoEvent) return any_of(rng_, {"local", "internal"});
    return any_of(
        rng_, {concat("recv(m", event.sender, ")"),
               concat("receive m", event.sender, " from ", process(sample_.steps[event.sender].process))});
  }

  std::string sentence(size_t step) {
    const Step& event = sample_.steps[step];
    const std::string subject = any_of(rng_, {"", concat(step + 1, ". "), "Then "}) + process(event.process);
    if (event.sends) return concat(subject, " sends message m", step, ".\n");
    if (event.sender == kNoEvent) return subject + " performs a local event\n";
    return concat(subject, " receives m", event.sender, "\n");
  }

  std::string message(size_t step) {
    const std::string from = name(sample_.steps[step].sender), to = name(step);
    if (notation_ == 0)
      return from + any_of(rng_, {"->", " → ", " --> "}) + to + any_of(rng_, {"\n", ", ", "; "});
    return any_of(rng_, {from + " sends to " + to, to + " receives from " + from,
                         concat("m", step, ": ", from, " -> ", to),
                         "A message goes from " + from + " to " + to + "."}) +
           "\n";
  }

  const Sample& sample_;
  Rng& rng_;
  uint64_t notation_;
  bool has_letters_;
  uint64_t naming_;
};

/// Returns the first way in which the diagram or the timestamps differ from the sample, or nothing.
std::string fault_in_events(const Sample& sample, const Solution& solution) {
  const Diagram& diagram = solution.diagram;
  if (diagram.rows.size() != sample.rows.size() || diagram.items.size() != sample.steps.size())
    return "sizes";
  size_t messages = 0;
  for (size_t at = 0; at < sample.steps.size(); ++at) {
    const Step& step = sample.steps[at];
    const DiagramItem& item = diagram.items[step.item];
    const Timestamp& timestamp = solution.answers[0].evidence.timestamps[step.item];
    if (timestamp.lamport != concat(sample.longest_chain(at))) return "Lamport time";
    if (timestamp.vector != sample.counted_predecessors(at)) return "vector";
    if (item.row != step.process || item.end != item.begin + 1 || item.end > sample.steps.size())
      return "item";
    for (size_t earlier = 0; earlier < at; ++earlier)
      if (sample.has_edge(earlier, at) && diagram.items[sample.steps[earlier].item].begin >= item.begin)
        return "layout";
    for (const DiagramArrow& arrow : diagram.messages)
      if (arrow.to == step.item && (step.sender == kNoEvent || arrow.from != sample.steps[step.sender].item))
        return "arrow";
    messages += step.sender != kNoEvent ? 1 : 0;
  }
  return messages == diagram.messages.size() ? "" : "messages";
}

size_t step_of(const Sample& sample, uint32_t item) {
  size_t step = 0;
  while (sample.steps[step].item != item) ++step;
  return step;
}

std::string fault_in_comparison(const Sample& sample, size_t a, size_t b, const Solution& solution) {
  const Answer& answer = solution.answers[1];
  const auto label = [&](size_t step) { return solution.diagram.items[sample.steps[step].item].label; };
  const bool is_before = sample.reaches(a, b), is_after = sample.reaches(b, a);
  const std::string verdict = is_before  ? "Yes"
                              : is_after ? "No: " + label(b) + " happened before " + label(a)
                              : a == b   ? "No: they are the same event"
                                         : "No: they are concurrent";
  if (answer.verdict != verdict || (answer.tone == AnswerTone::yes) != is_before) return "verdict";
  if (step_of(sample, answer.subjects[0]) != a || step_of(sample, answer.subjects[1]) != b) return "subjects";
  size_t reached = is_after ? b : a;
  for (const DiagramArrow& arrow : answer.evidence.arrows) {
    if (step_of(sample, arrow.from) != reached || !sample.has_edge(reached, step_of(sample, arrow.to)))
      return "chain";
    reached = step_of(sample, arrow.to);
  }
  if (reached != (is_before ? b : a)) return "chain's end";
  std::string listed = answer.details[0].substr(answer.details[0].find(':') + 1) + " ";
  std::replace(listed.begin(), listed.end(), ',', ' ');
  for (size_t other = 0; other < sample.steps.size(); ++other)
    if ((listed.find(" " + label(other) + " ") != std::string::npos) !=
        (other != a && !sample.reaches(a, other) && !sample.reaches(other, a)))
      return "concurrent events";
  return "";
}

std::string fault_in_cut(const Sample& sample, const std::vector<uint32_t>& cut, const Answer& answer) {
  std::vector<bool> inside(sample.steps.size());
  for (size_t row = 0; row < cut.size(); ++row)
    for (size_t at = 0; at < cut[row]; ++at) inside[sample.rows[row][at]] = true;
  bool is_closed = true;
  for (size_t a = 0; a < inside.size(); ++a)
    for (size_t b = 0; b < inside.size(); ++b)
      is_closed = is_closed && (inside[a] || !inside[b] || !sample.reaches(a, b));
  if (answer.verdict != (is_closed ? "Yes" : "No") || answer.evidence.cut != cut) return "cut";
  for (const DiagramArrow& arrow : answer.evidence.arrows) {
    const size_t from = step_of(sample, arrow.from), to = step_of(sample, arrow.to);
    if (inside[from] || !inside[to] || sample.steps[to].sender != from) return "offending message";
  }
  return answer.evidence.arrows.empty() == is_closed ? "" : "cut's evidence";
}

TEST_CASE("Solve clocks: random executions agree with a search of their graph") {
  const uint64_t samples = effort(200'000, 20'000, 3'000);
  uint64_t inconsistent = 0, chains = 0;
  for (uint64_t seed = 0; seed < samples; ++seed) {
    Rng rng(seed);
    const Sample sample = random_sample(rng);
    Printer printer(sample, rng);
    std::string text = printer.text();
    const size_t a = rng.below(sample.steps.size()), b = rng.below(sample.steps.size());
    const std::string first = printer.name(a), second = printer.name(b);
    text += any_of(
        rng, {concat("compare ", first, " ", second), concat(first, " -> ", second, " ?"),
              concat(first, " || ", second, "?"), concat("Did ", first, " happen before ", second, "?")});
    std::vector<uint32_t> cut;
    std::string counts, last, all;
    for (const std::vector<size_t>& row : sample.rows) {
      cut.push_back(static_cast<uint32_t>(rng.below(row.size() + 1)));
      append_item(counts, ",", cut.back());
      for (size_t at = 0; at < cut.back(); ++at) append_item(all, ", ", printer.name(row[at]));
      if (cut.back() > 0) append_item(last, " ", printer.name(row[cut.back() - 1]));
    }
    counts = concat("[", counts, "]");
    text += "\ncut " + (last.empty() ? counts : any_of(rng, {counts, last, "{" + all + "}"}));

    CAPTURE(text);
    const Result<Solution> solution = solve_clocks({QuestionKind::clocks, text}, Depth::answers);
    REQUIRE_MESSAGE(solution, solution.error().text);
    REQUIRE(solution->answers.size() == 3);
    const std::string fault = fault_in_events(sample, *solution);
    REQUIRE_MESSAGE(fault.empty(), fault);
    const std::string faults =
        fault_in_comparison(sample, a, b, *solution) + fault_in_cut(sample, cut, solution->answers[2]);
    REQUIRE_MESSAGE(faults.empty(), faults);
    inconsistent += solution->answers[2].verdict == "No" ? 1 : 0;
    chains += solution->answers[1].evidence.arrows.size() > 1 ? 1 : 0;
  }
  CHECK(inconsistent > samples / 20);
  CHECK(chains > samples / 50);
}

TEST_CASE("Solve clocks: a jumble of words is refused or drawn, and never breaks an invariant") {
  const std::vector<std::string> words = split_at(
      "P1 P2 P3 A B a b c d s1 r1 m1 m2 : : = , , -> -> <- ( ) \n \n \n \n . ? send sends recv receives "
      "local event to from at all "
      "has starts 2 [1,0] cut compare before messages Alice P1: P2: send(m1) recv(m1)",
      ' ');
  uint64_t drawn = 0;
  for (uint64_t seed = 0, count = effort(1'000'000, 100'000, 10'000); seed < count; ++seed) {
    Rng rng(seed);
    std::string text = any_of(rng, {"", "P1: a b\nP2: c d\n", "P1: ", "A sends "});
    for (uint64_t length = rng.below(9); length > 0; --length) text += any_of(rng, words) + " ";
    const Result<Solution> solution = solve_clocks({QuestionKind::clocks, text}, Depth::answers);
    CAPTURE(text);
    if (!solution) {
      REQUIRE(solution.error().text.find(';') != std::string::npos);
      continue;
    }
    ++drawn;
    for (const DiagramArrow& arrow : solution->diagram.messages)
      REQUIRE(solution->diagram.items[arrow.from].begin < solution->diagram.items[arrow.to].begin);
  }
  CHECK(drawn > 500);
}

}  // namespace paxoscope::test::solve_clocks_search_test
