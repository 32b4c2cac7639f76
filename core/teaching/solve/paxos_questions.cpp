// Answers the questions about the typed acceptors of a single value.
#include <algorithm>

#include "base/text.h"
#include "engine/answers/running_servers.h"
#include "solve/acceptor_history.h"
#include "solve/paxos_replies.h"
#include "solve/solve.h"
#include "solve/typed_servers.h"
#include "view/spoken.h"

namespace paxoscope::solve {
namespace servers {
namespace {

constexpr uint32_t kAcceptedColumn = 1;

class ValueAnswers {
 public:
  ValueAnswers(const TypedServers& typed, const Analysis& analysis, const Diagram& diagram)
      : typed_(typed),
        answers_(analysis.answers),
        running_(analysis.running),
        diagram_(diagram),
        section_(write_typed_sections(analysis.start.world(), analysis.answers)[0]),
        quorum_(answers_.holdings.quorums.read) {}

  void answer_chosen(Answer& answer) const {
    const std::vector<std::string> possible = values_of(answers_);
    const std::string majority =
        concat(answers_.holdings.quorums.write, " of the ", typed_.logs().size(), " acceptors");
    const EntryFate* chosen = answers_.chosen_value();
    if (const AcceptorStep* step = first_chosen(typed_);
        step != nullptr && (chosen == nullptr || chosen->entry.label != step->value)) {
      answer.verdict = concat(step->value, " is chosen");
      answer.tone = AnswerTone::yes;
      answer.reason =
          concat(typed_.names(acceptors_with(typed_, step->ballot, step->value)), " accepted ", step->value,
                 " in ballot ", step->ballot, ". A value stays chosen when they accept later proposals.");
      return;
    }
    if (chosen != nullptr) {
      answer.verdict = concat(chosen->entry.label, " is chosen");
      answer.tone = AnswerTone::yes;
      answer.reason =
          concat("At least ", majority, " have accepted ", chosen->entry.label,
                 " in the same ballot. Every later ballot must propose it, so no other value can be chosen.");
    } else if (possible.size() == 1 && !answers_.free_choice) {
      const bool may_be_chosen = typed_.steps().empty() &&
                                 count_of(unrivalled_holders(possible[0])) >= answers_.holdings.quorums.write;
      answer.verdict =
          concat(may_be_chosen ? "None for certain" : "None yet", "; only ", possible[0], " can be");
      answer.reason = concat("No ballot is the last accepted one of ", majority,
                             ", but every quorum's highest ballot has ", possible[0], ".");
      if (may_be_chosen)
        answer.reason += " It may already be chosen, in a ballot that some acceptors have since replaced.";
    } else {
      answer.verdict =
          concat("None yet; ", answers_.free_choice ? "any value" : list_in_words(possible, " or "),
                 " can still be");
      answer.reason = concat(
          "A value is chosen once ", majority, " accept it in the same ballot, which has not happened. ",
          answers_.free_choice ? "A quorum has accepted nothing, so a proposer can still pick any value."
                               : "Each of these values has the highest ballot in some quorum.");
    }
    if (typed_.down != 0) append_item(answer.reason, " ", section_.restarts);
    add_rows(section_, answer);
    if (chosen == nullptr) {
      answer.details.emplace_back("This assumes that no message of an earlier ballot is still in flight.");
      offer_values(answers_, " is chosen", answer);
    }
    for (uint32_t item = 0; item < diagram_.items.size(); ++item)
      if (diagram_.items[item].begin == kAcceptedColumn)
        answer.evidence.marks.push_back(
            {item, tone_of(*answers_.value(typed_.logs()[diagram_.items[item].row].value))});
  }

  void answer_next_proposal(Answer& answer) const {
    std::vector<std::string> outcomes = values_of(running_);
    if (count_of(running_.holdings.voters) < quorum_) {
      answer.verdict = "Nothing";
      answer.tone = AnswerTone::no;
      answer.reason = concat("A proposer needs promises from ", quorum_, " of the ", typed_.logs().size(),
                             " acceptors, including those that are down, and too few are running.");
      return;
    }
    for (const std::string& value : outcomes) answer.details.push_back(quorums_for(value));
    if (running_.free_choice) {
      answer.details.push_back(quorums_for(""));
      outcomes.emplace_back(outcomes.empty() ? "Any value" : "any value");
    }
    const bool depends = outcomes.size() > 1;
    answer.verdict = concat(list_in_words(outcomes, " or "), depends ? ", depending on its quorum" : "");
    answer.tone = depends ? AnswerTone::maybe : AnswerTone::yes;
    answer.reason =
        concat("A proposer collects promises from ", quorum_, " of the ", typed_.logs().size(),
               " acceptors, and must propose the value with the highest ballot that they report. It may pick "
               "its own value only if none of them has accepted one.");
    if (typed_.down != 0)
      append_item(answer.reason, " ", typed_.names(typed_.down), count_of(typed_.down) == 1 ? " is" : " are",
                  " down, and cannot reply.");
    answer.evidence.notes_title = concat("Can it have the highest ballot in a quorum of ", quorum_, "?");
    for (const InitialLog& log : typed_.logs()) answer.evidence.notes.push_back(note_on(log));
    if (answers_.chosen_value() == nullptr) offer_values(running_, " is proposed", answer);
  }

  /// Returns whether a value is chosen, and yet a quorum lets a proposer send another.
  [[nodiscard]] bool is_contradictory() const {
    const AcceptorStep* step = first_chosen(typed_);
    const EntryFate* chosen = answers_.chosen_value();
    if (step == nullptr && chosen == nullptr) return false;
    std::vector<std::string> others = values_of(running_);
    std::erase(others, step != nullptr ? step->value : chosen->entry.label);
    return !others.empty();
  }

 private:
  static std::vector<std::string> values_of(const ExamAnswers& answers) {
    std::vector<std::string> values;
    for (const EntryFate& fate : answers.entries)
      if (fate.kept_by) values.push_back(fate.entry.label);
    return values;
  }

  static void offer_values(const ExamAnswers& answers, const char* outcome, Answer& answer) {
    for (const std::string& value : values_of(answers))
      answer.runs.push_back({concat("value ", value, " can be chosen"), value + outcome});
    if (answers.free_choice)
      answer.runs.push_back({"any value can be chosen", concat("a new value", outcome)});
  }

  /// Returns the acceptors that hold `value` in a higher ballot than any other value has.
  [[nodiscard]] ServerSet unrivalled_holders(const std::string& value) const {
    ServerSet holders = answers_.holdings.voters;
    for (const ServerLog& log : answers_.holdings.logs)
      if (log.at(1).label != value) holders &= ~ranked_no_higher(answers_.holdings, log, 1);
    return holders;
  }

  /// Lists the running quorums whose highest ballot has `value`, or that have accepted nothing if it is
  /// empty.
  [[nodiscard]] std::string quorums_for(const std::string& value) const {
    ServerSet holders = 0;
    for (const ServerLog& log : running_.holdings.logs)
      holders |= log.at(1).label == value ? server_bit(log.id) : 0;
    return concat(value.empty() ? "It may pick any value" : concat("It must propose ", value),
                  " after promises from ", list_quorums(typed_, running_.holdings, holders, 1), ".");
  }

  [[nodiscard]] RowNote note_on(const InitialLog& log) const {
    if (log.is_down) return {.detail = "Down: cannot reply"};
    const ServerSet lower = ranked_no_higher(running_.holdings, running_.holdings.of(log.server), 1);
    if (count_of(lower) < quorum_) return {AnswerTone::no, "No", "every quorum reports a higher ballot"};
    const ServerSet others = lower & ~server_bit(log.server);
    const bool has_choice = count_of(others) >= quorum_;
    return {AnswerTone::yes, "Yes",
            quorum_ == 1 ? "alone"
                         : concat("with ", has_choice ? concat("any ", quorum_ - 1, " of ") : "",
                                  typed_.names(others))};
  }

  const TypedServers& typed_;
  const ExamAnswers& answers_;
  const ExamAnswers& running_;
  const Diagram& diagram_;
  const AnswerSection section_;
  const uint32_t quorum_;
};

}  // namespace
}  // namespace servers

Result<Solution> solve_paxos(const Question& question, Depth depth) {
  Result<servers::TypedServers> typed = servers::read_servers(question);
  if (!typed) return fail(typed.error().text);
  std::vector<std::string> values;
  std::vector<DiagramItem> items;
  for (uint32_t row = 0; row < typed->logs().size(); ++row) {
    const InitialLog& log = typed->logs()[row];
    if (log.term > 0U) items.push_back({row, 0, servers::kAcceptedColumn, concat(*log.term)});
    if (log.value.empty()) continue;
    const auto number =
        static_cast<uint32_t>(std::find(values.begin(), values.end(), log.value) - values.begin());
    if (number == values.size()) values.push_back(log.value);
    items.push_back({row, servers::kAcceptedColumn, servers::kAcceptedColumn + 1,
                     concat("(", log.terms[0], ", ", log.value, ")"), number + 1});
  }
  Solution solution = begin_solution(
      *typed, "acceptor",
      values.empty() ? ", nothing accepted"
                     : concat(values.size() == 1 ? ", value " : ", values ", list_in_words(values)));
  if (!typed->steps().empty()) solution.understood += ", read as complete histories";
  solution.diagram.items = std::move(items);
  solution.diagram.axis = {"promised", "accepted"};
  solution.answers.push_back({Topic::chosen_values, "Which value is chosen, and which can still be?"});
  solution.answers.push_back({Topic::next_proposal, "What must the next proposer propose?"});
  if (has_replies(*typed)) solution.answers.push_back({Topic::replies, "How does each acceptor reply?"});
  if (depth == Depth::questions) return solution;

  answer_occurrence(*typed, solution.answers[0]);
  answer_steps(*typed, solution.answers[0]);
  const Result<servers::Analysis> analysis = analyse(*typed);
  if (!analysis) return fail(analysis.error().text);
  const servers::ValueAnswers answers(*typed, *analysis, solution.diagram);
  answers.answer_chosen(solution.answers[1]);
  answers.answer_next_proposal(solution.answers[2]);
  servers::qualify_answers(solution,
                           answers.is_contradictory() ? std::optional(Topic::next_proposal) : std::nullopt);
  if (has_replies(*typed)) answer_replies(*typed, solution.answers[3]);
  return solution;
}

}  // namespace paxoscope::solve
