// Where the parts of the certificate view go.
#pragma once

#include <vector>

#include "ui/kit/geometry.h"
#include "ui/views/logs/certificates/certificate_rows.h"

namespace paxoscope::ui {

/// Positions and sizes in device pixels.
struct CertificateLayout {
  Rect header;
  std::vector<Rect> rows;  ///< One for each CertificateRow. They may reach below `body`, which then scrolls.
  Rect body;
  Rect footer;  ///< Room for whole lines of small print. It may have no height.
  float footer_line = 0;

  float badge_x = 0;
  float badge_radius = 0;

  LogIndex first = 1;  ///< The indexes from `first` to `last` have cells.
  LogIndex selected = 1;
  LogIndex last = 1;
  float cells_left = 0;
  float narrow_pitch = 0;
  float wide_pitch = 0;
  float cell_height = 0;

  float box = 0;          ///< The side of a signer's box. It is 0 if certificates are only counts.
  float note_height = 0;  ///< The part of a row that holds its note. It is 0 if notes go into the footer.
  float name_x = 0;
  float boxes_x = 0;
  float count_x = 0;
  float right = 0;

  /// Returns the cell of `index`, centred on `middle_y`.
  [[nodiscard]] Rect cell(LogIndex index, float middle_y) const;
};

/// Returns the height, in device pixels, that the view needs for its signers and one note.
float certificates_height(const Observation& seen, float zoom);
/// `newest` is the highest index that exists, and `footer_lines` the most lines that the footer can use.
CertificateLayout lay_out_certificates(const std::vector<CertificateRow>& rows, const Rect& area,
                                       LogIndex selected, LogIndex newest, int footer_lines, float zoom);

}  // namespace paxoscope::ui
