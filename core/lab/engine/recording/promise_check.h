// A promise, a term and a vote on which another server may rely must survive a restart (Raft Figure 2).
#pragma once

#include <array>
#include <optional>

#include "engine/recording/known_state.h"
#include "engine/recording/server_names.h"

namespace paxoscope::traces {

inline constexpr const char* kPromiseKept = "promise-kept";

class PromiseCheck {
 public:
  PromiseCheck(const ProtocolWords& words, const ServerNames& names) : words_(words), names_(names) {}

  /// Takes every line, with its server's state after it. `replies_bind` says that the protocol persists its
  /// epoch before it replies in it. Otherwise only what a trace declares as persisted counts.
  std::optional<Violation> add(uint64_t event, const TraceLine& line, const KnownState& state,
                               bool replies_bind);
  /// Forgets a server's promise, because its next lines may be older than those so far.
  void forget(ServerId server) { promises_[server] = {}; }
  /// Returns how many restarts have been compared with an earlier promise.
  [[nodiscard]] uint64_t restarts() const { return restarts_; }

 private:
  struct Promise {
    Epoch epoch = {};  ///< A term has an owner only if the server has voted for it.
    uint64_t event = 0;
    bool has_restarted = false;  ///< The server has not reported its state since.
  };

  void bind(uint64_t event, ServerId server, const Epoch& epoch);
  std::optional<Violation> compare(uint64_t event, ServerId server, const StateReport& report);

  const ProtocolWords& words_;
  const ServerNames& names_;
  std::array<Promise, kMaxServerId + 1> promises_;
  ServerSet reports_owners_ = 0;  ///< These servers have reported `promised` with an owner.
  uint64_t restarts_ = 0;
};

}  // namespace paxoscope::traces
