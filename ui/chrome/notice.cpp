#include "ui/chrome/notice.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

constexpr float kNoticeMargins = 16 + 24 + 48;

float notice_width(const Rect& area) {
  return area.width() > 0 ? std::min(px(480), area.width() - px(32)) : px(480);
}

}  // namespace

void NoticeCard::show_error(std::string message) {
  message_ = std::move(message);
  is_error_ = true;
  expires_s_.reset();
  semantics_.say(message_);
}

void NoticeCard::add_notice(const std::string& message) {
  show_error(message_.empty() ? message : concat(message_, " ", message));
  is_error_ = false;
}

void NoticeCard::expire_after_reading(double now_s) {
  constexpr double kLeastSeconds = 6, kCharactersPerSecond = 15;
  if (!is_error_)
    expires_s_ = now_s + kLeastSeconds + static_cast<double>(message_.size()) / kCharactersPerSecond;
}

void NoticeCard::dismiss_notice() {
  if (!is_error_) dismiss();
}

float NoticeCard::height(const Rect& area) const {
  if (!visible()) return 0;
  return paragraph(nullptr, {}, notice_width(area) - px(kNoticeMargins), 13, 20, 0, message_) + px(24);
}

void NoticeCard::draw(Context& context, const Rect& area) {
  if (visible() && expires_s_ && context.frame.now_s > *expires_s_) {
    dismiss();
    context.animating = true;  // The screen may have made room for the card.
  }
  if (!visible()) return;
  const OnTop on_top;
  const float width = notice_width(area), inner = width - px(kNoticeMargins);
  const float left = std::round(area.middle().x - width / 2), top = area.min.y + px(16);
  const Rect card{{left, top}, {left + width, top + height(area)}};
  cover(card);
  rounded_rect(overlay(), card, px(8), ink.bg2, is_error_ ? ink.danger : ink.accent, px(1));
  const ImVec2 mark{left + px(24), top + px(22)};
  if (is_error_)
    quorum_mark(overlay(), mark, 7, false);
  else
    text(overlay(), mark, Align::centre, Font::icon, 13, ink.accent, icon::lightbulb);
  paragraph(&overlay(), {left + px(40), top + px(12)}, inner, 13, 20, ink.text, message_);
  context.semantics.add("error", SemanticRole::text, is_error_ ? "Error" : "Notice", message_, card);
  const Rect close{{card.max.x - px(40), top + px(6)}, {card.max.x - px(8), top + px(38)}};
  if (button(context, "close error", close, ButtonStyle::plain,
             is_error_ ? "Dismiss the error" : "Dismiss the notice", "", icon::times))
    dismiss();
}

}  // namespace paxoscope::ui
