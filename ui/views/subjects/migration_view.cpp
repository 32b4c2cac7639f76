#include "ui/views/subjects/migration_view.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/transition.h"
#include "ui/kit/widgets.h"
#include "view/describe_text.h"
#include "view/message_text.h"

namespace paxoscope::ui {
namespace {

// These are multiples of the text's size.
constexpr float kMigrationLine = 1.5f, kMigrationBar = 1.9f;

/// Returns "From A: received", or only its first part if `is_brief`.
std::string piece_state(const Observation& seen, const CatchUpPiece& piece, bool is_brief) {
  if (piece.donor == 0) return piece.done ? "Its own" : "Not asked";
  if (!piece.done && is_brief) return "Asked " + server_name(seen, piece.donor);
  return concat("From ", server_name(seen, piece.donor),
                is_brief     ? ""
                : piece.done ? ": received"
                             : ": requested");
}

}  // namespace

float migration_height(float size) {
  return px(size * (2 * kMigrationLine + kMigrationBar));
}

void draw_migration(Context& context, const Rect& area, const LogMigration& migration, float size,
                    const LogMigration* before, float share) {
  constexpr size_t kMaxPieces = 6;
  const Observation& seen = context.frame.observation;
  const float line = px(size * kMigrationLine), small = std::max(11.0f, std::round(size * 0.85f));
  const std::string title = concat(server_name(seen, migration.server), "'s copy of the log");
  text({area.min.x + px(8), area.min.y + line / 2}, Font::regular, small, ink.text2, title);
  const std::vector<CatchUpPiece>& pieces = migration.pieces;
  const size_t count = std::min(pieces.size(), kMaxPieces);
  const auto open =
      std::find_if(pieces.begin(), pieces.end(), [](const CatchUpPiece& piece) { return !piece.done; });
  const size_t first = std::min(static_cast<size_t>(open - pieces.begin()), pieces.size() - count);
  const float pitch = std::floor((area.width() - px(8)) / static_cast<float>(count));
  std::string words;
  for (size_t i = first; i < first + count; ++i) {
    const CatchUpPiece& piece = pieces[i];
    const CatchUpPiece& old =
        before != nullptr && before->pieces.size() == pieces.size() ? before->pieces[i] : piece;
    const float x = area.min.x + px(8) + pitch * static_cast<float>(i - first), filled = !piece.done ? 0
                                                                                         : old.done  ? 1
                                                                                                     : share;
    const Rect box{{x, area.min.y + line}, {x + pitch - px(8), area.max.y - line}};
    if (filled < 1) dashed_rect(canvas(), box, px(4), ink.text2, line_width(1.5f), px(5), px(4));
    if (filled > 0)
      rounded_rect(canvas(), {box.min, {x + box.width() * filled, box.max.y}}, px(4),
                   mix(ink.bg0, ink.accent, 0.3f), ink.text2, line_width(1.5f));
    if (piece.done != old.done) draw_change_mark(box, share);
    const std::string entries = capital(entry_range_text(piece.from, piece.to - piece.from));
    const auto draw_fitting = [&](ImVec2 at, float text_size, ImU32 colour, float room,
                                  std::initializer_list<std::string> wordings) {
      const auto* fitting = std::find_if(wordings.begin(), wordings.end(), [&](const std::string& one) {
        return text_width(Font::regular, text_size, one) <= room;
      });
      if (fitting != wordings.end()) text(at, Font::regular, text_size, colour, *fitting);
    };
    draw_fitting({x + px(8), box.middle().y}, size, ink.text, box.width() - px(12),
                 {entries, entries.substr(entries.find(' ') + 1)});
    const CatchUpPiece& shown = share < 0.5f ? old : piece;
    draw_fitting({x, box.max.y + line / 2}, small, ink.body, box.width(),
                 {piece_state(seen, shown, false), piece_state(seen, shown, true),
                  shown.donor != 0 ? server_name(seen, shown.donor) : ""});
    append_item(words, "; ", entries, ". ", piece_state(seen, piece, false));
  }
  context.semantics.add(concat("migration ", migration.server), SemanticRole::text, title, words, area);
}

}  // namespace paxoscope::ui
