// The parts of `paxoscope serve` between its node and its clients' connections, as both the program and the
// simulator assemble them:
//
//   StoreService store(clock);
//   node = open(options, store.machine());
//   Commands& commands = store.attach(node);  // A register has RegisterRequests instead.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "node/node.h"
#include "node/store/key_values.h"
#include "node/store/requests.h"

namespace paxoscope::native {

/// The key-value store and its commands. It outlives its node.
class StoreService final : private NodeCore::Machine {
 public:
  /// `values` is empty.
  explicit StoreService(Requests::WallClock clock, KeyValues values = {})
      : clock_(std::move(clock)), values_(std::move(values)) {}
  StoreService(const StoreService&) = delete;
  StoreService& operator=(const StoreService&) = delete;

  /// Returns the state machine for the node. It does not validate proposals, because they all come from
  /// attach()'s commands, which have been parsed already.
  NodeCore::Machine& machine() { return *this; }
  /// Returns the commands that run on `node`, which was opened with machine(). Call it once.
  Commands& attach(NodeCore& node);
  /// Sets by how much the replies that the node holds in one round may exceed their reservations.
  void set_max_excess_reply_bytes(size_t bytes) { max_excess_reply_bytes_ = bytes; }

  const KeyValues& values() const { return values_; }

 private:
  std::string apply(LogIndex position, const std::string_view& entry) override;
  Result<std::string> try_apply(LogIndex position, const std::string_view& entry) override;
  std::unique_ptr<Parts> snapshot() override { return values_.snapshot(); }
  Result<void> restore(Parts& parts) override { return values_.restore(parts); }

  Requests::WallClock clock_;
  KeyValues values_;
  std::optional<Requests> requests_;
  size_t max_excess_reply_bytes_ = size_t{128} << 20;
};

enum class RestoreOutcome : uint8_t {
  restored,
  ignored,  ///< An earlier start of this server has restored the cluster from the same backup.
};

/// Carries out --restore: loads the snapshot `saved`, from the file `file_name`, into a new cluster. If the
/// restore is refused, `done` gets the reason and the node stops. `done` may be called before this returns.
void restore_once(NodeCore& node, std::string_view file_name, Result<std::unique_ptr<Parts>> saved,
                  std::function<void(Result<RestoreOutcome>)> done);

/// How long shut_down() may take. After that the caller stops the node itself.
inline constexpr int64_t kShutdownTimeoutMs = 1'000;

/// Stops the node, as at SIGTERM. A leader first transfers leadership, which spares the others an election
/// timeout.
void shut_down(NodeCore& node);

}  // namespace paxoscope::native
