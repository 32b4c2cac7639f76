// What a lesson step's text speaks of is in the picture. This reads what was drawn, and knows no renderer's
// rules.
#include <algorithm>
#include <string>
#include <vector>

#include "base/ascii.h"
#include "base/text.h"
#include "engine/file/server_marks.h"
#include "lesson/picture_check.h"
#include "scenarios/builtin.h"
#include "tests/ui/layout/layout_faults_of.h"

namespace paxoscope::ui::drawn_pictures_test {

/// If a step's text has `phrase`, its picture must have a text that contains `drawn`.
struct Quantity {
  const char* phrase;
  const char* drawn;
};
constexpr Quantity kQuantities[] = {{"linearization point", "Linearization order"},
                                    {"linearization order", "Linearization order"},
                                    {"both majorities", "Old voters"},
                                    {"both majorities", "New voters"},
                                    {"old members and", "Old voters"},
                                    {"low-water mark", "low-water mark"},
                                    {"ignored the accept", "refused"},
                                    {"the order (", "Sequential"},
                                    {"** adopts the lo", "adopted"}};

/// Returns the texts that are drawn under the step's own text, except for a question and its answers.
std::vector<std::string> picture_texts(Shown& shown, const ScenarioStep& step) {
  const std::vector<LayoutBox> boxes = record_frame(shown);
  const std::string opening = spoken(step.text).substr(0, 20);
  float top = 0;
  std::vector<Rect> question;
  for (const SemanticItem& item : shown.app.semantics().items()) {
    const std::string label = label_of(shown.app.semantics(), item);
    const Rect rect{{static_cast<float>(item.x), static_cast<float>(item.y)},
                    {static_cast<float>(item.x + item.width), static_cast<float>(item.y + item.height)}};
    if (top == 0 && label.starts_with(opening)) top = rect.max.y;
    if (label.starts_with("Answer: ") || label.ends_with('?')) question.push_back(rect);
  }
  REQUIRE(top > 0);
  std::vector<std::string> texts;
  for (const LayoutBox& box : boxes) {
    const auto covers = [&](const Rect& rect) { return rect.contains(box.rect.middle()); };
    if (box.kind == LayoutBox::Kind::text && box.rect.min.y >= top && box.clip.contains(box.rect.middle()) &&
        std::none_of(question.begin(), question.end(), covers))
      texts.push_back(box.name);
  }
  return texts;
}

/// Returns a line for each thing that a step names but does not draw, unless its `offscreen` lists it, and
/// for each that it lists although it is drawn.
std::string missing_from_pictures(const Scenario& lesson) {
  Shown shown(App::Fixed(), 1440, 900);
  RunOptions options;
  options.seed = lesson.seed;
  shown.app.open(required(Run::create(lesson, options)));
  std::string missing;
  size_t number_of_step = 0;
  for (const ScenarioStep& step : lesson.steps) {
    if (step.title.empty()) continue;
    REQUIRE(shown.app.lesson_screen().go_to(++number_of_step));
    shown.settle();
    const std::vector<std::string> texts = picture_texts(shown, step);
    const auto require = [&](const std::string& name) {
      const auto has_name = [&](const std::string& text) { return has_whole_words(text, name); };
      // An index or a term may be drawn as its number alone.
      const std::string number = name.substr(name.rfind(' ') + 1);
      const bool is_named = std::any_of(texts.begin(), texts.end(), has_name);
      const std::vector<std::string>& waived = step.picture.offscreen;
      const bool is_waived = std::find(waived.begin(), waived.end(), name) != waived.end();
      if (is_waived ? is_named : !is_named && std::find(texts.begin(), texts.end(), number) == texts.end())
        missing +=
            concat(lesson.id, " step ", number_of_step, ": ", name, is_waived ? " needs no waiver\n" : "\n");
    };
    for (const Quantity& quantity : kQuantities)
      if (ascii_lowercase(step.text).find(quantity.phrase) != std::string::npos) require(quantity.drawn);
    // A diagram of events shows past messages by their events' names.
    if (shows_events(step_focus(lesson.steps, static_cast<size_t>(&step - lesson.steps.data())).view))
      continue;
    const Run& run = *shown.app.run();
    std::vector<Observation> sides = {run.observe({})};
    if (run.beside() != nullptr) sides.push_back(run.beside()->observe({}));
    const NamedThings named = things_named_in(named_label(step.text, {}), sides);
    for (const std::set<std::string>* names : {&named.entries, &named.epochs, &named.messages})
      for (const std::string& name : *names) require(name);
  }
  return missing;
}

Scenario builtin_lesson(const BuiltinScenario& builtin) {
  return required(load_scenario({builtin.toml, builtin.size}, builtin.id));
}

TEST_CASE("drawn pictures: every lesson draws what its steps speak of") {
  for (const BuiltinScenario& builtin : all_builtins())
    if (builtin.minutes != 0) CHECK(missing_from_pictures(builtin_lesson(builtin)) == "");
}

TEST_CASE("drawn pictures: each phrase of the check is in some step") {
  std::string texts;
  for (const BuiltinScenario& builtin : all_builtins())
    if (builtin.minutes != 0)
      for (const ScenarioStep& step : builtin_lesson(builtin).steps) texts += ascii_lowercase(step.text);
  for (const Quantity& quantity : kQuantities)
    CHECK_MESSAGE(texts.find(quantity.phrase) != std::string::npos, std::string(quantity.phrase));
}

TEST_CASE("drawn pictures: with the views that 0.4.0 had, the points and the majorities are missing") {
  Scenario history = builtin_lesson(*find_builtin("history-order"));
  for (ScenarioStep& step : history.steps)
    if (step.view) step.view = StepView::history;
  CHECK(missing_from_pictures(history).find("step 3: Linearization order") != std::string::npos);

  Scenario members = builtin_lesson(*find_builtin("members-three-to-five"));
  for (ScenarioStep& step : members.steps) step.view.reset();
  CHECK(missing_from_pictures(members).find("step 4: Old voters") != std::string::npos);
}

}  // namespace paxoscope::ui::drawn_pictures_test
