#include "scenarios/file/authored_names.h"

#include "view/server_names.h"
#include "world/describe_names.h"

namespace paxoscope {
namespace {

struct AuthoredRenamer {
  const std::vector<std::string>& names;
  ServerSet values = 0;

  void operator()(std::string& text) const { text = with_server_names(text, names, values); }
  void operator()(std::vector<std::string>& lines) const {
    for (std::string& line : lines) (*this)(line);
  }
  void operator()(std::vector<Answer>& answers) const {
    for (Answer& answer : answers) {
      (*this)(answer.words);
      (*this)(answer.because);
    }
  }
  void operator()(Question& question) const {
    (*this)(question.words);
    (*this)(question.answers);
    (*this)(question.tells);
  }
};

}  // namespace

void name_authored_text(Scenario& scenario) {
  if (scenario.world.names.empty()) return;
  // A small cluster's lesson may open with more servers, or ask about five, so a series continues that far.
  std::vector<std::string> names = scenario.world.names;
  constexpr size_t kImaginedServers = 5;
  while (names.size() < kImaginedServers && !name_continuing(names, 0).empty())
    names.push_back(name_continuing(names, names.size()));
  AuthoredRenamer rename{names};
  for (const InitialLog& log : scenario.world.initial_logs) rename.values |= letters_in(log.value);
  for (const ScenarioStep& step : scenario.steps)
    for (const Action& action : step.actions)
      if (action.kind == ActionKind::propose) rename.values |= letters_in(action.text);

  rename(scenario.summary);
  for (ScenarioStep& step : scenario.steps) {
    rename(step.title);
    rename(step.text);
    rename(step.question);
  }
  if (!scenario.lesson) return;
  Lesson& lesson = *scenario.lesson;
  for (std::string* text : {&lesson.learnt, &lesson.answer, &lesson.consequence}) rename(*text);
  rename(lesson.summary);
  if (lesson.concept_question) rename(*lesson.concept_question);
  if (lesson.hook) {
    rename(lesson.hook->text);
    rename(lesson.hook->answer);
  }
  if (!lesson.task) return;
  LessonTask& task = *lesson.task;
  rename(task.words);
  rename(task.solved);
  rename(task.stations);
  rename(task.missed);
  rename(task.hints);
}

}  // namespace paxoscope
