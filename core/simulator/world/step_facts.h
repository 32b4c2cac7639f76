// The facts that a step's sentences can quote, besides the operands of its lines: who took part, and the
// state before and after. The table in step_facts.cpp lists them.
#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "view/observation.h"
#include "world/world.h"

namespace paxoscope {

/// One event of a simulation, seen from the server at which it happened.
struct StepRecord {
  const World& before;
  const World& after;
  const MessageView* arrived = nullptr;  ///< The message that was delivered, if any.
  std::span<const MessageView> sent = {};
  const Command* request = nullptr;     ///< The operation that a client sent, if any.
  std::vector<std::string> names = {};  ///< What the sentences call A, B, C….
};

class StepFacts {
 public:
  /// The event must have touched a server. Everything that `step` refers to must outlive this object.
  explicit StepFacts(StepRecord step);

  /// Returns nothing if the fact does not exist in this step, such as the sender in a timeout.
  std::optional<FieldValue> value(std::string_view name, std::span<const FieldValue> arguments) const;
  /// Returns whether there is a fact with this name and this number of arguments.
  static bool exists(std::string_view name, size_t arguments);

  bool all_rules_enabled() const { return step_.after.switches().bits() == 0; }
  [[nodiscard]] const std::vector<std::string>& names() const { return step_.names; }
  /// Lines report ballots without a configuration. Returns `operand` with that of the server, and with server
  /// names.
  FieldValue in_own_configuration(const FieldValue& operand) const;

 private:
  StepRecord step_;
};

}  // namespace paxoscope
