#include "ui/views/logs/certificates/certificate_layout.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/draw.h"
#include "ui/views/logs/byzantine_marks.h"

namespace paxoscope::ui {
namespace {

// CSS pixels at zoom 1.
constexpr float kCertificateHeader = 22;
constexpr float kCertificateFooterLine = 20;
constexpr float kMaxCorrectRow = 92;
constexpr float kMinRowWithNote = 72;
constexpr float kMinRowWithBoxes = 42;
constexpr float kMinCertificateRow = 17;
constexpr float kMaxExemptRow = 52;
constexpr float kNarrowPitch = 31;
constexpr float kCountColumn = 66;
/// From this many servers on, a certificate is only its count.
constexpr size_t kMinServersForCounts = 8;

/// Shares the height among the rows and the footer, and returns the height of a correct server's row.
float lay_out_certificate_rows(CertificateLayout& layout, const std::vector<CertificateRow>& rows,
                               const Rect& area, int footer_lines, bool boxes, float zoom) {
  const auto size = [zoom](float css) { return px(css * zoom); };
  const auto exempt = static_cast<float>(
      std::count_if(rows.begin(), rows.end(), [](const CertificateRow& row) { return row.exempt; }));
  const float correct = static_cast<float>(rows.size()) - exempt;
  constexpr float kExemptShare = 0.72f;
  const float shares = std::max(correct + kExemptShare * exempt, 1.0f);
  const float room = area.height() - size(kCertificateHeader) - px(2);
  layout.footer_line = size(kCertificateFooterLine);
  const float spare = room - shares * size(boxes ? kMinRowWithBoxes : 26);
  const float footer = layout.footer_line * std::clamp(std::floor(spare / layout.footer_line), 0.0f,
                                                       static_cast<float>(footer_lines));
  const float exempt_row = std::clamp(std::floor((room - footer) / shares * kExemptShare),
                                      size(kMinCertificateRow), size(kMaxExemptRow));
  const float correct_row =
      std::clamp(std::floor((room - footer - exempt * exempt_row) / std::max(correct, 1.0f)),
                 size(kMinCertificateRow), size(boxes ? kMaxCorrectRow : 48));
  layout.footer = {{area.min.x + px(16), area.max.y - px(2) - footer},
                   {area.max.x - px(8), area.max.y - px(2)}};
  layout.header = {area.min, {area.max.x, area.min.y + size(kCertificateHeader)}};
  layout.body = {{area.min.x, layout.header.max.y}, {area.max.x, layout.footer.min.y}};
  float top = layout.body.min.y;
  for (const CertificateRow& row : rows) {
    const float bottom = top + (row.exempt ? exempt_row : correct_row);
    layout.rows.push_back({{area.min.x + px(8), top}, {area.max.x - px(8), bottom}});
    top = bottom;
  }
  return correct_row;
}

/// Room for this many signers is kept from the start, so that the columns stay in place when votes arrive.
size_t usual_quorum(size_t servers) {
  return servers == 0 ? 0 : servers - (servers - 1) / 3;
}

/// The widths that the certificates of all rows need.
struct CertificateWidths {
  CertificateWidths(const std::vector<CertificateRow>& rows, size_t servers, float zoom)
      : name(text_width(Font::regular, 13 * zoom, "Prepare")),
        count(text_width(Font::semibold, 13 * zoom, "0 of 0 for x=0")),
        slots(static_cast<float>(usual_quorum(servers))) {
    for (const CertificateRow& row : rows) {
      for (const CertificateLine& line : row.lines) {
        name = std::max(name, text_width(Font::regular, 13 * zoom, line.certificate.name));
        count = std::max(count, text_width(Font::semibold, 13 * zoom, line.count_with_subject()));
        const auto forged =
            std::count_if(line.certificate.votes.begin(), line.certificate.votes.end(),
                          [](const VoteView& vote) { return vote.status == VoteStatus::bad_signature; });
        slots = std::max(slots, static_cast<float>(line.certificate.needed + (forged > 0 ? 1 : 0)));
      }
    }
  }
  float name;
  float count;
  float slots;
};

}  // namespace

Rect CertificateLayout::cell(LogIndex index, float middle_y) const {
  const float left = cells_left + narrow_pitch * static_cast<float>(index - first) +
                     (index > selected ? wide_pitch - narrow_pitch : 0);
  const float top = std::round(middle_y - cell_height / 2);
  return {{left, top}, {left + (index == selected ? wide_pitch : narrow_pitch) - px(3), top + cell_height}};
}

float certificates_height(const Observation& seen, float zoom) {
  float height = kCertificateHeader + kCertificateFooterLine + 4;
  const bool counts_only = phone() || seen.servers.size() >= kMinServersForCounts;
  for (const ServerView& server : seen.servers)
    height += counts_only ? 30 : is_byzantine(seen, server.id) ? 42 : 52;
  return px(height * zoom);
}

CertificateLayout lay_out_certificates(const std::vector<CertificateRow>& rows, const Rect& area,
                                       LogIndex selected, LogIndex newest, int footer_lines, float zoom) {
  const auto size = [zoom](float css) { return px(css * zoom); };
  const auto servers = static_cast<size_t>(std::count_if(
      rows.begin(), rows.end(), [](const CertificateRow& row) { return !is_twin(row.server->id); }));
  const CertificateWidths widths(rows, servers, zoom);
  const float head = size(area.width() < size(440) ? 46 : 54), tick = size(22);
  const float room = area.width() - head - px(12);
  const float short_count = text_width(Font::semibold, 13 * zoom, "0 of 0") + size(4);
  const auto beside_cells = [&](float box, float count) {
    return std::ceil(size(10) + widths.name + size(10) + widths.slots * (box + size(3)) + size(8) + count +
                     tick);
  };

  CertificateLayout layout;
  bool boxes =
      !phone() && servers < kMinServersForCounts && beside_cells(size(18), short_count) + size(64) <= room;
  float row = lay_out_certificate_rows(layout, rows, area, footer_lines, boxes, zoom);
  if (boxes && row < size(kMinRowWithBoxes) - 1) {
    boxes = false;
    layout = {};
    row = lay_out_certificate_rows(layout, rows, area, footer_lines, boxes, zoom);
  }
  layout.note_height = row >= size(kMinRowWithNote) ? size(18) : 0;
  const float content = row - layout.note_height;
  layout.cell_height = std::min(size(56), content - size(content >= size(30) ? 8 : 2));
  layout.badge_radius = std::min(size(14), std::floor(row / 2 - px(1)));
  layout.badge_x = area.min.x + std::round(head / 2) + px(3);
  layout.cells_left = area.min.x + head;
  layout.narrow_pitch = size(kNarrowPitch);
  layout.wide_pitch = size(112);

  // The details give way, one after the other, until a few other indexes have room.
  const float others =
      layout.narrow_pitch * static_cast<float>(std::min<LogIndex>(std::max(newest, selected) - 1, 3));
  float count = widths.count;
  if (boxes) layout.box = size(content >= size(56) ? 24 : 18);
  const auto certificates = [&] {
    return boxes ? beside_cells(layout.box, count) : size(2 * kCountColumn + 12);
  };
  const auto lacks_room = [&] { return layout.wide_pitch + others + certificates() > room; };
  if (lacks_room()) layout.wide_pitch = size(88);
  if (lacks_room()) count = short_count;
  if (lacks_room() && boxes) layout.box = size(18);
  if (layout.wide_pitch + certificates() > room)
    layout.wide_pitch = std::max(room - certificates(), size(40));

  const float spare = std::max(room - certificates() - layout.wide_pitch, 0.0f);
  const LogIndex narrow = std::min<LogIndex>(static_cast<LogIndex>(spare / layout.narrow_pitch), 12);
  layout.selected = selected;
  layout.last = std::min(std::max(newest, selected), std::max(selected + narrow / 2, narrow + 1));
  layout.first = layout.last > narrow ? layout.last - narrow : 1;
  layout.name_x = layout.cell(layout.last, 0).max.x + size(13);
  layout.boxes_x = std::round(layout.name_x + widths.name + size(10));
  layout.count_x = boxes ? layout.boxes_x + widths.slots * (layout.box + size(3)) + size(8)
                         : layout.name_x + size(kCountColumn);
  layout.right =
      std::min(area.max.x - px(12), boxes ? layout.count_x + widths.count + tick + size(12) : area.max.x);
  return layout;
}

}  // namespace paxoscope::ui
