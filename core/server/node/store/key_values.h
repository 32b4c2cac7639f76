// The state machine of `paxoscope serve`: values under keys, and sessions in which a request acts once.
#pragma once

#include "node/store/command_entry.h"
#include "node/store/commands.h"
#include "node/node.h"
#include "node/store/request.h"

namespace paxoscope::native {

class KeyValues final : public StateMachine<Request> {
 public:
  static constexpr size_t kMostSessions = 100'000;           ///< more end the one that has rested for longest
  static constexpr uint64_t kMostRestMs = 60 * 60 * 1'000;  ///< a session that has rested for so long ends

  KeyValues() = default;
  /// A snapshot is divided into parts of about `part_bytes` bytes.
  explicit KeyValues(size_t part_bytes) : part_bytes_(part_bytes) {}

  /// The answer is a reply of the Redis protocol, version 2.
  std::string apply(LogIndex position, const Request& request) override;
  bool is_well_formed(const Request& request) const override;
  /// Like apply(), but fails if a newer version of the program wrote the entry.
  Result<std::string> try_apply(LogIndex position, const Request& request) override;
  /// Like try_apply(), for the members of a Request that has not been copied out of the log.
  Result<std::string> try_apply_command(LogIndex position, std::string_view command, uint64_t time_ms);
  std::unique_ptr<Parts> snapshot() override;
  Result<void> restore(Parts& parts) override;

  const StoreState& state() const { return *state_; }
  /// Of memory, about.
  size_t bytes() const { return state_->values.bytes() + state_->sessions.bytes(); }

 private:
  std::shared_ptr<StoreState> state_ = std::make_shared<StoreState>();  ///< a snapshot that is still read holds it, too
  size_t part_bytes_ = 128u << 10;  ///< Copying this much twice takes well under a millisecond.
  CommandEntry entry_;              ///< The entry being applied. It is a member so that its memory is reused.
};

}  // namespace paxoscope::native
