// The cards of the course map: one per track of lessons, or per topic of experiments.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "scenarios/builtin.h"
#include "ui/chrome/search/page_scroll.h"
#include "ui/chrome/search/search_model.h"
#include "ui/screens/common/progress.h"

namespace paxoscope::ui {

/// Draws one frame's cards. Choosing an entry issues a load_scenario command.
class TopicCards {
 public:
  /// `toggled_topics` holds the cards that the user has expanded or collapsed, and is updated by draw().
  TopicCards(Context& context, PageScroll& scroll, const Progress& progress, const SearchModel& search,
             std::vector<std::string>& toggled_topics);

  /// Groups `entries` by topic and draws the cards down each column, then across. Returns the y at which they
  /// end.
  float draw(const std::vector<const BuiltinScenario*>& entries, ImVec2 top_left, float width,
             size_t columns);

 private:
  struct Card {
    std::string topic;
    std::vector<const BuiltinScenario*> entries = {};
    size_t shown = 0;  ///< How many of the entries are visible.

    [[nodiscard]] bool has_lessons() const { return entries.front()->minutes != 0; }
    [[nodiscard]] std::string key() const { return (has_lessons() ? "track " : "topic ") + topic; }
  };

  /// Orders the cards, whose `heights` it keeps in step, and returns where each column ends.
  static std::vector<size_t> arrange(std::vector<Card>& cards, std::vector<float>& heights, size_t columns);
  [[nodiscard]] size_t shown_entries(const Card& card) const;
  void toggle(const Card& card);
  // These return their height. With `visible` false they only measure. `slack` is extra padding for each row.
  float draw_card(bool visible, ImVec2 at, float width, const Card& card, float slack);
  float draw_heading(bool visible, ImVec2 at, float width, const Card& card);
  float draw_row(bool visible, ImVec2 at, float width, const BuiltinScenario& entry, float slack);

  Context& context_;
  PageScroll& scroll_;
  const Progress& progress_;
  const SearchModel& search_;
  std::vector<std::string>& toggled_topics_;
  const BuiltinScenario* current_;
};

/// Returns the unfinished lesson, or else the first one that is not completed. Null if all are completed.
const BuiltinScenario* current_lesson(const Progress& progress);

/// Returns the command that opens lesson `id` where the user left it, or else at its beginning.
Command continue_lesson(const std::string& id, const Progress& progress);

/// Returns the ID "raft" for every Raft variant, and "paxos" for Multi-Paxos too.
std::string_view protocol_family(const BuiltinScenario& entry);

struct CourseFilter {
  const char* label;
  const char* family = "";  ///< As returned by protocol_family(). It is empty for the first and last filters.
};
extern const std::array<CourseFilter, 7> kFilters;

}  // namespace paxoscope::ui
