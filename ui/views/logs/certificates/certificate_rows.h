// What the certificate view says about each server at one index, before any of it is drawn.
#pragma once

#include <string>
#include <vector>

#include "view/timeline.h"

namespace paxoscope::ui {

/// One certificate of one server.
struct CertificateLine {
  CertificateView certificate;
  std::string subject =
      {};  ///< What its votes must name: "x=1", "view 2". Empty if the server knows nothing yet.

  [[nodiscard]] bool complete() const {
    return certificate.needed > 0 && certificate.counted >= certificate.needed;
  }
  /// Returns "2 of 3". Votes beyond those that are needed do not raise the count.
  [[nodiscard]] std::string count() const;
  /// Returns "2 of 3 for x=1".
  [[nodiscard]] std::string count_with_subject() const;
};

struct CertificateRow {
  const ServerView* server = nullptr;
  bool exempt = false;                      ///< The server is Byzantine, so its certificates prove nothing.
  std::vector<CertificateLine> lines = {};  ///< At most two.
  std::string status = {};                  ///< Stands in place of the lines if there are none.
  std::string note = {};                    ///< Says which votes do not count, and why. It may be empty.
};

/// Returns a row for each server, Byzantine servers first. The rows point into `seen`. If `eyes` is not 0,
/// only that server's state is known.
std::vector<CertificateRow> certificate_rows(const Observation& seen, const Timeline& timeline,
                                             LogIndex index, ServerId eyes = 0);
/// Returns everything that a row shows, for screen readers and figures.
std::string describe_certificate_row(const CertificateRow& row, const Observation& seen, LogIndex index);

/// Returns the lowest index at which the last event added a vote or changed an entry at a correct server, or
/// 0. A new view thus shows the request that it inherits, and not a new one that follows it.
LogIndex changed_certificate_index(const Observation& seen);
/// Returns the highest index at which a correct server has an entry; at least 1.
LogIndex newest_certificate_index(const Observation& seen);
/// Returns "B's checkpoint 4 is stable, so it accepts only indexes 5–12", or nothing without watermarks.
std::string describe_watermarks(const Observation& seen, const ServerView& server);

}  // namespace paxoscope::ui
