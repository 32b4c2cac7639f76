// The course map: lessons by track, experiments by topic, and the choice of practice questions.
#pragma once

#include <string>
#include <vector>

#include "scenarios/builtin.h"
#include "ui/chrome/search/search_model.h"
#include "ui/screens/course/empty_lab.h"
#include "ui/screens/course/side_cards.h"
#include "ui/screens/common/page_screen.h"

namespace paxoscope::ui {

/// What the map lists. The page of lessons ends with the other two.
enum class CoursePage : uint8_t { lessons, experiments, practice };

class CourseMap final : public PageScreen {
 public:
  /// Lessons whose title matches the query of `search` are outlined.
  CourseMap(Shell& shell, const SearchModel& search) : PageScreen(shell), search_(search) {}

  /// Shows `page` from its top.
  void open(CoursePage page);

  void apply(const Command& command) override;
  [[nodiscard]] Section section() const override;

 private:
  void draw_page(Context& context, const Rect& area) override;
  // Each of these draws from `at` downward and returns the y at which it ends.
  float draw_lessons(Context& context, ImVec2 at, float width, Progress& progress, uint32_t today);
  float draw_header(Context& context, ImVec2 at, float width, const Progress& progress);
  float draw_filters(Context& context, ImVec2 at, float width);
  float draw_experiments(Context& context, ImVec2 at, float width, const Progress& progress);
  /// Returns the lessons, or the experiments, that pass the filter.
  [[nodiscard]] std::vector<const BuiltinScenario*> entries(bool lessons, const Progress& progress) const;

  const SearchModel& search_;
  CoursePage page_ = CoursePage::lessons;
  size_t filter_ = 0;
  std::vector<std::string> toggled_topics_;
  PageScroll scroll_;
  EmptyLabCard empty_lab_;
  SideCards side_cards_;
};

}  // namespace paxoscope::ui
