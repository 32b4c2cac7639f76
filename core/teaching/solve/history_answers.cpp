// Answers whether a typed history is linearizable, sequentially consistent and causally consistent.
#include "base/quantity.h"
#include "base/text.h"
#include "solve/history_conflict.h"
#include "solve/solve.h"

namespace paxoscope::solve {
namespace history {
namespace {

using Verdict = ConsistencyVerdict;

constexpr LinearizabilityBudget kLinearizableBudget{200'000};
constexpr LinearizabilityBudget kSequentialBudget{1'000'000};
constexpr uint64_t kCausalSteps = 2'000;

std::string summarize(const History& history) {
  std::string text = concat(quantity(history.processes.size(), "process", "processes"), ", ",
                            quantity(history.operations.size(), "operation"),
                            history.timing == Timing::none ? " without times" : "");
  bool is_uniform = history.variables.size() > 1;
  for (const std::string& value : history.initial_values)
    is_uniform = is_uniform && value == history.initial_values[0];
  if (is_uniform) return concat(text, ", all variables start at ", history.initial_values[0]);
  for (size_t i = 0; i < history.variables.size(); ++i)
    append_item(text, ", ", history.variable_name(i), " starts at ", history.initial_values[i]);
  return text;
}

/// Fills in the verdict and, unless it is yes, the reason.
void conclude(const History& history, Verdict verdict, Answer& answer) {
  answer.verdict = verdict == Verdict::yes ? "Yes" : verdict == Verdict::no ? "No" : "Unknown";
  if (verdict == Verdict::undecided) {
    answer.reason = "The search reached its limit. Try fewer operations, or give each write its own value.";
    return;
  }
  answer.tone = verdict == Verdict::yes ? AnswerTone::yes : AnswerTone::no;
  if (verdict == Verdict::no) explain_violation(history, answer.topic, answer);
}

/// Returns whether the history would be linearizable if equal times of different processes overlapped.
bool depends_on_equal_times(const History& history, ProcessHistory checked) {
  const std::vector<Operation>& operations = history.operations;
  for (size_t i = 0; i < operations.size(); ++i) {
    const bool follows_own = i > 0 && operations[i - 1].process == operations[i].process &&
                             operations[i - 1].end == operations[i].start;
    checked.operations[i].returned = operations[i].end * 3 + 1;
    if (!follows_own) checked.operations[i].invoked = operations[i].start * 3;
    if (follows_own) checked.operations[i - 1].returned = operations[i - 1].returned();
  }
  return check_linearizable(checked.operations, checked.initial, kLinearizableBudget).verdict == Verdict::yes;
}

void explain_causal_views(const History& history, const CausalResult& result, Answer& answer) {
  answer.reason =
      "Under causal memory (Ahamad et al.), each process may see concurrent writes in its own order, and "
      "each has an order that explains its reads.";
  for (const CausalView& view : result.views) {
    std::string order;
    for (const uint32_t operation : view.order) append_item(order, " → ", history.name(operation));
    answer.details.push_back(concat(history.processes[view.process], " sees: ", order));
  }
}

void answer_all(const History& history, Answer& linearizable, Answer& sequential, Answer& causal) {
  const bool has_times = history.timing != Timing::none;
  const ProcessHistory checked = checkable(history, all_operations(history));
  LinearizabilityResult in_time;
  in_time.verdict = Verdict::undecided;
  if (has_times) in_time = check_linearizable(checked.operations, checked.initial, kLinearizableBudget);
  SequentialResult in_order;
  in_order.verdict = Verdict::no;
  if (!has_forced_cycle(history, Model::sequential))
    in_order = check_sequential(checked, in_time, kSequentialBudget);
  CausalResult in_views{in_order.verdict, {}};
  if (in_order.verdict != Verdict::yes) in_views = check_causal(checked, kCausalSteps);
  if (in_views.verdict == Verdict::undecided && has_forced_cycle(history, Model::causal))
    in_views.verdict = Verdict::no;
  // Each model implies the next.
  if (in_views.verdict == Verdict::no) in_order.verdict = Verdict::no;
  if (in_order.verdict == Verdict::no ||
      (has_times && in_time.verdict == Verdict::undecided && has_forced_cycle(history, Model::linearizable)))
    in_time.verdict = Verdict::no;

  conclude(history, in_order.verdict, sequential);
  if (in_order.verdict == Verdict::yes) {
    sequential.evidence.order = in_order.order;
    sequential.reason =
        in_time.verdict == Verdict::yes
            ? "This follows from linearizability, with the same order."
            : "This order keeps each process's own order and explains every read. Real time does not count.";
  }

  if (has_times) {
    conclude(history, in_time.verdict, linearizable);
    if (in_time.verdict == Verdict::yes) {
      linearizable.evidence.order = in_order.order;
      linearizable.reason = "This order respects real time and explains every read.";
    } else if (in_time.verdict == Verdict::no && depends_on_equal_times(history, checked)) {
      linearizable.details.emplace_back(
          "The answer is Yes if operations overlap when one ends exactly as the other starts.");
    }
  } else if (in_order.verdict == Verdict::no) {
    linearizable.verdict = sequential.verdict;
    linearizable.tone = sequential.tone;
    linearizable.reason = "It is not even sequentially consistent, so no times can make it linearizable.";
    linearizable.evidence = sequential.evidence;
  } else {
    linearizable.verdict = "Not judged";
    linearizable.reason =
        "Linearizability depends on real time. Add each operation's start and end, as in P1: write(x,1) 0-2.";
  }

  conclude(history, in_views.verdict, causal);
  if (in_order.verdict == Verdict::yes) {
    causal.reason = "This follows from sequential consistency.";
  } else if (history.has_appends()) {
    causal.verdict = "Not judged";
    causal.reason = "Causal memory is defined for reads and writes, and this history has appends.";
  } else if (in_views.verdict != Verdict::undecided) {
    if (in_views.verdict == Verdict::yes) explain_causal_views(history, in_views, causal);
    const std::string remark = other_definitions(history, in_views.verdict == Verdict::yes);
    if (!remark.empty())
      append_item(causal.reason, " ", remark);
    else if (in_views.verdict == Verdict::no)
      causal.reason += " The definition used is causal memory (Ahamad et al.).";
  }
}

}  // namespace
}  // namespace history

Result<Solution> solve_history(const Question& question, Depth depth) {
  const Result<history::History> read = history::read_history(question.text);
  if (!read) return tl::unexpected<Error>(read.error());
  Solution solution{history::summarize(*read),
                    read->warning,
                    history::draw_history(*read),
                    {},
                    plain_lines(*read),
                    read->skipped,
                    read->doubts};
  std::vector<Answer>& answers = solution.answers;
  answers.push_back({Topic::linearizable, "Linearizable?"});
  answers.push_back({Topic::sequential, "Sequentially consistent?"});
  answers.push_back({Topic::causal, "Causally consistent?"});
  if (depth == Depth::answers) history::answer_all(*read, answers[0], answers[1], answers[2]);
  return solution;
}

}  // namespace paxoscope::solve
