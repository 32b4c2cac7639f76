#include "ui/views/tools/pending/timeouts.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/address.h"
#include "base/text.h"
#include "ui/kit/bar_button.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kTimeoutsHeading = 32, kTimeoutsMargin = 16, kTimerNameWidth = 84, kTimerGap = 4;

/// The timer with which a client that sends its own messages waits for a result.
constexpr char kClientTimer[] = "timeout";

struct TimerButton {
  ServerId server = 0;               ///< A server or a client's address.
  const TimerView* timer = nullptr;  ///< Null for a client.
  Rect rect = {};                    ///< Relative to the area's corner.
  bool starts_group = false;
};

/// Gives each kind of timer a row of server letters, which wraps. That fits 16 servers with two timers each.
std::vector<TimerButton> place_timer_buttons(const Observation& observation, float width) {
  std::vector<std::string> ids;
  for (const ServerView& server : observation.servers)
    for (const TimerView& timer : server.timers)
      if (std::find(ids.begin(), ids.end(), timer.id) == ids.end()) ids.push_back(timer.id);
  std::sort(ids.begin(), ids.end());

  const float height = px(phone() ? 44 : 28), gap = px(kTimerGap),
              left = px(kTimeoutsMargin + kTimerNameWidth);
  const float button_width = phone() || observation.servers.size() <= 5 ? px(48) : px(30);
  std::vector<TimerButton> buttons;
  float y = px(kTimeoutsHeading);
  const auto add_group = [&](const std::vector<TimerButton>& group) {
    float x = left;
    for (const TimerButton& one : group) {
      if (x > left && x + button_width > width - px(8)) {
        x = left;
        y += height + gap;
      }
      buttons.push_back(
          {one.server, one.timer, {{x, y}, {x + button_width, y + height}}, &one == group.data()});
      x += button_width + gap;
    }
    y += height + gap;
  };
  for (const std::string& id : ids) {
    std::vector<TimerButton> group;
    for (const ServerView& server : observation.servers)
      for (const TimerView& timer : server.timers)
        if (timer.id == id) group.push_back({server.id, &timer});
    add_group(group);
  }
  std::vector<TimerButton> clients;
  for (const ClientView& client : observation.clients)
    if (!client.gone && client.progress.request != 0 && !client.progress.accepted)
      clients.push_back({client_address(client.number)});
  add_group(clients);
  return buttons;
}

}  // namespace

float timeouts_height(const Observation& observation, float width) {
  const std::vector<TimerButton> buttons = place_timer_buttons(observation, width);
  return buttons.empty() ? 0 : buttons.back().rect.max.y + px(8);
}

void draw_timeouts(Context& context, const Rect& area) {
  const std::vector<TimerButton> buttons = place_timer_buttons(context.frame.observation, area.width());
  if (buttons.empty()) return;
  hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.line);
  const ImVec2 heading{area.min.x + px(kTimeoutsMargin), area.min.y + px(17)};
  const float used = text(heading, Font::semibold, 14, ink.text, "Timeouts");
  text({heading.x + used + px(10), heading.y}, Font::regular, 13, ink.text2, "click a server to time it out");
  for (const TimerButton& button : buttons) {
    const Rect rect{{area.min.x + button.rect.min.x, area.min.y + button.rect.min.y},
                    {area.min.x + button.rect.max.x, area.min.y + button.rect.max.y}};
    const bool of_client = button.timer == nullptr;
    const std::string id = of_client ? "client" : button.timer->id;
    if (button.starts_group) text({heading.x, rect.middle().y}, Font::regular, 13, ink.text2, capital(id));
    const std::string letter = server_name(context.frame.observation, button.server),
                      label = concat("Time out: ", letter, "'s ", id, " timer");
    const std::string due = of_client ? "makes it send its request to all servers"
                            : context.frame.task != nullptr
                                ? "expires only when you click it"
                                : concat("expires in ", (button.timer->remaining_us + 500) / 1000, " ms");
    if (hovered(rect)) {
      if (!of_client) context.selection.hovering = {Item::Kind::server, button.server, 0, 0};
      tooltip(concat(letter, "'s ", id, " timeout ", due));
    }
    if (bar_button(context, concat("timer ", letter, " ", id), rect,
                   {.word = letter,
                    .icon = rect.width() > px(40) && letter.size() < 3 ? icon::clock : nullptr,
                    .label = label,
                    .value = due,
                    .style = ButtonStyle::filled}))
      perform(context, {.kind = ActionKind::fire, .a = button.server, .text = of_client ? kClientTimer : id});
  }
}

}  // namespace paxoscope::ui
