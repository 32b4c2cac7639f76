// The hand-written part of each protocol's reference sheet. Rules, invariants, pseudo-code and the
// differences from the paper come from the protocols.
#pragma once

#include <span>
#include <string_view>

namespace paxoscope::reference {

inline constexpr std::string_view kPersistent = "Persistent";
inline constexpr std::string_view kVolatile = "Volatile";
inline constexpr std::string_view kLeaderOnly = "Volatile, leader only";

/// A state variable, a message or a property.
struct SheetEntry {
  std::string_view name;
  std::string_view detail;  ///< A variable's storage class, or a message's fields.
  std::string_view text;
};

/// A short heading for a rule. The rule's text is in the protocol's catalogue.
struct RuleTitle {
  std::string_view code;
  std::string_view title;
  std::string_view published_name = {};  ///< The paper's name for the rule, if it has one.
};

struct ProtocolSheet {
  std::string_view protocol;  ///< The ID of the protocol's default variant: "raft".
  std::string_view title;
  std::string_view summary;
  std::string_view paper;
  std::span<const SheetEntry> state;
  std::string_view message_note;
  /// One entry per message type. A type that is displayed under two names has both, separated by " / ".
  std::span<const SheetEntry> messages;
  std::span<const RuleTitle> rule_titles;
  /// The properties that the paper proves, with its labels as details. May be empty.
  std::span<const SheetEntry> properties = {};
};

ProtocolSheet omnipaxos_sheet();
ProtocolSheet raft_sheet();
ProtocolSheet paxos_sheet();
ProtocolSheet multipaxos_sheet();
ProtocolSheet vr_sheet();
ProtocolSheet register_sheet();
ProtocolSheet two_phase_commit_sheet();
ProtocolSheet three_phase_commit_sheet();
ProtocolSheet pbft_sheet();

/// Returns the sheets in display order.
std::span<const ProtocolSheet> protocol_sheets();

}  // namespace paxoscope::reference
