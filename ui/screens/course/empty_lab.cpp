#include "ui/screens/course/empty_lab.h"

#include <algorithm>
#include <cmath>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/run/run_inputs.h"
#include "ui/chrome/lab_menu.h"
#include "ui/kit/widgets.h"
#include "ui/views/menus/cluster_sizes.h"

namespace paxoscope::ui {
namespace {

constexpr float kEmptyLabHead = 52, kChoiceGap = 8;

float chip_height() { return px(phone() ? 44 : 32); }
float chip_width(const std::string& words) { return std::ceil(text_width(Font::semibold, 13, words)) + px(24); }

/// Calls `place(id, rect)` for each protocol, in as many rows as they need from `top` on. Returns where the last row ends.
template <class Place>
float lay_out_chips(float left, float right, float top, Place&& place) {
  float x = left;
  for (const std::string& id : known_protocols()) {
    const float width = chip_width(protocol_name(id));
    if (x + width > right && x > left) x = left, top += chip_height() + px(kChoiceGap);
    place(id, Rect{{x, top}, {x + width, top + chip_height()}});
    x += width + px(kChoiceGap);
  }
  return top + chip_height();
}

}  // namespace

float EmptyLabCard::height(float width) const {
  const float chips = lay_out_chips(px(16), width - px(16), 0, [](const std::string&, const Rect&) {});
  return px(kEmptyLabHead) + chips + px(12) + chip_height() + px(16);
}

void EmptyLabCard::choose_protocol(const std::string& id) {
  // Protocols for crash faults and for Byzantine faults have different natural sizes: 2f + 1 and 3f + 1.
  const auto sizes = usual_sizes(id);
  if (sizes != usual_sizes(protocol_)) servers_ = std::count(sizes.begin(), sizes.end(), kDefaultServers) > 0 ? kDefaultServers : sizes.front();
  protocol_ = id;
}

void EmptyLabCard::draw(Context& context, const Rect& card, const Scroll& scroll) {
  rounded_rect(canvas(), card, px(8), ink.bg1, ink.line, px(1));
  const float left = card.min.x + px(16), right = card.max.x - px(16), middle = card.min.y + px(26);
  const float title = text({left, middle}, Font::semibold, 16, ink.text, "Empty lab");
  const Rect open_file{{right - px(132), middle - chip_height() / 2}, {right, middle + chip_height() / 2}};
  if (!phone())
    text({left + title + px(12), middle}, Font::regular, 13, ink.text2,
         card.width() < px(640) ? "Start without a script" : "Start without a script and inject your own faults");
  // What is scrolled out of sight cannot be pressed.
  const auto press = [&](std::string_view key, const Rect& rect, ButtonStyle style, std::string_view label, std::string_view word,
                         const char* shape = nullptr, bool enabled = true, bool selected = false) {
    const Rect seen = scroll.clipped(rect);
    return seen.height() > 0 && button(context, key, seen, style, label, word, shape, enabled, selected);
  };
  if (press("open file", open_file, ButtonStyle::outline, "Open a scenario, trace or history file", "Open a file\u2026"))
    ask(context, cmd::ChooseFiles{});
  float y = lay_out_chips(left, right, card.min.y + px(kEmptyLabHead), [&](const std::string& id, const Rect& chip) {
    const std::string name = protocol_name(id);
    if (press("empty " + id, chip, ButtonStyle::outline, "Empty lab with " + name, name, nullptr, true, id == protocol_)) choose_protocol(id);
  });
  y += px(12);
  const float height = chip_height();
  const Rect fewer{{left, y}, {left + height, y + height}};
  const std::string count = quantity(servers_, "server");
  const float words = std::ceil(text_width(Font::semibold, 13, "16 servers")) + px(16);
  const Rect more{{fewer.max.x + words, y}, {fewer.max.x + words + height, y + height}};
  if (press("fewer servers", fewer, ButtonStyle::outline, "Remove a server", "", icon::minus, servers_ > 1)) --servers_;
  text(canvas(), {fewer.max.x + words / 2, y + height / 2}, Align::centre, Font::semibold, 13, ink.text, count);
  context.semantics.add("empty servers", SemanticRole::text, count, "", {fewer.max.x, y}, {more.min.x, y + height});
  if (press("more servers", more, ButtonStyle::outline, "Add a server", "", icon::plus, servers_ < kMaxServers)) ++servers_;
  if (!press("open empty lab", {{right - px(phone() ? 108 : 132), y}, {right, y + height}}, ButtonStyle::primary, "Open the empty lab", "Open", icon::flask)) return;
  ask(context, cmd::LoadScenario{concat(link_start(), kEmptyLab, "/", protocol_, "?n=", servers_)});
}

}  // namespace paxoscope::ui
