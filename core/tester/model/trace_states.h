// Follows the servers through a transcript, and reports what a trace needs to draw them.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "model/trace_logs.h"
#include "model/transcript.h"
#include "trace/trace_line.h"

namespace paxoscope::testing {

/// Returns a term as a trace writes it. Term 0, and a term that is unknown, are none.
Epoch traced_term(std::optional<int64_t> term);
/// Returns an entry as a trace writes it: its command is its label.
traces::ReportedEntry traced_entry(const LogEntry& entry, const Transcript& transcript,
                                   traces::TextPool& texts);

class StateReporter {
 public:
  StateReporter(const Transcript& transcript, const LogPlacer& placer, traces::TextPool& texts);

  /// Takes each event, in order. A server's own events are all that change it.
  void observe(const Event& event);
  /// Returns what has changed since the server's last report, or null if nothing has.
  std::unique_ptr<traces::StateReport> report(ServerId server);
  /// Returns the highest index that the server has ever acknowledged.
  [[nodiscard]] int64_t acknowledged(ServerId server) const { return servers_[server].acknowledged; }

 private:
  /// A server as a trace shows it.
  struct Shown {
    Role role = Role::follower;
    int64_t term = 0, committed = 0;
    std::optional<ServerId> voted_for = {};
    PlacedLog log = {};
  };
  struct Server {
    std::shared_ptr<const ServerState> state = {};  ///< Null until its memory has been read.
    std::optional<Shown> reported = {};             ///< Unset until its first report after it has started.
    bool down = true;
    bool changed = false;
    int64_t snapshot = 0, applied = 0, acknowledged = 0;
    int64_t heard_term = 0, campaign_term = 0, leader_term = 0;
    PlacedLog heard_log = {};
  };

  void hear(const Message& message, Server& sender);
  [[nodiscard]] Shown shown(const Server& server) const;
  void report_log(const PlacedLog* before, const PlacedLog& after, traces::StateReport& report);

  const Transcript& transcript_;
  const LogPlacer& placer_;
  traces::TextPool& texts_;
  std::vector<Server> servers_;  ///< By id.
  bool has_true_logs_ = false;
};

}  // namespace paxoscope::testing
