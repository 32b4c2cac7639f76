// Records what happens to each future at its proposer, for views. Recording never changes a run.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "base/shared.h"
#include "replica/command.h"
#include "replica/replica.h"
#include "view/shadow_log.h"

namespace paxoscope {

class World;

/// How a proposer learned the outcome of an attempt.
enum class Evidence : uint8_t { own_log, snapshot, relay };

/// A stage as it is recorded. Its text is made only when somebody observes it.
struct StageRecord {
  static constexpr const char* kExited = "exit";  ///< The `rule` of a future that was lost without a crash.

  LifeStageKind kind = LifeStageKind::pending;
  uint64_t event = 0;
  TimeUs time_us = 0;
  LogIndex index = 0;  ///< As in LifeStage. Cancelled: where the proposer's log still holds the entry, or 0.
  Epoch ballot = {};   ///< Overwritten or cancelled: the ballot that caused it, or none if a seal did.
  ServerSet holders = 0;                  ///< Accepted: every server that held the entry during this stage.
  uint32_t quorum = 0;                    ///< Accepted: how many must hold it.
  const char* rule = "";                  ///< Cancelled: as News::rule.
  Evidence evidence = Evidence::own_log;  ///< For resolved.
};

struct AttemptRecord {
  ShadowEntry entry;
  std::vector<StageRecord> stages;
};

struct LifeRecord {
  uint64_t record = 0;  ///< The future's number in the FutureTable.
  ServerId server = 0;
  Command command;
  uint64_t made_event = 0;
  TimeUs made_us = 0;
  std::vector<AttemptRecord> attempts;  ///< Empty until the replica has reported on the future.
};

/// The lives of the open futures and of the latest settled ones. Copies share structure.
class FutureLives {
 public:
  /// Further futures are not followed while this many are open. Half are reserved for the user's proposals.
  static constexpr size_t kMaxOpen = 256;
  /// How many settled futures are kept of each of two kinds: routine ones, and those that the user proposed
  /// or that were not resolved at the first attempt. A busy client therefore does not push the second kind
  /// out.
  static constexpr size_t kKeptPerKind = 24;

  /// Starts following a future. `record` must be higher than in earlier calls.
  void begin(const World& world, uint64_t record, ServerId server, const Command& command);
  /// Takes what `server` reported in this event. Call it before the world forgets the settled futures.
  void observe(const World& world, ServerId server, const Output<Command>& output);
  /// Ends the lives of all futures at `server`, which has crashed (F7).
  void lose(const World& world, ServerId server);

  /// Returns every life that is kept, oldest first. The pointers last until the next change.
  std::vector<const LifeRecord*> all() const;

 private:
  using Lives = std::vector<Shared<LifeRecord>>;

  /// Returns the position in `open_` of the future with the replica's `number`, or open_->size().
  size_t find_open(const World& world, ServerId server, uint64_t number) const;
  void place(const World& world, size_t position, const News<Command>& news);
  void settle(const World& world, size_t position, const News<Command>& news);
  void close(size_t position);
  void note_holder(const World& world, ServerId server);
  void note_late_overwrites(const World& world, ServerId server);

  Shared<Lives> open_;  ///< Ascending by record.
  Shared<Lives> routine_;
  Shared<Lives> notable_;
  /// Each server's newest write. Its log changes only when that does.
  std::array<uint64_t, kMaxServers> writes_{};
};

}  // namespace paxoscope
