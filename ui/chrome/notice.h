// The card that reports an error or a notice without blocking the screen.
#pragma once

#include <string>

#include "ui/kit/view.h"

namespace paxoscope::ui {

class NoticeCard {
 public:
  /// Messages are also announced through `semantics`.
  explicit NoticeCard(Semantics& semantics) : semantics_(semantics) {}

  /// Replaces the card's text. An error stays until the user dismisses it.
  void show_error(std::string message);
  /// Appends a message that is not an error.
  void add_notice(const std::string& message);
  void dismiss() { message_.clear(); }
  /// Closes the card unless it shows an error. Call it when the user moves on.
  void dismiss_notice();
  [[nodiscard]] bool visible() const { return !message_.empty(); }

  /// Draws the card, if there is one, at the top of `area`.
  void draw(Context& context, const Rect& area);

 private:
  Semantics& semantics_;
  std::string message_;
  bool is_error_ = false;
};

}  // namespace paxoscope::ui
