#include "ui/chrome/notice.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "ui/kit/bar_button.h"

namespace paxoscope::ui {
namespace {

constexpr float kNoticeIndent = 40, kNoticeMargins = kNoticeIndent + 48, kNoticeGap = 8;

}  // namespace

void NoticeCard::show_error(std::string message) {
  message_ = std::move(message);
  is_error_ = true;
  expires_s_.reset();
  offer_.reset();
  scroll_.to_top();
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

float NoticeCard::text_height(float card_width) const {
  return paragraph(nullptr, {}, card_width - px(kNoticeMargins), 13, 20, 0, message_) + px(offer_ ? 64 : 24);
}

Rect NoticeCard::card_in(const Rect& area, NoticePlace place) const {
  const bool top = place == NoticePlace::top;
  const float width = std::min(px(top ? 480 : 960), area.width() - px(top ? 32 : 2 * kNoticeGap));
  const float left = std::round(area.middle().x - width / 2), height = text_height(width);
  if (top) return {{left, area.min.y + px(16)}, {left + width, area.min.y + px(16) + height}};
  const float bottom = area.max.y - px(kNoticeGap);
  return {{left, std::max(bottom - height, area.min.y + px(kNoticeGap))}, {left + width, bottom}};
}

float NoticeCard::foot_height(const Rect& area) const {
  return visible() ? card_in(area, NoticePlace::foot).height() + px(2 * kNoticeGap) : 0;
}

void NoticeCard::draw(Context& context, const Rect& area, NoticePlace place) {
  if (visible() && expires_s_ && context.frame.now_s > *expires_s_) {
    dismiss();
    context.animating = true;  // The screen may have made room for the card.
  }
  if (!visible()) return;
  const OnTop on_top;
  const Rect card = card_in(area, place);
  const float left = card.min.x, top = card.min.y;
  cover(card);
  rounded_rect(overlay(), card, px(8), ink.bg2, is_error_ ? ink.danger : ink.accent, px(1));
  const ImVec2 mark{left + px(24), top + px(22)};
  if (is_error_)
    quorum_mark(overlay(), mark, 7, false);
  else
    text(overlay(), mark, Align::centre, Font::icon, 13, ink.accent, icon::lightbulb);
  const float height = text_height(card.width());
  scroll_.begin(context, card, height);
  overlay().PushClipRect(card.min, card.max);
  paragraph(&overlay(), {left + px(kNoticeIndent), scroll_.top() + px(12)}, card.width() - px(kNoticeMargins),
            13, 20, ink.text, message_);
  overlay().PopClipRect();
  scroll_.end(height);
  if (height > card.height()) draw_chevron({card.max.x - px(24), card.max.y - px(14)}, ink.text2);
  context.semantics.add("error", SemanticRole::text, is_error_ ? "Error" : "Notice", message_, card);
  if (offer_) {
    const ImVec2 corner{left + px(kNoticeIndent), card.max.y - px(44)};
    const Rect place{corner,
                     {corner.x + text_width(Font::regular, 13, offer_->label) + px(32), corner.y + px(32)}};
    if (button(context, "notice offer", place, ButtonStyle::primary, offer_->label, offer_->label, nullptr)) {
      ask(context, offer_->command);
      dismiss();
    }
  }
  const Rect close{{card.max.x - px(40), top + px(6)}, {card.max.x - px(8), top + px(38)}};
  if (button(context, "close error", close, ButtonStyle::plain,
             is_error_ ? "Dismiss the error" : "Dismiss the notice", "", icon::times))
    dismiss();
}

}  // namespace paxoscope::ui
