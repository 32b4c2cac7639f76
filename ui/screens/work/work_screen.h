// My work: the page that lists the user's experiments, lessons, lectures and assignments.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "ui/chrome/search/page_scroll.h"
#include "ui/screens/common/page_screen.h"
#include "ui/screens/work/work_edits.h"
#include "ui/views/recording/filter_box.h"

namespace paxoscope::ui {

class WorkScreen final : public PageScreen {
 public:
  using PageScreen::PageScreen;

  /// Lists all items, from the top.
  void show_all();
  /// Changes made through this can be undone on this screen.
  WorkEdits& edits() { return edits_; }

  void apply(const Command& command) override;
  void on_hidden() override {
    popup_ = Popup::none;
    ticked_.clear();
  }
  [[nodiscard]] Section section() const override { return Section::work; }

 private:
  using Entries = std::vector<const WorkLibrary::Entry*>;
  enum class Popup : uint8_t { none, new_item, item_menu, rename };

  void draw_page(Context& context, const Rect& page) override;
  /// Returns those of `all` that pass the filters.
  [[nodiscard]] Entries filtered(Entries all) const;
  // Each of these draws from the top of `row` downward, and returns the y at which it ends.
  float draw_header(Context& context, const Rect& row, const Entries& listed, size_t total);
  float draw_status(Context& context, const Rect& row, size_t total);
  float draw_cards(Context& context, const Rect& row, const Entries& listed);
  void draw_lecture_bar(Context& context, const Rect& bar);
  /// Asks for a new name for an item.
  void begin_rename(const std::string& key);
  void draw_new_menu(Context& context);
  void draw_item_menu(Context& context);
  void draw_rename_card(Context& context);

  WorkEdits edits_{shell_.work};
  PageScroll scroll_;
  std::optional<WorkKind> kind_;  ///< Only items of this kind are listed.
  FilterBox filter_;
  std::vector<std::string> ticked_;  ///< The keys of the items for a new lecture.
  Popup popup_ = Popup::none;
  ImVec2 popup_at_;
  std::string selected_;  ///< The key of the item that the popup belongs to.
  std::array<char, kMaxWorkNameBytes + 1> typed_name_{};
  bool rename_is_fresh_ = false;
};

}  // namespace paxoscope::ui
