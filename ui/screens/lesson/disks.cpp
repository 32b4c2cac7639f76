#include "ui/screens/lesson/look.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "view/difference.h"

namespace paxoscope::ui {
namespace {

constexpr float kHeads = 120;  ///< room for letters and words, CSS pixels

/// The entry on the disk; dashed where a crash would lose it.
void draw_on_disk(const Rect& place, const LogCell& entry, float css_size) {
  if (!entry.durable) return dashed_rect(canvas(), place, px(4), ink.danger, px(1.5f), px(4), px(4));
  rounded_rect(canvas(), place, px(4), ink.neutral.fill, 0, 0);
  text(canvas(), place.middle(), Align::centre, Font::mono, css_size, ink.text, entry.label, place.width() - px(4));
}

std::string disk_words(const ServerView& server) {
  std::string words;
  for (const LogCell& entry : server.cells)
    words += concat(words.empty() ? "" : ", ", entry.label, entry.durable ? " on disk" : " not yet persisted");
  return words.empty() ? "empty" : words;
}

}  // namespace

void draw_memory_and_disk(Context& context, const Rect& area, LessonLook& look) {
  const LessonSizes& s = look.sizes;
  LogIndex columns = 5;
  for (const ServerView& server : look.seen.servers) columns = std::max(columns, server.log_length + 1);
  const auto rows = static_cast<float>(2 * look.seen.servers.size());
  const float pitch = std::min(px(s.pitch.x), std::floor((area.width() - px(kHeads)) / static_cast<float>(columns)));
  const float row = std::min(px(s.pitch.y), std::floor((area.height() - px(s.header)) / rows)), height = std::round(row * 0.8f);
  const float words = std::min(s.cell_words, height / scale() * 0.58f);
  const float left = std::round((area.min.x + area.max.x - pitch * static_cast<float>(columns) + px(kHeads)) / 2);
  float y = area.min.y + px(s.header);
  for (LogIndex index = 1; index <= columns; ++index)
    text(canvas(), {left + pitch * (static_cast<float>(index) - 0.5f), area.min.y + px(s.header * 0.45f)}, Align::centre, Font::mono, s.legend, ink.text2, concat(index));
  for (const ServerView& server : look.seen.servers) {
    const bool down = server.status == ServerStatus::down;
    const ImVec2 badge{left - px(kHeads - 24), y + row - (row - height) / 2};
    canvas().AddCircle(badge, px(s.badge), ink.line2, 32, line_width(1.5f));
    text(canvas(), badge, Align::centre, Font::semibold, s.badge * 1.12f, down ? ink.text3 : ink.text, server_label(server.id));
    for (const char* word : {"memory", "disk"})
      text(canvas(), {left - px(10), y + height / 2 + (*word == 'd' ? row : 0)}, Align::right, Font::regular, 13, ink.text2, word);
    for (LogIndex index = 1; index <= columns; ++index) {
      const ImVec2 at{left + pitch * static_cast<float>(index - 1), y}, size{pitch - px(8), height};
      const Rect memory{at, {at.x + size.x, at.y + size.y}}, disk{{at.x, at.y + row}, {at.x + size.x, at.y + row + size.y}};
      const LogCell* entry = cell_at(server, index);
      if (entry != nullptr && !down) draw_entry(memory, *entry, index <= server.decided_index, look, true);  // a crash leaves what is on the disk
      else rounded_rect(canvas(), memory, px(4), 0, ink.line, px(1));
      if (entry != nullptr) draw_on_disk(disk, *entry, words);
      else rounded_rect(canvas(), disk, px(4), 0, ink.line, px(1));
    }
    context.semantics.add(concat("log ", server.id), SemanticRole::text, server_label(server.id) + "'s log", disk_words(server), {badge.x - px(s.badge), y},
                          {left + pitch * static_cast<float>(columns), y + 2 * row});
    look.drawn.final |= server.decided_index > 0;
    look.drawn.stored |= server.log_length > server.decided_index;
    look.drawn.term |= server.log_length > 0;
    y += 2 * row;
  }
}

}  // namespace paxoscope::ui
