// Draws one server's certificates: a box for each signer that is needed, or only the counts.
#pragma once

#include <vector>

#include "ui/views/logs/certificates/certificate_layout.h"
#include "ui/views/logs/request_colours.h"

namespace paxoscope::ui {

/// Draws the row's certificates, or its status if it has none, centred on `middle_y`.
void draw_certificate_lines(const Observation& seen, const CertificateRow& row,
                            const CertificateLayout& layout, float middle_y, const RequestColours& colours,
                            float zoom);
/// Draws the headings above the certificates.
void draw_certificate_headings(const std::vector<CertificateRow>& rows, const CertificateLayout& layout,
                               float middle_y, float zoom);

}  // namespace paxoscope::ui
