// The course map: lessons by track, experiments by topic, practice, the reference and the search.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "scenarios/builtin.h"
#include "ui/chrome/search/search_panel.h"
#include "ui/screens/course/empty_lab.h"
#include "ui/screens/course/navigation.h"
#include "ui/screens/course/progress.h"
#include "ui/screens/course/side_cards.h"
#include "ui/screens/reference/reference_view.h"

namespace paxoscope::ui {

class CourseMap {
 public:
  /// Fills the view, and returns whether the map should close. Choosing a lesson issues a load_scenario
  /// command whose `number` is the step to open; a nonzero `choice` skips the lesson's opening hook even at
  /// step 0. The user may reset `progress`. `today` counts days since 1970.
  bool draw(Context& context, const Rect& view, Progress& progress, uint32_t today);

  /// Returns to the top of the course, with the search closed.
  void to_top();

  /// Opens the search. With `close_on_dismiss`, leaving it without choosing a result closes the map too.
  void open_search(bool close_on_dismiss);
  [[nodiscard]] bool searching() const { return search_.is_open(); }
  void open_reference(reference::Location location);
  /// Shows or hides the search and the reference. They are hidden during an exam.
  void allow_lookup(bool allowed) { navigation_.allows_lookup = allowed; }

  /// Returns true once after the search has opened without the texts of some scenarios.
  bool take_text_request() { return std::exchange(wants_texts_, false); }
  /// Supplies a scenario's text, so that the search covers its captions.
  void add_scenario_text(std::string_view id, std::string toml) {
    search_.model().add_scenario_text(id, std::move(toml));
  }

 private:
  void draw_section(Context& context, const Rect& area, Progress& progress, uint32_t today);
  // Each of these draws from `at` downward and returns the y at which it ends.
  float draw_lessons(Context& context, ImVec2 at, float width, Progress& progress, uint32_t today);
  float draw_header(Context& context, ImVec2 at, float width, const Progress& progress);
  float draw_filters(Context& context, ImVec2 at, float width);
  float draw_experiments(Context& context, ImVec2 at, float width, const Progress& progress);
  /// Returns the lessons, or the experiments, that pass the filter.
  [[nodiscard]] std::vector<const BuiltinScenario*> entries(bool lessons, const Progress& progress) const;
  void open_result(Context& context, const reference::SearchTarget& target);

  NavigationState navigation_;
  CourseSection drawn_section_ = CourseSection::course;
  size_t filter_ = 0;
  std::vector<std::string> toggled_topics_;
  bool close_on_dismiss_ = false;
  bool wants_texts_ = false;
  PageScroll scroll_;
  EmptyLabCard empty_lab_;
  SideCards side_cards_;
  ReferenceView reference_;
  SearchPanel search_;
};

}  // namespace paxoscope::ui
