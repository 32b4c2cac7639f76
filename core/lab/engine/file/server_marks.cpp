#include "engine/file/server_marks.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "engine/file/answer_claim.h"
#include "view/observation.h"
#include "view/server_names.h"

namespace paxoscope {
namespace {

constexpr std::string_view kBold = "**";

bool is_letter_of_server(char c) {
  return c >= 'A' && c < 'A' + static_cast<int>(kMaxServers);
}

std::string name_for_letter(char letter, const std::vector<std::string>& names) {
  const auto index = static_cast<size_t>(letter - 'A');
  return index < names.size() ? names[index] : std::string(1, letter);
}

/// Returns whether `text[at]` is a server's letter, and no part of a longer word.
bool has_lone_letter(std::string_view text, size_t at) {
  return is_letter_of_server(text[at]) && (at == 0 || !is_ascii_alphanumeric(text[at - 1])) &&
         (at + 1 == text.size() || !is_ascii_alphanumeric(text[at + 1]));
}

/// Returns the size of the mark that `text` begins with, such as **B** or a twin's **B′**, or 0.
size_t mark_size(std::string_view text) {
  if (!text.starts_with(kBold) || text.size() < 3 || !is_letter_of_server(text[2])) return 0;
  for (const std::string_view end : {"**", "′**"})
    if (text.substr(3).starts_with(end)) return 3 + end.size();
  return 0;
}

bool ends_with_ballot_number(std::string_view text) {
  constexpr std::string_view kDot = "·";
  return text.ends_with(kDot) && text.size() > kDot.size() &&
         is_ascii_digit(text[text.size() - kDot.size() - 1]);
}

/// Returns whether `text` begins with what follows the proposer in a shadow entry: "#2", or ".3#2".
bool begins_with_shadow_counter(std::string_view text) {
  if (text.starts_with('.'))
    text.remove_prefix(std::min(text.find_first_not_of("0123456789", 1), text.size()));
  return text.size() > 1 && text[0] == '#' && is_ascii_digit(text[1]);
}

std::string with_marks_filled(std::string_view text, const std::vector<std::string>& names, TextKind kind) {
  std::string shown;
  bool in_bold = false;
  bool in_code = false;
  for (size_t at = 0; at < text.size();) {
    const std::string_view before = text.substr(0, at);
    const std::string_view rest = text.substr(at);
    if (const size_t size = mark_size(rest); size != 0) {
      const bool stays_bold = kind == TextKind::prose && !in_bold && !in_code &&
                              !is_in_server_notation(before, rest.substr(size), in_code);
      const std::string_view edge = stays_bold ? kBold : "";
      shown += concat(edge, name_for_letter(rest[2], names), rest.substr(3, size - 5), edge);
      at += size;
    } else if (rest.starts_with(kBold) &&
               mark_size(rest.substr(1)) == 0) {  // In 2***C**, one is a times sign.
      in_bold = !in_bold;
      shown += kBold;
      at += kBold.size();
    } else {
      in_code ^= rest[0] == '`';
      const bool is_server =
          has_lone_letter(text, at) && is_in_server_notation(before, rest.substr(1), in_code);
      shown += is_server ? name_for_letter(rest[0], names) : std::string(1, rest[0]);
      ++at;
    }
  }
  return shown;
}

/// Names the servers in a claim or an action. `has_value` is given the text with another word in place of a
/// letter, and asks the parser: only a value can be replaced like that.
std::string with_operands_named(std::string_view text, const std::vector<std::string>& names,
                                bool (*has_value)(const std::string& changed)) {
  std::string named;
  for (size_t at = 0; at < text.size(); ++at)
    named += !names.empty() && has_lone_letter(text, at) &&
                     !has_value(concat(text.substr(0, at), "_", text.substr(at + 1)))
                 ? server_name(names, static_cast<ServerId>(text[at] - 'A' + 1))
                 : std::string(1, text[at]);
  return named;
}

void for_each_answer(std::vector<Answer>& answers, const std::function<void(std::string&, TextKind)>& visit) {
  for (Answer& answer : answers) {
    visit(answer.words, TextKind::label);
    visit(answer.because, TextKind::label);
  }
}

}  // namespace

std::string named_text(std::string_view text, const std::vector<std::string>& names) {
  return with_marks_filled(text, names, TextKind::prose);
}

std::string named_label(std::string_view text, const std::vector<std::string>& names) {
  return with_marks_filled(text, names, TextKind::label);
}

std::string named_claim(std::string_view claim, const std::vector<std::string>& names) {
  if (names.empty() || !parse_expectation(claim, 1)) return std::string(claim);
  return with_operands_named(claim, names, [](const std::string& changed) {
    const Result<Expectation> parsed = parse_expectation(changed, 1);
    if (!parsed) return false;
    // A claim about elections accepts any word as a server, because typed logs may have any names.
    const Result<AnswerClaim> answer = parse_answer_claim(parsed->state.written);
    return !answer || answer->kind > AnswerKind::log_adopted;
  });
}

std::string named_action(std::string_view action, const std::vector<std::string>& names) {
  return with_operands_named(action, names,
                             [](const std::string& changed) { return parse_action(changed).has_value(); });
}

bool is_in_server_notation(std::string_view before, std::string_view after, bool in_code) {
  return ends_with_ballot_number(before) || begins_with_shadow_counter(after) ||
         (in_code && before.ends_with('[') && after.starts_with(']'));
}

size_t unmarked_size(std::string_view text) {
  return named_label(text, {}).size();
}

std::string marked_server(ServerId id) {
  return concat(kBold, server_label(id), kBold);
}

std::vector<std::string> marking_names() {
  std::vector<std::string> names;
  for (ServerId id = 1; id <= kMaxServers; ++id) names.push_back(marked_server(id));
  return names;
}

std::vector<std::string> narration_names(const Scenario& scenario) {
  if (name_continuing(scenario.world.names, 0).empty()) return scenario.world.names;
  // A small cluster's lesson may open with more servers, or ask about five.
  size_t servers = std::max<size_t>(scenario.world.names.size(), 5);
  for (const ScenarioStep& step : scenario.steps)
    for (const Action& action : step.actions)
      if (action.kind == ActionKind::add_spare) servers = std::max<size_t>(servers, action.a);
  std::vector<std::string> names;
  for (ServerId id = 1; id <= servers; ++id) names.push_back(server_name(scenario.world.names, id));
  return names;
}

void for_each_text(Scenario& scenario, const std::function<void(std::string&, TextKind)>& visit) {
  const auto visit_question = [&](Question& question) {
    visit(question.words, TextKind::label);
    for_each_answer(question.answers, visit);
    for (std::string& phrase : question.tells) visit(phrase, TextKind::label);
  };
  visit(scenario.summary, TextKind::label);
  for (ScenarioStep& step : scenario.steps) {
    visit(step.title, TextKind::label);
    visit(step.text, TextKind::prose);
    visit_question(step.question);
  }
  if (!scenario.lesson) return;
  Lesson& lesson = *scenario.lesson;
  visit(lesson.learnt, TextKind::label);
  visit(lesson.answer, TextKind::prose);
  visit(lesson.consequence, TextKind::prose);
  for (std::string& line : lesson.summary) visit(line, TextKind::prose);
  if (lesson.concept_question) visit_question(*lesson.concept_question);
  if (lesson.hook) {
    visit(lesson.hook->text, TextKind::prose);
    visit(lesson.hook->answer, TextKind::prose);
  }
  if (!lesson.task) return;
  LessonTask& task = *lesson.task;
  visit(task.words, TextKind::prose);
  visit(task.solved, TextKind::prose);
  for_each_answer(task.stations, visit);
  for (std::vector<std::string>* lines : {&task.missed, &task.hints})
    for (std::string& line : *lines) visit(line, TextKind::prose);
}

Scenario with_named_texts(Scenario scenario, const std::vector<std::string>& names) {
  for_each_text(scenario,
                [&](std::string& text, TextKind kind) { text = with_marks_filled(text, names, kind); });
  return scenario;
}

}  // namespace paxoscope
