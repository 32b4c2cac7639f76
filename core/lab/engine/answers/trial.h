// A copy of the simulator that is steered by ordinary actions, which it records.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "world/world.h"

namespace paxoscope {

/// Each move is a user's action, or else lets the simulator play its next event, which completes a disk
/// write.
using Moves = std::vector<std::optional<Action>>;

class TrialRun {
 public:
  using Goal = std::function<bool()>;
  /// A longer run would not fit into a journal.
  static constexpr size_t kMaxMoves = 1'800;

  explicit TrialRun(World world) : world_(std::move(world)) {}

  [[nodiscard]] const World& world() const { return world_; }
  [[nodiscard]] const Moves& moves() const { return moves_; }
  [[nodiscard]] bool leads(ServerId id) const;
  [[nodiscard]] uint64_t term_of(ServerId id) const {
    return world_.host(id)->storage().facts().promised.number;
  }

  /// Returns false, and changes nothing, if the action is impossible or the run is too long.
  bool act(const Action& action);
  void time_out(ServerId id) { act({.kind = ActionKind::fire, .a = id, .text = "election"}); }
  void propose(ServerId id) { act({.kind = ActionKind::propose, .a = id, .text = "new"}); }
  /// Crashes and restarts a server.
  void reboot(ServerId id);
  /// Starts every server that is down or paused, and repairs all links and disks.
  void remove_faults();
  void drop_messages();
  /// Completes every pending disk write. Returns false if there was none.
  bool complete_writes();

  /// Delivers the messages between `ones` and `others`, oldest first, until `goal` holds or none is left.
  /// Other messages stay in flight. Returns whether `goal` holds.
  bool exchange(ServerSet ones, ServerSet others, const Goal& goal);
  /// As exchange(), but when no message is left, it makes `sender` retransmit.
  bool insist(ServerId sender, ServerSet receivers, const Goal& goal);

 private:
  [[nodiscard]] TimeUs last_write_due_us() const;

  World world_;
  Moves moves_;
};

}  // namespace paxoscope
