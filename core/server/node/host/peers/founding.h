// Decides when a founder with a new data directory may take part in its cluster.
//
// A server cannot tell its first start from a start in a wrong or wiped directory, but its peers can. So the
// founders agree in two phases. Each waits until it is connected to all the others, and then stores the IDs
// of their data directories. The cluster is founded once all have reported that they have stored the same
// ones. From then on, every founder refuses any other directory, so one that keeps its own is enough to
// prevent a second cluster. Admission has already compared the members, the protocol and the quorum sizes.
//
// A founder that missed the last reports learns the outcome from any server that has seen them. One that was
// left out (NodeOptions::found_without) waits until all members have stored its directory's ID.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "node/host/common/deadline.h"
#include "node/host/common/hello.h"
#include "node/host/common/host_context.h"
#include "node/host/state/founding_gate.h"
#include "node/host/state/restore_gate.h"
#include "node/host/state/roster.h"

namespace paxoscope::native {

/// What a waiting founder tells its peers, and what they answer.
struct FoundingReport {
  FoundingStatus record = {};
  /// The IDs of the data directories that the sender has stored, its own included. Server N is at index
  /// N - 1, and 0 stands for none.
  std::vector<uint64_t> directories = {};
  ServerSet members = 0;
  bool awaits_restore = false;
  uint64_t backup = 0;  ///< The BackupId::number of the file that the sender is to restore, or 0.
  bool operator==(const FoundingReport&) const = default;
};
template <class A>
void fields(A& a, FoundingReport& m) {
  a(m.record, m.directories, m.members, m.awaits_restore, m.backup);
}

class Founding {
 public:
  /// A founder that is alone, or leaves others out, first listens this long for a server of an existing
  /// cluster. It exceeds the longest pause between two attempts to connect (links/outgoing_link.h).
  static constexpr int64_t kListenMs = 800;
  static constexpr int64_t kReportIntervalMs = 200;
  static constexpr int64_t kLogDelayMs = 1'000;  ///< A shorter wait is not logged.

  Founding(HostContext& context, Roster& roster, FoundingGate& gate, RestoreGate& restore_gate)
      : context_(context), roster_(roster), gate_(gate), restore_gate_(restore_gate) {}

  // --- From the network

  void peer_admitted(const Hello& hello);
  void peer_refused(const Hello& hello);
  void peer_connected(ServerId peer);
  void receive(ServerId from, FoundingReport report);

  // --- In a round, in this order

  /// Takes the next step, if the reports allow one. Returns true if it has opened the gate.
  bool advance(int64_t now_ms);
  /// Sends the reports that are due. Everything in the roster must be durable.
  void report(int64_t now_ms);
  [[nodiscard]] int64_t deadline_ms() const;

 private:
  struct Peer {
    uint64_t directory = 0;  ///< From its hello.
    std::optional<FoundingReport> report = {};
  };
  /// Why the gate stays closed.
  struct Obstacle {
    std::string reason;       ///< For clients and the log.
    std::string advice = {};  ///< For the log.
  };

  [[nodiscard]] Result<ServerSet, Obstacle> try_to_agree(int64_t now_ms);
  /// Returns the connected peers that have sent a report.
  [[nodiscard]] ServerSet reporters() const;
  [[nodiscard]] const FoundingReport& report_of(ServerId peer) const { return *peers_.at(peer).report; }
  [[nodiscard]] ServerSet required_peers(ServerSet founded) const;
  [[nodiscard]] std::optional<Obstacle> compare_backups(ServerSet peers) const;
  [[nodiscard]] std::optional<Obstacle> record_directories(ServerSet peers);
  [[nodiscard]] ServerSet unconfirmed(ServerSet peers, ServerSet cohort) const;
  [[nodiscard]] Obstacle waiting_for(ServerSet missing, bool is_late) const;
  [[nodiscard]] Obstacle objection_of(ServerSet objectors) const;
  [[nodiscard]] std::vector<uint64_t> known_directories() const;
  void open_gate();

  HostContext& context_;
  Roster& roster_;
  FoundingGate& gate_;
  RestoreGate& restore_gate_;

  std::map<ServerId, Peer> peers_;  ///< Empty once the gate is open.
  FoundingReport own_;              ///< As of the last report(), so its directories are durable.
  ServerSet owed_ = 0;              ///< The peers that get the next report.
  ServerSet objectors_ = 0;         ///< They know this server's ID with another data directory.
  std::optional<int64_t> began_ms_;
  bool is_listening_ = true;
  int64_t next_report_ms_ = kImmediately;
  std::string logged_;
};

}  // namespace paxoscope::native
