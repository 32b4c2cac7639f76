#include "ui/views/log_column/shadow_entries.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/names.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/log_cells.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

/// Draws one centred line. It is set smaller, and then replaced by `fallback`, if it does not fit.
void draw_band_text(const Rect& band, Font face, float size, ImU32 colour, std::string_view words,
                    std::string_view fallback) {
  const float room = band.width() - px(4);
  const float largest = std::max(11.0f, std::min(size, std::floor(band.height() / scale() * 0.8f)));
  const std::string_view shown = text_width(face, 11, words) <= room ? words : fallback;
  elided_text(band.middle(), face, fitting_size(face, largest, 11, shown, room), colour, shown, room,
              Align::centre);
}

}  // namespace

std::vector<UnplacedEntry> unplaced_entries(const Observation& seen, const ServerView& server,
                                            const FutureLife* selected) {
  std::vector<UnplacedEntry> entries;
  for (const FutureLife& life : seen.lives) {
    if (life.server != server.id || life.last_stage().kind != LifeStageKind::cancelled) continue;
    if (&life != selected && life.last_stage().event != seen.event.number) continue;
    entries.push_back({life.attempts.back().entry, life.command,
                       life.certain ? "will never be decided" : "may still be decided", life.attempt_id,
                       true});
  }
  for (const PendingEntry& pending : server.shadow_log.pending)
    entries.push_back({pending.entry, pending.label, pending.status, pending.attempt_id});
  const auto first = std::find_if(entries.begin(), entries.end(), [&](const UnplacedEntry& each) {
    return selected != nullptr && each.attempt_id == selected->attempt_id;
  });
  if (first != entries.end()) std::rotate(entries.begin(), first, first + 1);
  return entries;
}

uint64_t unlisted_pending(const ServerView& server) {
  return server.shadow_log.pending_count - server.shadow_log.pending.size();
}

std::string unplaced_name(const Observation& seen, const UnplacedEntry& entry) {
  return concat(entry.cancelled ? "Cancelled" : "Pending", " shadow entry ",
                shadow_entry_label(seen.names, entry.entry));
}

bool belongs_to(const ShadowEntry& entry, const FutureLife* life) {
  return life != nullptr &&
         std::any_of(life->attempts.begin(), life->attempts.end(),
                     [&](const LifeAttempt& attempt) { return attempt.entry.same_attempt(entry); });
}

void draw_shadow_chip(const Observation& seen, const Rect& chip, const ShadowEntry& entry,
                      const ShadowLook& look) {
  if (!look.cleaned_up)
    canvas().AddRectFilled(chip.min, chip.max, look.selected ? ink.accent : mix(ink.bg2, ink.bg3, 0.35f),
                           px(4));
  else if (look.selected)
    dashed_rect(canvas(), chip, px(4), ink.accent, line_width(1), px(3), px(2));
  const ImU32 colour = look.cleaned_up ? ink.text3 : look.selected ? ink.on_accent : ink.text;
  // The ballot's configuration goes first, because the stop-signs show it too.
  ShadowEntry shown = entry;
  if (text_width(Font::mono, 12, shadow_entry_label(seen.names, entry)) > chip.width() - px(4))
    shown.ballot.configuration = 1;
  draw_band_text(chip, Font::mono, look.text_size, colour, shadow_entry_label(seen.names, shown),
                 shadow_entry_name(seen.names, entry));
}

void draw_shadow_band(const Observation& seen, const Rect& band, const LogCell& cell,
                      const FutureLife* selected, float text_size) {
  if (cell.shadow)
    draw_shadow_chip(seen, band, cell.shadow,
                     {text_size, belongs_to(cell.shadow, selected), cell.cleaned_up});
  else if (!is_typed(cell))
    draw_band_text(band, Font::regular, std::min(text_size, 12.0f), ink.text3, "cleaned up", "");
}

void draw_unplaced_cell(const Rect& cell, const UnplacedEntry& entry, float text_size) {
  rounded_rect(canvas(), cell, px(4), ink.bg0, entry.cancelled ? ink.danger : ink.text2, line_width(1.5f));
  Rect words = cell;
  if (entry.cancelled) {
    const float inset = std::min(px(22), std::max(px(9), cell.width() / 5));
    cross(canvas(), {cell.min.x + inset, cell.middle().y}, std::min(px(4), cell.height() / 5), ink.danger,
          line_width(2));
    words.min.x += inset + px(4);
  }
  draw_band_text(words, Font::mono, text_size, ink.text, entry.label, entry.label);
}

}  // namespace paxoscope::ui
