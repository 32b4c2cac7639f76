// The card that reports an error or a notice without blocking the screen.
#pragma once

#include <optional>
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
  /// Closes the present notice once there has been time to read it, unless more is added to it. No frame is
  /// requested for that, so the card goes with the next input.
  void expire_after_reading(double now_s);
  void dismiss() { message_.clear(); }
  /// Closes the card unless it shows an error. Call it when the user moves on.
  void dismiss_notice();
  [[nodiscard]] bool visible() const { return !message_.empty(); }

  /// Returns the height that the card would have in `area`; 0 if there is none.
  [[nodiscard]] float height(const Rect& area) const;
  /// Draws the card, if there is one, at the top of `area`.
  void draw(Context& context, const Rect& area);

 private:
  Semantics& semantics_;
  std::string message_;
  bool is_error_ = false;
  std::optional<double> expires_s_;
};

}  // namespace paxoscope::ui
