// Choosing an action and then what it applies to. The lab, a lesson's task, "What if…" and the lesson editor
// all use this, and differ only in where they perform the action.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/address.h"
#include "base/result.h"
#include "engine/file/scenario.h"
#include "ui/kit/item.h"
#include "view/observation.h"

namespace paxoscope::ui {

/// What the waiting action can be used on.
enum class Aim : uint8_t { nothing, server, running_server, down_server, link, message };

enum class PickableAction : uint8_t {
  none,
  propose,
  crash,  ///< On a server that is down, it restarts it.
  restart,
  partition,  ///< It collects the servers of one side, and then waits for apply().
  time_out,
  isolate,
  cut,
  drop,
  delay,
  fill_disk,
  recruit,
};

class ActionPicker {
 public:
  /// Makes `action` wait for a click, or cancels it if it is waiting already.
  void toggle(PickableAction action);
  /// Returns false if no action was waiting.
  bool cancel();
  /// Makes Propose send `write` instead of next_write(), unless it is empty.
  void set_write(std::string write) { write_ = std::move(write); }

  [[nodiscard]] PickableAction action() const { return action_; }
  [[nodiscard]] bool waits() const { return action_ != PickableAction::none; }
  [[nodiscard]] Aim aim() const;
  /// Returns the servers and twins that have been clicked for a partition's first side.
  [[nodiscard]] const InstanceSet& side() const { return side_; }
  /// Returns what the user should do next; empty if no action is waiting.
  [[nodiscard]] std::string prompt(const Observation& seen) const;

  /// Takes a click on `item` for the waiting action. Requires waits(). If the click completes the action,
  /// returns it and ends the wait. After an error, the action keeps waiting.
  Result<std::optional<Action>> pick(const Item& item, const Observation& seen);
  /// Returns whether a partition has someone on each side.
  [[nodiscard]] bool can_apply(const Observation& seen) const;
  /// Returns that partition, and ends the wait. Requires can_apply().
  Action apply(const Observation& seen);

 private:
  [[nodiscard]] std::string write(const Observation& seen) const;
  [[nodiscard]] InstanceSet other_side(const Observation& seen) const;

  PickableAction action_ = PickableAction::none;
  InstanceSet side_;  ///< Empty unless a partition waits.
  std::string write_;
};

Aim aim_of(PickableAction action);
/// Returns whether `aim` includes this server.
bool aims_at(Aim aim, const ServerView& server);
/// Returns the action that a task's tool waits with. A lie is chosen in the traitor's tray, so it has none.
PickableAction action_of(ToolKind tool);

/// Returns a write that the user has not proposed before, so that it can be told apart in the logs: x=1, y=2,
/// z=3, x=4. If the picture shows a single register, the write goes to that one.
std::string next_write(const Observation& seen);
/// Returns "A, A′, B".
std::string instance_labels(const InstanceSet& instances, const std::vector<std::string>& names);
Action partition_between(const InstanceSet& one, const InstanceSet& other);

}  // namespace paxoscope::ui
