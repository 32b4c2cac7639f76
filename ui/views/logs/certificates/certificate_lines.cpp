#include "ui/views/logs/certificates/certificate_lines.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

/// Returns whether the row has the two certificates of the normal case, which the column headings name.
bool has_usual_lines(const CertificateRow& row) {
  return row.lines.size() == 2 && row.lines.front().certificate.kind == CertificateKind::prepare;
}

void draw_signer(const Observation& seen, const Rect& box, const VoteView& vote, const EpochColours& colours,
                 float zoom) {
  const bool forged = vote.status == VoteStatus::bad_signature;
  const std::string signer = server_name(seen, vote.signer);
  register_label(box, signer);
  rounded_rect(canvas(), box, px(4), forged ? ink.bg0 : colours.fill,
               forged         ? ink.danger
               : vote.changed ? ink.accent
                              : colours.stroke,
               line_width(vote.changed ? 2.5f : 1));
  if (forged)
    canvas().AddLine({box.min.x + px(1), box.max.y - px(2)}, {box.max.x - px(2), box.min.y + px(1)},
                     ink.danger, line_width(1.5f));
  text(canvas(), box.middle(), Align::centre, Font::semibold,
       fitting_size(Font::semibold, std::round(zoom * (box.width() > px(20 * zoom) ? 13 : 11)), 11, signer,
                    box.width() - px(2)),
       ink.text, signer);
  if (forged && hovered(box)) tooltip(concat("Bad signature: ", signer, " did not sign this vote"));
}

/// Draws the counted votes, the empty slots, and then as many forged votes as have room.
void draw_signers(const Observation& seen, const CertificateView& certificate,
                  const CertificateLayout& layout, float y, const RequestColours& colours, float zoom) {
  const EpochColours own = colours.of(certificate.request, certificate.epoch);
  float x = layout.boxes_x;
  const auto next_box = [&] {
    const float top = std::round(y - layout.box / 2);
    const Rect box{{x, top}, {x + layout.box, top + layout.box}};
    x += layout.box + px(3 * zoom);
    return box;
  };
  uint32_t slots = 0;
  for (const VoteView& vote : certificate.votes) {
    if (vote.status != VoteStatus::counted || slots == certificate.needed) continue;
    // With a rule disabled, a vote for another request may count. It keeps that request's colour.
    draw_signer(seen, next_box(), vote, vote.request != 0 ? colours.of(vote.request, certificate.epoch) : own,
                zoom);
    ++slots;
  }
  for (; slots < certificate.needed; ++slots)
    dashed_rect(canvas(), next_box(), px(4), ink.text3, line_width(1), px(3), px(3));
  for (const VoteView& vote : certificate.votes)
    if (vote.status == VoteStatus::bad_signature && x + layout.box <= layout.count_x)
      draw_signer(seen, next_box(), vote, own, zoom);
}

/// Draws the longest of `wordings` that fits between `at` and `right`, and the tick of a complete
/// certificate.
void draw_count(const CertificateLine& line, std::initializer_list<std::string> wordings, ImVec2 at,
                float right, bool tick_at_right, float zoom) {
  const Font face = line.complete() ? Font::semibold : Font::regular;
  const float tick = px(19 * zoom), size = std::round((tick_at_right ? 13 : 12) * zoom);
  const std::string* words = wordings.begin();
  while (words + 1 != wordings.end() && text_width(Font::semibold, size, *words) > right - tick - at.x)
    ++words;
  const float width = text(at, face, size, line.complete() ? ink.text : ink.text2, *words);
  if (line.complete())
    quorum_mark(canvas(), {tick_at_right ? right - tick * 0.45f : at.x + width + tick * 0.55f, at.y},
                (tick_at_right ? 8 : 6.5f) * zoom, true);
}

}  // namespace

void draw_certificate_lines(const Observation& seen, const CertificateRow& row,
                            const CertificateLayout& layout, float middle_y, const RequestColours& colours,
                            float zoom) {
  if (row.lines.empty()) {
    const float room = layout.header.max.x - px(12) - layout.name_x;
    elided_text({layout.name_x, middle_y}, Font::regular,
                fitting_size(Font::regular, std::round(13 * zoom), 11, row.status, room),
                row.server->status == ServerStatus::down ? ink.danger : ink.text2, row.status, room);
  } else if (layout.box > 0) {
    const float pitch = layout.box + px(layout.box > px(20 * zoom) ? 6 : 2);
    float y = middle_y - pitch * static_cast<float>(row.lines.size() - 1) / 2;
    for (const CertificateLine& line : row.lines) {
      text({layout.name_x, y}, Font::regular, std::round(13 * zoom), ink.text2, line.certificate.name);
      draw_signers(seen, line.certificate, layout, y, colours, zoom);
      draw_count(line, {line.count_with_subject(), line.count()}, {layout.count_x, y}, layout.right, true,
                 zoom);
      y += pitch;
    }
  } else if (has_usual_lines(row)) {
    draw_count(row.lines.front(), {row.lines.front().count()}, {layout.name_x, middle_y}, layout.count_x,
               false, zoom);
    draw_count(row.lines.back(), {row.lines.back().count()}, {layout.count_x, middle_y}, layout.right, false,
               zoom);
  } else {
    const CertificateLine& line = row.lines.back();
    const std::string name = line.certificate.name + " ";
    draw_count(line, {name + line.count_with_subject(), name + line.count()}, {layout.name_x, middle_y},
               layout.right, false, zoom);
  }
}

void draw_certificate_headings(const std::vector<CertificateRow>& rows, const CertificateLayout& layout,
                               float middle_y, float zoom) {
  const auto heading = [&](float x, std::string_view words) {
    text({x, middle_y}, Font::regular, std::round(12 * zoom), ink.text2, words);
  };
  if (layout.box > 0) {
    if (std::any_of(rows.begin(), rows.end(), [](const CertificateRow& row) { return !row.lines.empty(); }))
      heading(layout.boxes_x, "signed by");
  } else if (const auto usual = std::find_if(rows.begin(), rows.end(), has_usual_lines);
             usual != rows.end()) {
    heading(layout.name_x, usual->lines.front().certificate.name);
    heading(layout.count_x, usual->lines.back().certificate.name);
  }
}

}  // namespace paxoscope::ui
