// The search: its field, and the grouped results that drop down from it.
#pragma once

#include <optional>

#include "ui/chrome/search/page_scroll.h"
#include "ui/chrome/search/search_field.h"
#include "ui/chrome/search/search_model.h"

namespace paxoscope::ui {

class SearchPanel {
 public:
  /// Opens the panel with an empty query and the keyboard focus in its field.
  void open();
  void close();
  [[nodiscard]] bool is_open() const { return open_; }
  SearchModel& model() { return model_; }
  /// Says why the reference, which the search needs, is missing.
  void set_failure(std::string reason) { failure_ = std::move(reason); }

  /// Draws the open panel: the field in `box`, and the results below it within `view`. Returns the result
  /// that the user chose. The panel closes when a result is chosen or the user dismisses it.
  std::optional<reference::SearchTarget> draw(Context& context, const Rect& box, const Rect& view);

 private:
  void handle_keys();
  void activate(const SearchModel::Item& item);
  /// These draw from `at` downward and return their height. If `context` is null, they only measure.
  float draw_results(Context* context, ImVec2 at, float width);
  float draw_no_results(Context* context, ImVec2 at, float width);
  void draw_footer(const Rect& footer) const;
  [[nodiscard]] std::string status() const;

  bool open_ = false;
  bool reveal_selection_ = false;
  std::optional<reference::SearchTarget> chosen_;
  SearchField field_;
  SearchModel model_;
  std::string failure_;
  PageScroll scroll_;
};

}  // namespace paxoscope::ui
