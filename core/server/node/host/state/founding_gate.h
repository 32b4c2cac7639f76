// Keeps a new server out of the protocol, and clients away from it, until its cluster has been founded
// (peers/founding.h).
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/types.h"
#include "node/host/state/directory_progress.h"
#include "node/node.h"

namespace paxoscope::native {

/// What a server remembers about the founding of its cluster. The defaults describe a server that has joined,
/// and a data directory of a release before 0.8.0.
struct FoundingStatus {
  bool pending = false;  ///< The server has not taken part in the protocol yet, so it holds no data.
  ServerSet cohort = 0;  ///< Founders that are known to have stored the IDs of each other's data directories.
  bool operator==(const FoundingStatus&) const = default;
};
template <class A>
void fields(A& a, FoundingStatus& m) {
  a(m.pending, m.cohort);
}

/// What a server stores to keep wrong data directories out of its cluster.
struct FoundingRecord {
  FoundingStatus status = {};
  std::vector<DirectoryProgress> positions = {};
};
template <class A>
void fields(A& a, FoundingRecord& m) {
  a(m.status, m.positions);
}

class FoundingGate {
 public:
  explicit FoundingGate(FoundingStatus stored = {}) : record_(stored), is_closed_(stored.pending) {}

  /// Sets what clients are told while the gate is closed.
  void explain(std::string reason) { reason_ = std::move(reason); }
  /// Records that the founders have agreed. The gate stays closed.
  void record_agreement(ServerSet cohort) {
    record_ = {false, cohort};
    changed_ = true;
  }
  /// Lets the server take part, for good. The agreement must be durable, so that no restart waits again.
  void open() { is_closed_ = false; }

  [[nodiscard]] bool is_closed() const { return is_closed_; }
  /// Returns the outcome of a request that cannot wait any longer for the gate to open.
  [[nodiscard]] std::optional<Ending> refusal() const {
    if (!is_closed()) return std::nullopt;
    return Ending{Ending::Kind::no_leader, reason_};
  }
  [[nodiscard]] const FoundingStatus& record() const { return record_; }
  /// Returns whether record() has changed since the last call, and so must be stored.
  bool take_changed() { return std::exchange(changed_, false); }

 private:
  FoundingStatus record_;
  bool is_closed_;
  std::string reason_ = "the cluster has not been founded yet";
  bool changed_ = false;
};

}  // namespace paxoscope::native
