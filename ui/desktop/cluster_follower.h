// Passes the stream of /live to the lab, and decides which server to read next. It does no I/O, and is the
// desktop's counterpart of public/live.js.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ui/app/app.h"
#include "ui/desktop/live_request.h"
#include "ui/desktop/live_url.h"

namespace paxoscope::ui {

class ClusterFollower {
 public:
  /// `app` must outlive the follower. The lab stays as it is until the trace's header arrives.
  ClusterFollower(App& app, const LiveUrl& first) : app_(app), servers_{first.address}, token_(first.token) {}

  /// Returns the request of the next connection, or nothing while the user has detached.
  std::optional<LiveRequest> next_request();
  /// Returns false once the present connection is to be dropped.
  [[nodiscard]] bool wants_connection() const { return need() == purpose_; }
  /// Takes whole lines of the present connection.
  void take_lines(std::string_view lines);
  /// Reports that the present connection has ended. `problem` is a sentence.
  void take_end(const std::string& problem);

  [[nodiscard]] bool has_opened() const { return has_opened_; }
  /// Returns whether it has failed, or the lab shows something else. It must not be used any further then.
  [[nodiscard]] bool is_finished() const { return !need(); }
  /// Returns why it has failed, or "".
  [[nodiscard]] const std::string& error() const { return error_; }

 private:
  using Need = LiveSession::Need;

  [[nodiscard]] std::optional<Need> need() const;
  void open_recording(std::string_view header);
  void take_status(std::string_view line);
  void report_problem(const std::string& problem);

  App& app_;
  std::vector<ServerAddress> servers_;  ///< The known HTTP ports, in the order in which to try them.
  std::string token_;                   ///< Only the first port may learn it, so no others are tried.
  std::map<ServerId, std::string> directories_;  ///< The data directory of each server in the recording.
  Need purpose_ = Need::new_recording;           ///< What the present connection is for.
  bool has_opened_ = false;
  bool was_heard_ = false;        ///< The present connection has reported a server that can be watched.
  bool is_cluster_down_ = false;  ///< The last connection has ended without that.
  int statuses_before_header_ = 0;
  std::string error_;
};

/// Returns "14:32:21" in the local time zone.
std::string time_of_day(int64_t utc_us);

}  // namespace paxoscope::ui
