#include "ui/views/cluster/small_stage.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/widgets.h"

namespace paxoscope::ui {

void draw_small_stage(const Rect& area, const Observation& seen, const Timeline& timeline) {
  Canvas& list = canvas();
  const ImVec2 middle{area.middle().x, area.middle().y + px(7)};
  const size_t count = seen.servers.size();
  const float radius = std::min(px(area.height() > px(100) ? 14 : 10),
                                area.height() * (count > 5 ? 0.09f : 0.13f)),
              high = area.height() / 2 - radius - px(7);
  std::vector<ImVec2> at;
  at.reserve(count);
  for (size_t i = 0; i < count; ++i) {
    const float angle = 6.2831853f * static_cast<float>(i) / static_cast<float>(count);
    at.push_back({middle.x + std::sin(angle) * high * 1.5f, middle.y - std::cos(angle) * high});
  }
  const auto place = [&](ServerId id) {
    for (size_t i = 0; i < count; ++i)
      if (seen.servers[i].id == id) return at[i];
    return middle;
  };
  for (const LinkView& link : seen.links) {
    if (link.from > link.to) continue;
    const ImVec2 a = place(link.from), b = place(link.to);
    if (link.up)
      list.AddLine(a, b, with_alpha(ink.link, 0.5f), px(1));
    else
      dashed_line(list, a, b, with_alpha(ink.danger, 0.6f), px(1), px(2), px(3));
  }
  for (const MessageView& message : seen.messages) {
    if (message.family == MessageFamily::heartbeat) continue;
    const EpochColours colours = colours_of(message.epoch, timeline);
    const ImVec2 centre = lerp(place(message.from), place(message.to), 0.5f);
    rounded_rect(list, {centre.x - px(7), centre.y - px(4)}, {centre.x + px(7), centre.y + px(4)}, px(4),
                 message.family == MessageFamily::reply ? ink.bg0 : colours.fill, colours.stroke, px(1));
  }
  for (size_t i = 0; i < count; ++i) {
    const ServerView& server = seen.servers[i];
    const EpochColours colours = colours_of(server.epoch, timeline);
    const bool down = server.status == ServerStatus::down;
    list.AddCircleFilled(at[i], radius, down ? ink.bg0 : colours.fill, 24);
    if (down)
      dashed_circle(list, at[i], radius, ink.line2, px(1), px(3), px(2));
    else
      list.AddCircle(at[i], radius, colours.stroke, 24, px(server.role == Role::leader ? 2.5f : 1));
    server_name_in_disc(list, at[i], radius, 11, down ? ink.text3 : ink.text, server_name(seen, server.id));
    if (server.role == Role::leader && !down)
      crown(list, {at[i].x, at[i].y - radius - px(6)}, px(10), colours.stroke, true);
  }
}

}  // namespace paxoscope::ui
