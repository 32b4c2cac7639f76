// The card that reports an error or a notice without blocking the screen.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "ui/kit/scroll.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

enum class NoticePlace : uint8_t {
  top,   ///< A narrow card at the top of its area.
  foot,  ///< A wide card at the foot of its area, which it never leaves: a long text scrolls.
};

class NoticeCard {
 public:
  /// Messages are also announced through `semantics`.
  explicit NoticeCard(Semantics& semantics) : semantics_(semantics) {}

  /// Replaces the card's text. An error stays until the user dismisses it.
  void show_error(std::string message);
  /// Appends a message that is not an error.
  void add_notice(const std::string& message);
  /// Adds a button to the present card, which closes the card and issues `command`.
  void offer(const char* label, Command command) { offer_ = Offer{label, std::move(command)}; }
  /// Closes the present notice once there has been time to read it, unless more is added to it. No frame is
  /// requested for that, so the card goes with the next input.
  void expire_after_reading(double now_s);
  void dismiss() { message_.clear(); }
  /// Closes the card unless it shows an error. Call it when the user moves on.
  void dismiss_notice();
  [[nodiscard]] bool visible() const { return !message_.empty(); }

  /// Returns the height that the card would take at the foot of `area`, with its margins; 0 if there is none.
  [[nodiscard]] float foot_height(const Rect& area) const;
  /// Draws the card, if there is one.
  void draw(Context& context, const Rect& area, NoticePlace place = NoticePlace::top);

 private:
  struct Offer {
    const char* label;
    Command command;
  };

  [[nodiscard]] float text_height(float card_width) const;
  [[nodiscard]] Rect card_in(const Rect& area, NoticePlace place) const;

  Semantics& semantics_;
  std::string message_;
  Scroll scroll_;
  bool is_error_ = false;
  std::optional<double> expires_s_;
  std::optional<Offer> offer_;
};

}  // namespace paxoscope::ui
